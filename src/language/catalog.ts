// Builds and reads a language's translation catalog, which the page downloads. The page already has the English text,
// so the catalog's keys are short hashes of it.

import { hashPlain, newHash } from '../base/hash.ts';
import { withSpacing } from './spacing.ts';
import type { Language } from './translate.ts';

export interface Catalog {
  readonly locale: string;
  /** Translations of UI messages and lesson texts, keyed by a hash of the English text. */
  readonly words: Readonly<Record<string, string>>;
  readonly pages: Readonly<Record<string, string>>;
}

/** The format of a language's file in `translations`. An empty string means that a translation is missing. */
export interface Translations {
  readonly name: string;
  readonly locale: string;
  readonly messages: Readonly<Record<string, string>>;
  readonly texts?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/**
 * Hashes English text to about eight characters, so that collisions are unlikely among tens of thousands of texts.
 * `owner` is empty for UI messages.
 */
function keyOf(owner: string, english: string): string {
  const hash = newHash();
  hashPlain(hash, [owner, english]);
  return ((hash.a >>> 0) * 512 + (hash.b >>> 23)).toString(36);
}

/** Puts a non-breaking space between a number and its unit. */
const withBoundUnits = (text: string): string =>
  text.replaceAll(/(?<=\d) (?=(?:ms|s|min|kB|MiB)\b)/g, '\u00a0');

export function catalogOf(file: Translations, pages: Catalog['pages'] = {}): Catalog {
  const words: Record<string, string> = {};
  for (const [owner, table] of Object.entries({ '': file.messages, ...file.texts }))
    for (const [english, translation] of Object.entries(table)) {
      const key = keyOf(owner, english);
      // Untranslated: only the build shows this error.
      if (key in words) throw new Error(`Another text has the same key. Reword “${english}”.`);
      if (translation !== '') words[key] = withBoundUnits(translation);
    }
  return { locale: file.locale, words, pages };
}

export const languageOf = ({ locale, words, pages }: Catalog): Language => ({
  locale,
  pages,
  translate: (message) => words[keyOf('', message)],
  translateText: (owner, english) => words[keyOf(owner, english)],
  refine: withSpacing,
});
