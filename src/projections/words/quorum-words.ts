// How many have to agree, in words: one majority, or one of the old and one of the new voters.

import type { Majority } from '../state/membership.ts';

type Say = (count: number) => string;

/** `2`; while it is joint `2 of 3 old and 3 of 5 new`. */
export const neededCount = (majorities: readonly Majority[], say: Say = String): string =>
  majorities.length === 1 ? say(majorities[0]?.needed ?? 1) : neededWords(majorities, '', say);

/** `2 of 3`; while it is joint `2 of 3 old and 3 of 5 new`. `thing`: what is counted, `votes`. */
export function neededWords(
  majorities: readonly Majority[],
  thing = '',
  say: Say = String,
): string {
  const parts = majorities.map(({ side, voters, needed }) =>
    [say(needed), 'of', say(voters.length), ...(side === 'only' ? [] : [side])].join(' '),
  );
  return `${parts.join(' and ')}${thing === '' ? '' : ` ${thing}`}`;
}
