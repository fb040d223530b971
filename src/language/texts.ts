// The translations of built-in lessons, experiments and puzzles, whose sources stay English.

import { languageNow } from './translate.ts';

/** `owner` is `scene:ID`, `experiment:ID` or `puzzle:ID`. A text without a translation stays English, as all do inside `inEnglish`. */
export const translatedText = (owner: string, english: string): string =>
  languageNow().translateText?.(owner, english) ?? english;
