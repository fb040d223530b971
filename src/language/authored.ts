// Handles author-written text that may come in one language or several. All languages are stored, and one is chosen
// only for display.

import { languageNow } from './translate.ts';
import { translatedText } from './texts.ts';

/** A plain string is in an unspecified language. An object is keyed by language code, such as `en` or `zh`. */
export type LocalizedText = string | Translations;

type Translations = { readonly [language: string]: string };

const baseOf = (code: string): string => code.split('-')[0] ?? code;

/** The language codes, sorted as in shared links so that a link and its file fall back to the same language. */
const codesOf = (text: LocalizedText): string[] =>
  typeof text === 'string' ? [] : Object.keys(text).toSorted();

/** Finds the best language code for a locale. For example, `zh-Hans` falls back to `zh`, and then to `zh-CN`. */
export function codeFor(text: LocalizedText, locale: string): string | undefined {
  const codes = codesOf(text);
  return codes.includes(locale) ? locale : codes.find((code) => baseOf(code) === baseOf(locale));
}

const shownCode = (text: Translations, locale: string): string =>
  codeFor(text, locale) ?? codeFor(text, 'en') ?? codesOf(text)[0] ?? 'en';

/** Returns the text in the reader's language, falling back to English and then to any available language. */
export const inLanguage = (text: LocalizedText, locale = languageNow().locale): string =>
  typeof text === 'string' ? text : (text[shownCode(text, locale)] ?? '');

/** Returns the English or default version of a text regardless of the user's language, for uses such as file names. */
export const mainText = (text: LocalizedText): string => inLanguage(text, 'en');

export const languagesOf = (texts: readonly LocalizedText[]): string[] => [
  ...new Set(texts.flatMap(codesOf)),
];

/** Maps the ID of a customized copy (`my-ID` or `my-ID-older-1`) to the built-in ID, whose translations it shares. */
const originalId = (id: string): string => /^my-(.+?)(?:-older-\d+)?$/.exec(id)?.[1] ?? id;

/**
 * Like `inLanguage`, but falls back to Loom's translation if the text is built in and the author gave none. That is
 * found by the English text, so rewording a built-in text leaves it untranslated in the copies that users have.
 */
export function ownedText(
  kind: 'scene' | 'experiment' | 'puzzle',
  id: string,
  text: LocalizedText,
): string {
  const words = inLanguage(text);
  const isTranslated = codeFor(text, languageNow().locale) !== undefined;
  return isTranslated ? words : translatedText(`${kind}:${originalId(id)}`, words);
}

/** Replaces only the displayed language of a text with what the user typed into a form. */
export const retyped = (text: LocalizedText, typed: string): LocalizedText =>
  typeof text === 'string' ? typed : { ...text, [shownCode(text, languageNow().locale)]: typed };

/** Trims each translation and drops the blank ones. Returns null if none remain. */
export function trimmed(text: LocalizedText): LocalizedText | null {
  if (typeof text === 'string') return text.trim() || null;
  const filled = Object.entries(text)
    .map(([code, words]) => [code, words.trim()] as const)
    .filter(([, words]) => words !== '');
  return filled.length === 0 ? null : Object.fromEntries(filled);
}

export const isText = (data: unknown): data is LocalizedText =>
  typeof data === 'string' ||
  (typeof data === 'object' &&
    data !== null &&
    Object.values(data).every((words) => typeof words === 'string'));
