// How many voters have to agree: one majority, or in a joint configuration a majority of the old and of the new voters.

import { t } from '../../../language/translate.ts';
import type { Majority } from '../../state/membership.ts';
import type { Campaign } from '../../state/raft.ts';

type FormatCount = (count: number) => string;

const shareOf = ({ needed, voters }: Majority, format: FormatCount): string =>
  t('{needed} of {voters}', { needed: format(needed), voters: format(voters.length) });

/** `2`, or in a joint configuration `2 of 3 old and 3 of 5 new`. */
export const neededCount = (majorities: readonly Majority[]): string =>
  majorities.length === 1 ? String(majorities[0]?.needed) : neededWords(majorities);

/** `2 of 3`, or in a joint configuration `2 of 3 old and 3 of 5 new`. */
export function neededWords(majorities: readonly Majority[]): string {
  const [oldShare = '', newShare] = majorities.map((each) => shareOf(each, String));
  return newShare === undefined
    ? oldShare
    : t('{oldShare} old and {newShare} new', { oldShare, newShare });
}

/** `2 of 3 votes`, or in a joint configuration `2 of 3 old and 3 of 5 new votes`. */
export function neededVotes({ kind, majorities }: Campaign, format: FormatCount = String): string {
  const isPre = kind === 'pre-vote';
  const [share = '', newShare] = majorities.map((each) => shareOf(each, format));
  return newShare === undefined
    ? t('{share} {isPre, select, true {pre-votes} other {votes}}', { share, isPre })
    : t('{oldShare} old and {newShare} new {isPre, select, true {pre-votes} other {votes}}', {
        oldShare: share,
        newShare,
        isPre,
      });
}
