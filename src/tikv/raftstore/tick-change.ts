// Tracks what a peer owes after Tune has changed the length of a tick. TiKV needs a restart for that change, after which
// every leader is new and must hear from a majority within one election timeout. Loom's leaders stay in office, and take
// the same test. (differences.md#tune)

import type { Micros } from '../ids.ts';
import { restartElectionTimer, type Raft } from '../raft/raft.ts';

export interface TickChange {
  readonly at: Micros;
  /** Whether the leader has yet to ask its followers, waits for a majority of them, or has nothing to prove. */
  readonly test: 'due' | 'asked' | 'over';
}

/** Whether a message was sent under the current tick. A follower may have timed out since it answered an older one. */
export const isSentSince = (change: TickChange | null, sentAt: Micros): boolean =>
  change === null || sentAt >= change.at;

/**
 * Runs before each of a leader's ticks until the test is over. Answers to older heartbeats say nothing about the new
 * timeout, so the quorum check ignores every answer until a majority has confirmed the request that `ask` sends.
 */
export function testLeader(change: TickChange, raft: Raft, ask: () => void): TickChange {
  for (const peer of raft.tracker.peers) if (peer.id !== raft.id) peer.recentActive = false;
  if (change.test !== 'due') return change;
  restartElectionTimer(raft);
  ask();
  return { ...change, test: 'asked' };
}
