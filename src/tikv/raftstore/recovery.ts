// The plans and reports that PD and the stores exchange during unsafe recovery, and the events that the stores record.
// (kvproto: pdpb.proto RecoveryPlan, StoreReport)

import type { Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import type { Bounds, Peer, Region, RegionEpoch } from './region.ts';

/** The state of one replica that has data. */
export interface PeerReport {
  readonly region: Region;
  readonly term: number;
  readonly lastTerm: number;
  readonly lastIndex: number;
  readonly applied: number;
  readonly isForced: boolean;
  /** Whether the replica's log contains a CommitMerge that it has not applied. */
  readonly hasCommitMerge: boolean;
  /** If the log contains unapplied membership changes, this is the Region as it will be after them. */
  readonly ahead?: Region;
}

export interface StoreReport {
  /** The step number of the plan that the store has carried out. */
  readonly step: number;
  readonly peers: readonly PeerReport[];
  readonly tombstones: readonly RegionId[];
  /**
   * The Region recorded in each of the store's tombstones. Unlike `tombstones`, this includes Regions for which the
   * store has since created a new, empty peer.
   */
  readonly buried?: readonly Region[];
}

/**
 * Additional changes that a forced leader makes when it demotes the failed voters. They are needed if tombstones or
 * clients' caches may reflect log entries that the recovery lost.
 */
export interface Amendment {
  readonly region: RegionId;
  /** The Region's epoch is raised to at least this value. */
  readonly floor: RegionEpoch;
  /**
   * The members whose replicas were destroyed by log entries that the recovery lost. The Region drops these members, so
   * that PD can add new peers on their stores.
   */
  readonly gone: readonly PeerId[];
}

/** A plan to create new Regions from the data of an outdated replica, which is then destroyed. */
export interface Salvage {
  readonly from: Region;
  readonly regions: readonly Region[];
}

/** What one store has to do before it reports. A plan without `force` also ends all forced leadership. */
export interface RecoveryPlan {
  readonly force?: readonly RegionId[];
  /**
   * For each Region in `force`, this lists the running stores that the forced leader must not wait for, because they do
   * not have the peer that it expects.
   */
  readonly removed?: readonly (readonly [RegionId, readonly StoreId[]])[];
  /**
   * For each Region in `force`, this gives the highest term among its survivors, if the chosen replica's term is lower.
   */
  readonly terms?: readonly (readonly [RegionId, number])[];
  /** Regions in which the forced leader turns the failed voters into learners. */
  readonly demote?: readonly RegionId[];
  readonly amends?: readonly Amendment[];
  readonly salvage?: readonly Salvage[];
  /** The replicas to destroy, because a newer Region holds their keys. */
  readonly bury?: readonly RegionId[];
  /** The empty Regions to create for key ranges that have lost all of their replicas. */
  readonly create?: readonly Region[];
}

export interface RecoveryOrder extends RecoveryPlan {
  readonly step: number;
  readonly failed: readonly StoreId[];
}

/** The state of a replica that is a forced leader or is trying to become one. */
export interface Force {
  readonly failed: readonly StoreId[];
  /** The replica campaigns only in terms above this one. */
  readonly above: number;
  /** When PD last gave the store a plan. */
  orderedAt: Micros;
  /** The term and time of the replica's latest vote request, or null if it has not campaigned yet. */
  asked: { readonly term: number; readonly at: Micros } | null;
  isLeading: boolean;
  /** The last time that the replica had no disk write in progress. */
  idleAt: Micros;
  /** The index of the entry that cancels the leader's own removal, or 0 if there is none. */
  cancellation: number;
}

/** Returns whether the surviving stores form a majority of the voters. A joint configuration needs one in both sets. */
export function canElect({ peers }: Region, failed: readonly StoreId[]): boolean {
  const isMajority = (role: Peer['role']): boolean => {
    const voters = peers.filter((peer) => peer.role === 'Voter' || peer.role === role);
    return 2 * voters.filter(({ storeId }) => failed.includes(storeId)).length < voters.length;
  };
  return isMajority('IncomingVoter') && isMajority('DemotingVoter');
}

export type RecoveryEvent =
  /** A surviving replica made itself the leader without a majority. Any entries missing from its log are lost. */
  | {
      readonly type: 'raftstore/leader-forced';
      readonly region: RegionId;
      /** The Region, including the keys that it will gain from merges that are still in the replica’s log. */
      readonly described: Region;
      readonly failed: readonly StoreId[];
      readonly applied: number;
      /** The terms of the replica’s entries after `applied`. */
      readonly tail: readonly number[];
    }
  /** A replica stopped being a forced leader, or stopped trying to become one. */
  | {
      readonly type: 'raftstore/force-ended';
      readonly region: RegionId;
      readonly why: 'done' | 'refused' | 'deposed' | 'timed-out';
    }
  /** A store created an empty Region for keys that have no surviving replica. */
  | {
      readonly type: 'raftstore/region-recreated';
      readonly region: RegionId;
      readonly described: Region;
    }
  /** A store created a new Region for keys that survived only in its outdated replica of `from`. */
  | {
      readonly type: 'raftstore/region-salvaged';
      readonly region: RegionId;
      readonly described: Region;
      readonly from: Region;
      readonly applied: number;
      /** The terms of the old replica’s entries after `applied`. Their writes are included in the new Region. */
      readonly tail: readonly number[];
    }
  /** A store removed the failed stores from a Region’s members without a log entry, because a rule is switched off. */
  | {
      readonly type: 'raftstore/members-edited';
      readonly region: RegionId;
      readonly described: Region;
    };

/** A key range for which PD cannot confirm that a majority of the replicas is alive. */
export interface Stranded extends Bounds {
  /**
   * This is set if PD knows no Region for the range. The store then protects only replicas that lie entirely inside the
   * range. A replica that extends beyond it has missed a split, and may have to be destroyed before the split-off Region
   * can elect a leader.
   */
  readonly isUnknown?: true;
}
