// Converts between a log exercise's inputs (facts) and the two small logs that illustrate them.

import type { Facts } from '../../../base/flat-rule.ts';
import type { ExercisePicture } from '../../../exercises/exercise.ts';

export const LENGTH = 7;

export interface Log {
  /** The column of the last entry. */
  readonly last: number;
  /** The term in each column, including those past the end, so that shortening and regrowing the log restores its entries. */
  readonly terms: readonly number[];
}

export interface Logs {
  /** The log index of each column. */
  readonly indexes: readonly number[];
  readonly lowestTerm: number;
  readonly highestTerm: number;
  readonly theirs: Log;
  readonly mine: Log;
}

export type LogPicture = Extract<ExercisePicture, 'two-logs' | 'append' | 'tail'>;
export type LogSide = 'theirs' | 'mine';

/** The names of the rule inputs that hold each log's last index. */
export const ENDS: Readonly<Record<LogPicture, Readonly<Record<LogSide, string>>>> = {
  'two-logs': { theirs: 'index', mine: 'myIndex' },
  append: { theirs: 'prevIndex', mine: 'myLastIndex' },
  tail: { theirs: 'lastSent', mine: 'myLastIndex' },
};

const range = (from: number, length: number): number[] =>
  Array.from({ length }, (_, i) => from + i);

/** Returns seven indexes that include `low` and `high`. If the two are far apart, some in between are skipped. */
function indexesAround(low: number, high: number): number[] {
  if (high - low >= LENGTH) return [...range(low, 3), ...range(high - 2, 4)];
  return range(Math.min(low, high <= LENGTH ? 1 : high - LENGTH + 2), LENGTH);
}

/** Builds a log's terms: `before` in the columns left of `column`, and `from` in the rest. */
const stepped = (before: number, column: number, from: number): number[] =>
  range(0, LENGTH).map((i) => (i < column ? before : from));

/** Returns the terms of their log and of mine. `theirs` and `mine` are the columns in which the logs end. */
function termsOf(picture: LogPicture, facts: Facts, theirs: number, mine: number) {
  const fact = (name: string): number => Number(facts[name] ?? facts['prevTerm']);
  if (picture === 'tail') {
    const shared = Math.min(theirs, mine);
    if (facts['conflict'] === true) return [stepped(1, shared, 2), stepped(1, 0, 1)] as const;
    return [stepped(1, 2, 2), stepped(1, 2, 2)] as const;
  }
  const [a, b] = picture === 'append' ? ['prevTerm', 'myTermThere'] : ['term', 'myTerm'];
  const older = Math.min(fact(a), fact(b));
  const myStep = picture === 'append' ? theirs : mine;
  return [stepped(older, theirs - 1, fact(a)), stepped(older, myStep - 1, fact(b))] as const;
}

export function logsOf(picture: LogPicture, facts: Facts): Logs {
  const theirIndex = Number(facts[ENDS[picture].theirs]);
  const myIndex = Number(facts[ENDS[picture].mine]);
  const indexes = indexesAround(Math.min(theirIndex, myIndex), Math.max(theirIndex, myIndex));
  const theirs = indexes.indexOf(theirIndex);
  const mine = indexes.indexOf(myIndex);
  const [theirTerms, myTerms] = termsOf(picture, facts, theirs, mine);
  const terms = [...theirTerms, ...myTerms];
  const lowestTerm = Math.min(...terms, Math.max(1, Math.max(...terms) - 2));
  return {
    indexes,
    lowestTerm,
    highestTerm: Math.max(...terms, lowestTerm + 3),
    theirs: { last: theirs, terms: theirTerms },
    mine: { last: mine, terms: myTerms },
  };
}

export function factsOf(picture: LogPicture, { indexes, theirs, mine }: Logs): Facts {
  const ends = {
    [ENDS[picture].theirs]: indexes[theirs.last] ?? 0,
    [ENDS[picture].mine]: indexes[mine.last] ?? 0,
  };
  const theirTerm = theirs.terms[theirs.last] ?? 0;
  if (picture === 'two-logs')
    return { ...ends, term: theirTerm, myTerm: mine.terms[mine.last] ?? 0 };
  if (picture === 'append') {
    const myTermThere = theirs.last > mine.last ? null : (mine.terms[theirs.last] ?? null);
    return { ...ends, prevTerm: theirTerm, myTermThere };
  }
  const shared = theirs.terms.slice(0, Math.min(theirs.last, mine.last) + 1);
  return { ...ends, conflict: shared.some((term, i) => term !== mine.terms[i]) };
}

/** Cycles an entry to the next term, wrapping around. Its neighbors are adjusted so that terms never decrease. */
export function withNextTerm(logs: Logs, side: LogSide, column: number): Logs {
  const { terms, last } = logs[side];
  const now = terms[column] ?? logs.lowestTerm;
  const next = now >= logs.highestTerm ? logs.lowestTerm : now + 1;
  const changed = terms.map((term, i) => {
    if (i === column || (i > last && column === last)) return next;
    return i < column ? Math.min(term, next) : Math.max(term, next);
  });
  return { ...logs, [side]: { last, terms: changed } };
}
