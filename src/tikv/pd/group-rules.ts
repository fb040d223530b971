// The rules that keep timestamps increasing when PD's leadership passes from one member to another. Switching them off
// has no effect on a single-member PD.

import type { Micros } from '../ids.ts';
import type { Rule } from '../rules/rule.ts';

/**
 * PD's leader serves requests only until its lease ends. A leader that was paused or cut off cannot know whether it has
 * been replaced, and would otherwise hand out timestamps below those of its successor.
 */
export const leaderLease: Rule<{
  /** The time on this member's monotonic clock, in microseconds. */
  now: Micros;
  /** The time at which the lease ends unless a majority renews it, in microseconds. */
  leaseEnd: Micros;
}> = {
  id: 'pd/leader-lease',
  source: 'pd pkg/election/lease.go IsExpired',
  holds: ({ now, leaseEnd }) => now < leaseEnd,
  off: () => true,
};

/**
 * A member that wins the Raft election takes over only once the old leader's lease is sure to have expired. The old
 * leader may keep serving until then, and two leaders would hand out timestamps out of order.
 */
export const waitOutLease: Rule<{
  /** The time on this member's monotonic clock, in microseconds. */
  now: Micros;
  /** The time at which this member became the Raft leader, in microseconds. */
  electedAt: Micros;
  /** The length of a lease plus a margin for clock drift, in microseconds. */
  leaseWait: Micros;
}> = {
  id: 'pd/wait-out-lease',
  source: 'etcd server/lease/lessor.go Promote',
  holds: ({ now, electedAt, leaseWait }) => now >= electedAt + leaseWait,
  off: () => true,
};

/**
 * A request to delete the leader key takes effect only if the key is still the one that the sender saw. Otherwise a
 * delayed request could delete a newer leader's key, and another member could take over without waiting for that
 * leader's lease to end.
 */
export const deleteByRevision: Rule<{
  /** The key's revision when the request was sent. */
  seenRevision: number;
  /** The key's revision when the request is applied. */
  currentRevision: number;
}> = {
  id: 'pd/delete-by-revision',
  source: 'pd pkg/election/leadership.go DeleteLeaderKeyByRevision',
  holds: ({ seenRevision, currentRevision }) => seenRevision === currentRevision,
  off: () => true,
};

/**
 * A new leader starts its timestamps from its own clock only if that clock is past the saved bound. Otherwise it starts
 * just above the bound. Every earlier timestamp is below the bound, so timestamps keep increasing even if the new
 * leader's clock is slow.
 */
export const tsoAboveSavedBound: Rule<{
  /** The time on the new leader's wall clock, in milliseconds. */
  clockMs: number;
  /** The last bound that any leader saved, in milliseconds, or 0 in a new cluster. */
  savedBoundMs: number;
}> = {
  id: 'pd/tso-above-saved-bound',
  source: 'pd pkg/tso/tso.go syncTimestamp',
  holds: ({ clockMs, savedBoundMs }) => clockMs >= savedBoundMs + 1,
  off: () => true,
};

/**
 * A member clears its timestamp when it steps down, and the periodic update leaves a cleared timestamp alone. If the
 * update filled it in again, a reelected member would answer from that old value before it had caught up with the saved
 * bound, and timestamps would go backward.
 */
export const tsoStaysCleared: Rule<{
  /** The physical part of the member's timestamp, in milliseconds, or 0 if it has been cleared. */
  physicalMs: number;
}> = {
  id: 'pd/tso-stays-cleared',
  source: 'pd pkg/tso/tso.go updateTimestamp',
  holds: ({ physicalMs }) => physicalMs === 0,
  off: () => false,
};
