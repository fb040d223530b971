// What PD and the stores tell each other during unsafe recovery, and the rules that both follow.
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
  /** Its log holds a CommitMerge that it has not applied. */
  readonly hasCommitMerge: boolean;
  /** Its Region with the members that it will have, if its log holds membership changes that it has not applied. */
  readonly ahead?: Region;
}

export interface StoreReport {
  /** The step of the plan that the store has carried out. */
  readonly step: number;
  readonly peers: readonly PeerReport[];
  readonly tombstones: readonly RegionId[];
  /** The Regions as its tombstones describe them, even where an empty peer has been created since. */
  readonly buried?: readonly Region[];
}

/** What a demotion must do besides, because tombstones or clients remember the lost history. */
export interface Amendment {
  readonly region: RegionId;
  /** The least epoch that the Region has afterward. */
  readonly floor: RegionEpoch;
  /** Members that ended in the lost history. They are removed, so that PD can give their stores new peers. */
  readonly gone: readonly PeerId[];
}

/** New Regions that take their data from an outdated replica, which ends. */
export interface Salvage {
  readonly from: Region;
  readonly regions: readonly Region[];
}

/** What one store has to do before it reports. A plan without `force` also ends all forced leadership. */
export interface RecoveryPlan {
  readonly force?: readonly RegionId[];
  /** For a Region in `force`: running stores that it lists as voters, but that have no replica of it. */
  readonly removed?: readonly (readonly [RegionId, readonly StoreId[]])[];
  /** For a Region in `force`: the highest term among its survivors, if that is above the chosen one's. */
  readonly terms?: readonly (readonly [RegionId, number])[];
  /** Regions in which the forced leader turns the failed voters into learners. */
  readonly demote?: readonly RegionId[];
  readonly amends?: readonly Amendment[];
  readonly salvage?: readonly Salvage[];
  /** Replicas whose keys a newer Region holds. */
  readonly bury?: readonly RegionId[];
  /** Empty Regions for keys of which no replica is left. */
  readonly create?: readonly Region[];
}

export interface RecoveryOrder extends RecoveryPlan {
  readonly step: number;
  readonly failed: readonly StoreId[];
}

/** A replica that is a forced leader, or tries to be one. */
export interface Force {
  readonly failed: readonly StoreId[];
  /** It asks for votes only in terms above this one. */
  readonly above: number;
  /** When PD last gave the store a plan. */
  orderedAt: Micros;
  /** The term in which it asks for votes, and since when. Null: it has not asked yet. */
  asked: { readonly term: number; readonly at: Micros } | null;
  isLeading: boolean;
  /** When it last had no write on its way to the disk. */
  idleAt: Micros;
  /** The entry that cancels its own removal, or 0. */
  cancellation: number;
}

/** Whether the stores that have not failed are a majority of the voters, and in a joint configuration of both sets. */
export function canElect({ peers }: Region, failed: readonly StoreId[]): boolean {
  const isMajority = (role: Peer['role']): boolean => {
    const voters = peers.filter((peer) => peer.role === 'Voter' || peer.role === role);
    return 2 * voters.filter(({ storeId }) => failed.includes(storeId)).length < voters.length;
  };
  return isMajority('IncomingVoter') && isMajority('DemotingVoter');
}

export type RecoveryEvent =
  /** A surviving replica made itself the leader without a majority. Whatever its log lacks is lost. */
  | {
      readonly type: 'raftstore/leader-forced';
      readonly region: RegionId;
      /** With the keys that it will have once it has applied the merges in its log. */
      readonly described: Region;
      readonly failed: readonly StoreId[];
      readonly applied: number;
      /** The terms of its entries after `applied`. */
      readonly tail: readonly number[];
    }
  /** A replica stopped being a forced leader, or gave up becoming one. */
  | {
      readonly type: 'raftstore/force-ended';
      readonly region: RegionId;
      readonly why: 'done' | 'refused' | 'deposed' | 'timed-out';
    }
  /** A store created an empty Region for keys of which no replica survived. */
  | {
      readonly type: 'raftstore/region-recreated';
      readonly region: RegionId;
      readonly described: Region;
    }
  /** A store made a new Region of keys that only its outdated replica of `from` held. */
  | {
      readonly type: 'raftstore/region-salvaged';
      readonly region: RegionId;
      readonly described: Region;
      readonly from: Region;
      readonly applied: number;
      /** The terms of that replica’s entries after `applied`, whose writes count too. */
      readonly tail: readonly number[];
    }
  /** A store struck the failed stores from a Region’s members without a log entry, because a rule is switched off. */
  | {
      readonly type: 'raftstore/members-edited';
      readonly region: RegionId;
      readonly described: Region;
    };

/** Keys for whose majority PD cannot vouch. */
export interface Stranded extends Bounds {
  /**
   * PD knows no Region there, which spares only the replicas that lie wholly inside. A wider one has missed a split, and
   * the unknown half may need its place to elect a first leader.
   */
  readonly isUnknown?: true;
}
