// Defines the CheckLeader request that a store sends to every other store once per round, and its response. (kvproto:
// kvrpcpb.proto CheckLeader)

import type { PeerId, RegionId } from '../ids.ts';
import type { ResolvedState } from '../raftstore/read-progress.ts';
import type { RegionEpoch } from '../raftstore/region.ts';

/** A store's claim that it leads one Region, which the receiver is asked to confirm. */
export interface LeaderInfo {
  readonly regionId: RegionId;
  readonly peerId: PeerId;
  readonly term: number;
  readonly epoch: RegionEpoch;
  /** The timestamp and index that this leader resolved in an earlier round, or null if there is none. */
  readonly state: ResolvedState | null;
}

export interface CheckLeaderRequest {
  readonly type: 'check-leader';
  /** The PD timestamp that started the round. It also identifies the round. */
  readonly ts: number;
  readonly leaders: readonly LeaderInfo[];
}

export interface CheckLeaderResponse {
  readonly type: 'check-leader-response';
  readonly ts: number;
  /** The Regions whose replica on the responding store agrees on the leader, term and epoch. */
  readonly confirmed: readonly RegionId[];
}

export type CheckLeaderMessage = CheckLeaderRequest | CheckLeaderResponse;
