// Looks up translations for built-in lessons, experiments and puzzles, whose source files are in English.

import { languageNow } from './translate.ts';

/** Translates a built-in text, falling back to English. `owner` is `scene:ID`, `experiment:ID` or `puzzle:ID`. */
export const translatedText = (owner: string, english: string): string =>
  languageNow().translateText?.(owner, english) ?? english;
