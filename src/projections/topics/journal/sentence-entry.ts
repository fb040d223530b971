// Defines an entry in the table that translates the engine's English messages.

import type { Phrase } from '../../../base/phrase.ts';
import { listed } from '../../state/format.ts';

/** The values that the engine put into a message's placeholders, in order. No message has more than five. */
export type SentenceValues = readonly [string, string, string, string, string];

/**
 * An engine message, with `{}` for each placeholder, and the function that translates it. `inner` translates a value that
 * is itself an engine message.
 */
type SentencePair = readonly [
  template: string,
  words: (values: SentenceValues, inner: (sentence: string) => string) => string,
];

/** Most messages are shown in the engine's own words, so one phrase serves as both the template and the translation. */
export type SentenceEntry = SentencePair | ((values: SentenceValues) => Phrase);

/** Reformats a list from the engine, which puts “and” between all names, in the user's language. */
export const andList = (names: string): string =>
  names.split(/ and /).reduce((others, last) => listed([others, last]));
