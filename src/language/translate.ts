// Translates and formats ICU messages in this thread's language. The English text is the message's id, so it is
// readable at the call site.
//
// FormatJS formats the messages, because it needs no build step. In the page, each conductor's thread follows the
// page's language, and a change of language draws every component again.

import type { MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import { IntlMessageFormat } from 'intl-messageformat';
import { CONTEXT, type Phrase } from '../base/phrase.ts';

export interface Language {
  /** The BCP 47 tag that selects plural rules and digit grouping. */
  readonly locale: string;
  /** Returns a message's translation, or undefined to fall back to English. */
  readonly translate: (message: string, hasTags: boolean) => Translation | undefined;
  /** Translates a lesson's or an experiment's text, which is not an ICU message. */
  readonly translateText?: (owner: string, english: string) => string | undefined;
  /** Applies the language's typography to a translation. */
  readonly refine?: (plain: IntlMessageFormat) => Formatter;
  /** The translated pages of the manual, keyed by the English page's name. */
  readonly pages?: Readonly<Record<string, string>>;
}

export interface Formatter {
  format(values?: Readonly<Record<string, unknown>>): unknown;
}

type Translation = string | MessageFormatElement[];
type Value = string | number | boolean;

/** A segment of a sentence with a single text style. */
export interface TextPart {
  readonly text: string;
  readonly tone: 'plain' | 'strong' | 'muted';
}

export const ENGLISH: Language = { locale: 'en-US', translate: () => undefined };

/** Custom styles for `{value, number, STYLE}`. They are needed because the page omits the parser for ICU number skeletons. */
export const FORMATS = {
  number: {
    measured: { maximumSignificantDigits: 3 },
    share: { style: 'percent', maximumFractionDigits: 1 },
    exact: { maximumFractionDigits: 6 },
  },
} as const;

/** A per-language cache of parsed messages, because parsing costs far more than formatting. */
interface Parsed {
  readonly language: Language;
  readonly plain: Map<string, Formatter>;
  readonly tagged: Map<string, Formatter>;
}

const parsedFor = (language: Language): Parsed => ({
  language,
  plain: new Map(),
  tagged: new Map(),
});

const english = parsedFor(ENGLISH);
let current = english;

const listeners = new Set<() => void>();

export function setLanguage(language: Language): void {
  current = language === ENGLISH ? english : parsedFor(language);
  for (const listener of listeners) listener();
}

/** Calls `listener` after each change of this thread's language, until the returned function is called. */
export function onLanguageChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export const languageNow = (): Language => current.language;

/** Runs the synchronous `write` in English regardless of the UI language, for text that is stored or read by programs. */
export function inEnglish<Result>(write: () => Result): Result {
  const previous = current;
  current = english;
  try {
    return write();
  } finally {
    current = previous;
  }
}

/** Caches a value that is built from messages, once per language. */
export function perLanguage<Result extends object>(build: () => Result): () => Result {
  const built = new WeakMap<Parsed, Result>();
  return () => {
    const result = built.get(current) ?? build();
    built.set(current, result);
    return result;
  };
}

function parsed(message: string, hasTags: boolean): Formatter {
  const cache = hasTags ? current.tagged : current.plain;
  const cached = cache.get(message);
  if (cached !== undefined) return cached;
  const { locale, translate, refine } = current.language;
  const translation = translate(message, hasTags);
  const plain = new IntlMessageFormat(
    translation ?? message.replace(CONTEXT, ''),
    translation === undefined ? ENGLISH.locale : locale,
    FORMATS,
    { ignoreTag: !hasTags },
  );
  const format: Formatter = translation !== undefined && refine ? refine(plain) : plain;
  cache.set(message, format);
  return format;
}

/** Translates and formats a message, such as `t('{store} is the leader.', { store: 'S2' })`. */
export function t(message: string, values?: Readonly<Record<string, Value>>): string {
  return parsed(message, false).format(values) as string;
}

/** Translates a `Phrase`, which is an unformatted message from a lower layer. */
export function translatePhrase({ message, values }: Phrase): string {
  const words = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'object' ? translatePhrase(value) : value,
  ]);
  return t(message, Object.fromEntries(words));
}

type Chunk = string | TextPart | readonly Chunk[];

function partsIn(chunk: Chunk, tone: TextPart['tone']): TextPart[] {
  if (typeof chunk === 'string') return chunk === '' ? [] : [{ text: chunk, tone }];
  if ('text' in chunk) return [chunk.tone === 'plain' ? { text: chunk.text, tone } : chunk];
  return chunk.flatMap((inner) => partsIn(inner, tone));
}

const TAGS = {
  strong: (chunks: readonly Chunk[]): Chunk => partsIn(chunks, 'strong'),
  muted: (chunks: readonly Chunk[]): Chunk => partsIn(chunks, 'muted'),
};

/** Like `t`, for a message that contains `<strong>` or `<muted>`. */
export function rich(
  message: string,
  values?: Readonly<Record<string, Value | readonly TextPart[]>>,
): TextPart[] {
  return partsIn(parsed(message, true).format({ ...values, ...TAGS }) as Chunk, 'plain');
}

/** Formats a message whose values and tags need not be text. `ui/components/sentence.tsx` turns the pieces into elements. */
export function formatChunks<Piece>(
  message: string,
  values: Readonly<Record<string, Piece | ((chunks: (string | Piece)[]) => Piece)>>,
): (string | Piece)[] {
  const formatted = parsed(message, true).format(values) as string | Piece | (string | Piece)[];
  return Array.isArray(formatted) ? formatted : [formatted];
}

/** Joins sentences, skipping nulls. The separator is translated, because not every language puts a space between them. */
export function paragraph(sentences: readonly (string | null)[]): string {
  const [first = '', ...rest] = sentences.filter((each) => each !== null).filter(Boolean);
  return rest.reduce((before, next) => t('{before} {next}', { before, next }), first);
}
