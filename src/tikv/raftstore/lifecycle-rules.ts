// The rules for creating a peer, initializing it from a snapshot, and destroying it.

import type { MessageType } from '../raft/message.ts';
import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * A store creates a peer for an unknown Region only when it gets a vote request or a leader's first heartbeat. The
 * Region must not overlap one that the store already has, because a split of that Region may be about to create the
 * same peer.
 */
export const createsPeer: Rule<{
  /** The type of the Raft message. */
  message: MessageType;
  /** The commit index in the message. A leader sends 0 to a peer that has acknowledged nothing yet. */
  commit: number;
  /** The number of Regions on this store that share keys with the new one. */
  overlaps: number;
}> = {
  id: 'raftstore/creates-peer',
  source: 'tikv components/raftstore/src/store/fsm/store.rs maybe_create_peer',
  holds: ({ message, commit, overlaps }) =>
    overlaps === 0 &&
    (message === 'MsgRequestVote' ||
      message === 'MsgRequestPreVote' ||
      (message === 'MsgHeartbeat' && commit === 0)),
};

/**
 * A snapshot can become outdated before it is sent, so the leader checks it first. The leader's log must still have
 * every entry after the snapshot, and the snapshot must list the Region's current members.
 */
export const snapshotValid: Rule<{
  /** The index of the last entry that the snapshot covers. */
  index: number;
  /** The lowest index that the receiver asked for, or 0 if it did not ask. */
  requestIndex: number;
  /** The last index that the leader has removed from its log. */
  truncated: number;
  /** The `conf_ver` in the snapshot. Every membership change raises it. */
  confVer: number;
  /** The Region's current `conf_ver` on this store. */
  regionConfVer: number;
}> = {
  id: 'raftstore/snapshot-valid',
  source: 'tikv components/raftstore/src/store/peer_storage.rs validate_snap',
  holds: ({ index, requestIndex, truncated, confVer, regionConfVer }) =>
    index >= truncated && index >= requestIndex && confVer >= regionConfVer,
};

/**
 * A store accepts a snapshot only if it lists the receiving peer, is not outdated, and overlaps no other Region on the
 * store. A snapshot replaces all data in its range, so an overlapping one would overwrite another Region's keys.
 */
export const snapshotAcceptable: Rule<SnapshotFacts> = {
  id: 'raftstore/snapshot-acceptable',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs check_snapshot',
  holds: ({ member, stale, overlaps }) => member && !stale && overlaps === 0,
  off: () => true,
  mutation: 'mut:M16',
  writable: { member: 'boolean', stale: 'boolean', overlaps: 'number' },
};

export interface SnapshotFacts {
  /** True if the snapshot lists the receiver as a member. */
  member: boolean;
  /** True if the snapshot's epoch is older than the receiver's. */
  stale: boolean;
  /** The number of other Regions on this store that share keys with the snapshot. */
  overlaps: number;
}

/**
 * A tombstone normally lists the Region's members, which tells the store which peer was destroyed. A peer that never
 * received a snapshot knows no members, so it adds its own id to the tombstone. Otherwise a late message could create
 * the removed peer again.
 */
export const tombstoneKeepsId: Rule<{
  /** True if the peer has received its Region's data and members. */
  initialized: boolean;
}> = {
  id: 'raftstore/tombstone-keeps-id',
  source: 'tikv components/raftstore/src/store/peer_storage.rs clear_meta_in_kv_and_raft',
  holds: ({ initialized }) => !initialized,
  off: () => false,
};

/**
 * A peer is destroyed only when its Region can go on without it. Suppose that a Region has two voters, and one is
 * removed. Until the remaining voter has stored that change, it needs the removed peer's vote to win an election. The
 * steps are in safe-removal.ts.
 */
export const safeRemoval: Procedure = { id: 'raftstore/safe-removal', source: null, edition: 2 };

/**
 * If PD no longer knows a replica's Region, the store asks PD which Regions hold the replica's keys now. If all of
 * those Regions are newer, the store destroys the replica. It would otherwise stay forever, because its Region has no
 * leader left to remove it.
 */
export const dropLeftovers: Procedure = {
  id: 'raftstore/drop-leftovers',
  source: null,
  edition: 3,
};

/**
 * After a long time without a leader, a store drops an empty peer that PD does not list. A late message can create such
 * a peer, and nothing else would ever remove it.
 */
export const dropUnusedPeers: Rule<{
  /** True if the peer has received its Region's data and members. */
  initialized: boolean;
  /** True if PD lists the peer as a member of the Region. */
  isListed: boolean;
  /** True if the peer's term or vote is still on its way to the disk. */
  isWriting: boolean;
}> = {
  id: 'raftstore/drop-unused-peers',
  source: null,
  edition: 3,
  holds: ({ initialized, isListed, isWriting }) => !initialized && !isListed && !isWriting,
  off: () => false,
};
