// Finds a vote that was refused because of an outdated log, which can cost the first candidate the election.

import type { EventOfType, JournalRecord } from '../../../sim/record.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { storeOfPeer } from '../cluster/region.ts';

export interface RefusedVote {
  readonly candidate: NodeId;
  readonly voter: NodeId;
}

/** Whether the vote was refused because the candidate's log is behind the voter's. */
export const isRefusedForLog = ({ granted, verdicts }: EventOfType<'raft/voted'>): boolean =>
  !granted && verdicts.some(({ rule, holds }) => rule === 'raft/vote-log' && !holds);

/** Returns the first vote since `since` that was refused because the candidate's log is behind, or null. */
export function refusedVote(
  world: World,
  records: readonly JournalRecord[],
  since: Micros,
): RefusedVote | null {
  for (const { at, id, event } of records) {
    if (at < since || event.type !== 'raft/voted' || !isRefusedForLog(event)) continue;
    const candidate = storeOfPeer(world.regions[event.region]?.region, event.candidate);
    if (candidate !== null) return { candidate, voter: id.node };
  }
  return null;
}
