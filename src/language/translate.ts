// Formats ICU messages in this thread's language. A message is its own id, so the English can be read where it is used.

import type { MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import { IntlMessageFormat } from 'intl-messageformat';

export interface Language {
  /** This BCP 47 tag chooses the plural rules and the grouping of digits. */
  readonly locale: string;
  /** A message without a translation is shown in English. */
  readonly translate: (message: string, hasTags: boolean) => Translation | undefined;
}

type Translation = string | MessageFormatElement[];
type Value = string | number | boolean;

/** A stretch of a sentence with one emphasis. */
export interface Part {
  readonly text: string;
  readonly tone: 'plain' | 'strong' | 'muted';
}

export const ENGLISH: Language = { locale: 'en-US', translate: () => undefined };

/** Parsing costs far more than formatting, so each language keeps its parsed messages. */
interface Catalog {
  readonly language: Language;
  readonly plain: Map<string, IntlMessageFormat>;
  readonly tagged: Map<string, IntlMessageFormat>;
}

const catalogFor = (language: Language): Catalog => ({
  language,
  plain: new Map(),
  tagged: new Map(),
});

const english = catalogFor(ENGLISH);
let current = english;

export function setLanguage(language: Language): void {
  current = language === ENGLISH ? english : catalogFor(language);
}

/** Stored files and programs get English, whatever the reader chose. `write` must not wait for anything. */
export function inEnglish<Result>(write: () => Result): Result {
  const chosen = current;
  current = english;
  try {
    return write();
  } finally {
    current = chosen;
  }
}

/** Caches what is built from messages, and builds it again for another language. */
export function perLanguage<Result extends object>(build: () => Result): () => Result {
  const built = new WeakMap<Catalog, Result>();
  return () => {
    const result = built.get(current) ?? build();
    built.set(current, result);
    return result;
  };
}

function parsed(message: string, hasTags: boolean): IntlMessageFormat {
  const cache = hasTags ? current.tagged : current.plain;
  const known = cache.get(message);
  if (known !== undefined) return known;
  const { locale, translate } = current.language;
  const format = new IntlMessageFormat(translate(message, hasTags) ?? message, locale, undefined, {
    ignoreTag: !hasTags,
  });
  cache.set(message, format);
  return format;
}

/** The sentence for a message, such as `t('{store} is the leader.', { store: 'S2' })`. */
export function t(message: string, values?: Readonly<Record<string, Value>>): string {
  return parsed(message, false).format(values) as string;
}

type Chunk = string | Part | readonly Chunk[];

function partsIn(chunk: Chunk, tone: Part['tone']): Part[] {
  if (typeof chunk === 'string') return chunk === '' ? [] : [{ text: chunk, tone }];
  if ('text' in chunk) return [chunk.tone === 'plain' ? { text: chunk.text, tone } : chunk];
  return chunk.flatMap((inner) => partsIn(inner, tone));
}

const TAGS = {
  strong: (chunks: readonly Chunk[]): Chunk => partsIn(chunks, 'strong'),
  muted: (chunks: readonly Chunk[]): Chunk => partsIn(chunks, 'muted'),
};

/** The same as `t`, for a message with `<strong>` or `<muted>` in it. */
export function rich(
  message: string,
  values?: Readonly<Record<string, Value | readonly Part[]>>,
): Part[] {
  return partsIn(parsed(message, true).format<Chunk>({ ...values, ...TAGS }), 'plain');
}

/** Joins whole sentences and skips the missing ones. Not every language puts a space between them. */
export function paragraph(sentences: readonly (string | null)[]): string {
  const [first = '', ...rest] = sentences.filter((each) => each !== null).filter(Boolean);
  return rest.reduce((before, next) => t('{before} {next}', { before, next }), first);
}
