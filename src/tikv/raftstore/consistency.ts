// The consistency check. Every replica hashes its members and data when it applies ComputeHash, so all of them hash the
// same state. The leader then proposes VerifyHash with its own hash, and each replica compares the two. (TiKV:
// fsm/peer.rs on_ready_compute_hash, on_ready_verify_hash; worker/consistency_check.rs)

import { hashOfHead, hashPlain } from '../../base/hash.ts';
import type { RegionId } from '../ids.ts';
import type { Region } from './region.ts';

export type HashCommand =
  | { readonly type: 'compute-hash' }
  /** The leader's hash after applying entry `index`. */
  | { readonly type: 'verify-hash'; readonly index: number; readonly hash: number };

export interface Computed {
  readonly index: number;
  readonly hash: number;
  /** True until the peer's next tick, when a leader proposes VerifyHash with this hash. */
  readonly isNew: boolean;
}

export type ConsistencyEvent =
  /** A replica compared its members and data after entry `index` with the leader’s. They agree if the hashes are equal. */
  {
    readonly type: 'raftstore/hash-verified';
    readonly region: RegionId;
    readonly index: number;
    readonly hash: number;
    readonly leaderHash: number;
  };

/** Hashes a replica's range, epoch and members, together with `digest`, the fingerprint of its data. */
export function hashOfReplica({ startKey, endKey, epoch, peers }: Region, digest: number): number {
  const hash = hashOfHead(5, [startKey, endKey, [epoch.version, epoch.confVer], digest]);
  hashPlain(hash, peers.map(({ id, role }) => `${id} ${role}`).toSorted());
  return (hash.a ^ hash.b) >>> 0;
}
