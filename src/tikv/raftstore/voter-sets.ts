// Counts voters for rules outside the Raft core that need a majority.

import type { PeerId } from '../ids.ts';
import type { Membership } from '../raft/configuration.ts';

/**
 * Returns whether enough voters agree. A joint configuration has an old and a new set of voters, and `isEnough` must
 * accept the count in both.
 */
export const enoughVotersAgree = (
  { incoming, outgoing }: Membership,
  agrees: (id: PeerId) => boolean,
  isEnough: (agreeing: number, voters: number) => boolean,
): boolean =>
  [incoming, outgoing].every(
    (voters) => voters.length === 0 || isEnough(voters.filter(agrees).length, voters.length),
  );
