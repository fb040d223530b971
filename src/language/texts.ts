// Looks up translations for built-in lessons, experiments and puzzles, whose source files are in English.

import { languageNow } from './translate.ts';

/** `owner` is `scene:ID`, `experiment:ID` or `puzzle:ID`. A text without a translation stays English, as all do inside `inEnglish`. */
export const translatedText = (owner: string, english: string): string =>
  languageNow().translateText?.(owner, english) ?? english;
