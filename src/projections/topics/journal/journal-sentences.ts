// Translates the English refusals and reasons that the engine writes into the journal. Their text cannot change, because
// the journal is hashed. This is the only code that parses those messages: it extracts each one's kind and values, then
// rewords it in the user's language.

import { escapeControls } from '../../../base/printable.ts';
import { translatePhrase } from '../../../language/translate.ts';
import type { SentenceEntry, SentenceValues } from './sentence-entry.ts';
import { PD_COMMANDS } from './pd-commands.ts';
import { PD_REASONS } from './pd-reasons.ts';
import { STORE_REASONS } from './store-reasons.ts';

export const JOURNAL_SENTENCES = { ...PD_COMMANDS, ...PD_REASONS, ...STORE_REASONS };

export type JournalKind = keyof typeof JOURNAL_SENTENCES;

export interface JournalFact {
  readonly kind: JournalKind;
  readonly values: readonly string[];
}

/** Matches a placeholder: a name, a number or a list of them. A looser pattern might also match other messages. */
const NAMES = /(\S+(?:(?:,| and) \S+)*)/.source;

/** These kinds have a placeholder for a key, an expression or other free text. */
const FREE_TEXT: ReadonlySet<JournalKind> = new Set([
  'too-few-stores',
  'already-split',
  'key-elsewhere',
  'not-neighbors',
  'choose-neighbor',
  'operator-stuck',
  'written-rule',
]);

/** Returns the engine's text for this kind of message, with `{}` for each placeholder. */
export function templateOf(kind: JournalKind): string {
  const entry: SentenceEntry = JOURNAL_SENTENCES[kind];
  if (typeof entry !== 'function') return entry[0];
  return entry(['', '', '', '', '']).message.replace(/\{\w+\}/g, '{}');
}

function patternOf(kind: JournalKind, template: string): RegExp {
  const pieces = template.split('{}');
  const escaped = pieces.map((piece) => piece.replace(/[.()]/g, '\\$&'));
  return new RegExp(`^${escaped.join(FREE_TEXT.has(kind) ? '(.*?)' : NAMES)}$`, 's');
}

let patterns: readonly (readonly [JournalKind, RegExp])[] | undefined;

/** Parses an engine message into its kind and values. Returns null if it is not in the table. */
export function readJournalSentence(sentence: string): JournalFact | null {
  // Try the longest text first, because a shorter one may also match: “S{} is already {}.” is the start of several.
  patterns ??= (Object.keys(JOURNAL_SENTENCES) as JournalKind[])
    .map((kind) => ({ kind, template: templateOf(kind) }))
    .toSorted((a, b) => b.template.length - a.template.length)
    .map(({ kind, template }) => [kind, patternOf(kind, template)]);
  for (const [kind, pattern] of patterns) {
    const found = pattern.exec(sentence);
    if (found !== null) return { kind, values: found.slice(1) };
  }
  return null;
}

/** Translates an engine message into the user's language. An unknown message is returned unchanged. */
export function journalWords(sentence: string): string {
  const fact = readJournalSentence(sentence);
  if (fact === null) return sentence;
  const entry: SentenceEntry = JOURNAL_SENTENCES[fact.kind];
  const values = fact.values.map(escapeControls) as readonly string[] as SentenceValues;
  if (typeof entry === 'function') return translatePhrase(entry(values));
  const [, words] = entry;
  return words(values, journalWords);
}
