// Predicts which stores could win the next election, by applying Raft's up-to-date check to every pair of logs. Stores
// that are down are included, because they may restart.

import type { NodeId } from '../../../../tikv/ids.ts';
import { voteLog } from '../../../../tikv/raft/election-rules.ts';
import { decide } from '../../../../tikv/rules/decide.ts';
import type { Broken } from '../../../../tikv/rules/rule.ts';
import { canDecide } from '../../../topics/cluster/selectors.ts';
import type { EntryOutcome, RegionLogs } from './entry-outcome.ts';
import { holds, type ReplicaLog } from './replica-logs.ts';

export interface VoteForecast {
  readonly store: NodeId;
  /** The stores that would vote for this store, starting with itself. */
  readonly votes: readonly NodeId[];
  readonly wins: boolean;
  /** Whether this store's log has the entry that the figure is about. */
  readonly hasEntry: boolean;
}

function wouldVote(voter: ReplicaLog, candidate: ReplicaLog, broken: Broken): boolean {
  const { lastTerm: term, last: index } = candidate;
  const facts = { term, index, myTerm: voter.lastTerm, myIndex: voter.last };
  return decide(voteLog, facts, broken).holds;
}

/**
 * Predicts how each voter would do as a candidate. There is no prediction if a student has rewritten the vote rule,
 * because only the engine can evaluate the student's version.
 */
export function forecastsOf(
  { world, region, logs }: RegionLogs,
  subject: EntryOutcome | null,
): VoteForecast[] {
  if ('vote' in world.written || voteLog.id in world.written) return [];
  const voters = logs.filter(({ isVoter, isDestroyed }) => isVoter && !isDestroyed);
  return voters
    .filter(({ replica }) => replica.initialized)
    .map((log) => {
      const others = voters.filter((each) => each !== log && wouldVote(each, log, world.broken));
      const votes = [log, ...others].map(({ store }) => store);
      return {
        store: log.store,
        votes,
        wins: canDecide(world, region, (store) => votes.includes(store)),
        hasEntry: subject === null || holds(log, subject.entry, subject.kind === 'committed'),
      };
    });
}
