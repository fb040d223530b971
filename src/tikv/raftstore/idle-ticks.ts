// Predicts which of a peer's ticks would only advance counters, so that the simulation can skip many at once. Anything
// else that `PeerFsm.tick` does needs a condition here. (determinism.md#idle-ticks)

import type { Settings } from '../config.ts';
import { countTicks, ticksBeforeTimeout } from '../raft/tick.ts';
import type { PeerFsm } from './peer.ts';

/** Called right after a tick. Returns how many more ticks would do nothing, unless another input arrives first. */
export function idleTicksOf(peer: PeerFsm, settings: Settings): number {
  const { raw, reads, storage, stale, hibernation } = peer;
  const maySleep = settings['raftstore.hibernate-regions'] || hibernation.asleep;
  const hasWork =
    !peer.calm ||
    raw.hasReady() ||
    reads.size > 0 ||
    storage.wantedBy !== null ||
    peer.hasNewHash ||
    (!peer.isLeader && stale.silentSince === null);
  return maySleep || hasWork ? 0 : ticksBeforeTimeout(raw.raft);
}

/**
 * Advances a peer's counters by `count` idle ticks. A real tick must follow before any other input, because skipped ticks
 * do not mark a leader's own disk as responsive.
 */
export function skipTicksOf(peer: PeerFsm, count: number): void {
  countTicks(peer.raw.raft, count);
  if (peer.isLeader) peer.heartbeats.tick(count);
}
