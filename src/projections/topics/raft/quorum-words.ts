// Describes how many voters must agree: one majority, or a majority of both sets in a joint configuration.

import { t } from '../../../language/translate.ts';
import type { Majority } from '../../state/membership.ts';

const shareOf = ({ needed, voters }: Majority): string =>
  t('{needed} of {voters}', { needed: String(needed), voters: String(voters.length) });

/** Returns `2 of 3`, or in a joint configuration `2 of 3 old and 3 of 5 new`. */
export function neededWords(majorities: readonly Majority[]): string {
  const [oldShare = '', newShare] = majorities.map(shareOf);
  return newShare === undefined
    ? oldShare
    : t('{oldShare} old and {newShare} new', { oldShare, newShare });
}
