// One entry of the table of the engine's sentences.

import { listed } from '../../state/format.ts';

/** What the engine put into the holes of a sentence, in order. No sentence has more than five. */
export type Values = readonly [string, string, string, string, string];

/** The engine's text has `{}` for each hole. `inner` words a value that is itself one of the engine's sentences. */
export type Entry = readonly [
  pinned: string,
  words: (values: Values, inner: (sentence: string) => string) => string,
];

/** The engine puts “and” between all the names of a list. */
export const andList = (names: string): string =>
  names.split(/ and /).reduce((others, last) => listed([others, last]));
