// Defines claims: the assertions of a Why answer, as data. An oracle checks them against the journal, so any sentence
// that names a writer, holder, role, server, winner, duration or order of events must come with a claim.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros, NodeId, PeerId, RegionId } from '../../../../tikv/ids.ts';
import type { WaitReason } from '../../../topics/trace/trace.ts';
import type { Stall } from '../../../../tikv/resolved-ts/event.ts';
import type { PastState } from '../../../topics/raft/past-state.ts';
import type { ReadMethod } from '../../../topics/cluster/replica-state.ts';
import type { ReplicaRef, Interval } from '../../../topics/journal/search.ts';
import type { Peer } from '../../../../tikv/raftstore/region.ts';

/** The reason that a safe-ts is held back: at the leader, on the network, or at the replica. */
export type HoldKind = Stall['type'] | AtLeader | 'link' | AtReplica;
type AtReplica = 'unapplied' | 'snapshot' | 'fresh' | 'starting' | 'removed';
type AtLeader = 'off' | 'no-leader' | 'pd' | 'majority' | 'lock';

/** The largest group among some requests. `id` is a Region's id, or the journal position of a load's command. */
export interface RequestShare {
  readonly id: number;
  readonly count: number;
}

export type WhyClaim =
  /** Just before record `n`, this many requests were in its store's queue. */
  | {
      readonly type: 'queued';
      readonly n: number;
      readonly count: number;
      readonly region: RequestShare | null;
      readonly load: RequestShare | null;
    }
  /** The store's processor spent this much of the stretch copying entries. */
  | ({ readonly type: 'copied'; readonly store: NodeId; readonly time: Micros } & Interval)
  /** This many writes of the same key reached the store before the call in record `sent`, and had no answer at `at`. */
  | {
      readonly type: 'latched';
      readonly sent: number;
      readonly at: Micros;
      readonly count: number;
      readonly load: RequestShare | null;
    }
  /** The store's processor spent these shares of the stretch, and no Region cost it more than this one. */
  | ({
      readonly type: 'busy';
      readonly store: NodeId;
      readonly serving: number;
      readonly copying: number;
      readonly region: RegionId | null;
    } & Interval)
  | ({ readonly type: 'was' } & PastState)
  /** The store led the Region at some point of this instant. */
  | ({ readonly type: 'led'; readonly at: Micros } & ReplicaRef)
  /** The membership change in record `n` left the store with this role, or with no replica. */
  | {
      readonly type: 'listed';
      readonly store: NodeId;
      readonly n: number;
      readonly role: Peer['role'] | null;
    }
  /** The store read for this operation in this way. If the operation has succeeded, its client used that answer. */
  | {
      readonly type: 'served';
      readonly op: number;
      readonly store: NodeId;
      readonly way: ReadMethod | null;
    }
  /** A call of this client to the store had gone unanswered, and so had every health check since. */
  | {
      readonly type: 'avoided';
      readonly client: NodeId;
      readonly store: NodeId;
      readonly at: Micros;
    }
  /** The store won this term with these others' votes. `unwon` are the terms since the last winner's in which somebody stood in vain. */
  | ({
      readonly type: 'won';
      readonly term: number;
      readonly voters: readonly NodeId[];
      readonly unwon: readonly number[];
    } & ReplicaRef)
  /** These stores asked for votes in this term, and nobody won it. */
  | {
      readonly type: 'unwon';
      readonly region: RegionId;
      readonly term: number;
      readonly stores: readonly NodeId[];
    }
  /** The timestamp in record `chosen` stands for a moment that is later `by` this much than its read asked for, because of this node. */
  | {
      readonly type: 'shifted';
      readonly chosen: number;
      readonly node: NodeId;
      readonly by: Micros;
    }
  /** Garbage collection has removed this many versions of the key. With `hasNewest`, its last one is among them. */
  | {
      readonly type: 'collected';
      readonly key: Bytes;
      readonly count: number;
      readonly hasNewest: boolean;
    }
  /** At `at`, the replica had this safe-ts, and record `n` shows what held it. If it `isLate`, it lagged more than a healthy one. */
  | {
      readonly type: 'safe-ts';
      readonly store: NodeId;
      readonly region: RegionId;
      readonly at: Micros;
      readonly safeTs: number;
      readonly isLate: boolean;
      readonly hold: HoldKind | 'ordinary' | 'unknown';
      readonly n: number | null;
    }
  /**
   * This entry was the last to change the key, and left it with `value`. `op` is the operation behind the entry, and
   * `startTs` its transaction, if the answer names them. A write of the same value counts, but a deleted range only
   * if the key had a value. If another client resolved the lock, `op` is that client's.
   */
  | {
      readonly type: 'wrote';
      readonly space: 'raw' | 'txn';
      readonly key: Bytes;
      readonly value: Bytes | null;
      readonly region: RegionId;
      readonly index: number;
      readonly op: number | null;
      readonly startTs: number | null;
    }
  /** Nothing has ever written the key. */
  | { readonly type: 'unwritten'; readonly space: 'raw' | 'txn'; readonly key: Bytes }
  /** At `at`, this transaction had a lock on the key, which `op` had asked for. A null `startTs` means no lock. */
  | {
      readonly type: 'holds';
      readonly key: Bytes;
      readonly startTs: number | null;
      readonly op: number | null;
      readonly at: Micros;
    }
  /**
   * The operation failed because of what had come onto the key since its transaction began: another transaction's lock, another
   * transaction's commit, or a `record` of anybody's commit or rollback.
   */
  | {
      readonly type: 'preceded';
      readonly op: number;
      readonly key: Bytes;
      readonly by: 'lock' | 'commit' | 'record';
    }
  /** The operation began at `from`. At `to` it ended or lost its client, or was still open. */
  | { readonly type: 'took'; readonly op: number; readonly from: Micros; readonly to: Micros }
  /** The operation spent this stretch in one wait. For `queue`, `behind` is the operation that was running. */
  | {
      readonly type: 'waited';
      readonly op: number;
      readonly wait: WaitReason;
      readonly from: Micros;
      readonly to: Micros;
      readonly region: RegionId | null;
      readonly key: Bytes | null;
      readonly behind: number | null;
    }
  /** The operation's answer did, or did not, wait for a log entry to reach a majority. */
  | { readonly type: 'replicated'; readonly op: number; readonly isSo: boolean }
  /** Nothing went wrong with the operation: no call of it failed, and no fault or lock held it up. */
  | { readonly type: 'calm'; readonly op: number }
  /** The store has led the Region since `since`, in this term. */
  | {
      readonly type: 'leads';
      readonly region: RegionId;
      readonly store: NodeId;
      readonly term: number;
      readonly since: Micros | null;
    }
  /** The Region had no leader in this stretch. With `isWorking`, it may have had one, which committed nothing. */
  | {
      readonly type: 'leaderless';
      readonly region: RegionId;
      readonly from: Micros;
      readonly to: Micros;
      readonly isWorking: boolean;
    }
  /** The node has had this status since `since`, and has not run since then. */
  | {
      readonly type: 'down';
      readonly node: NodeId;
      readonly status: 'down' | 'paused' | 'destroyed';
      readonly since: Micros;
    }
  /**
   * At `at`, `store` was the first leader whose commit index, by its own decision, reached this entry. If both are null, no
   * replica has committed the entry yet.
   */
  | {
      readonly type: 'committed';
      readonly region: RegionId;
      readonly index: number;
      readonly store: NodeId | null;
      readonly at: Micros | null;
    }
  /** At `at`, the store answered or ignored this peer's request for a vote or pre-vote, and it has had no such request since. */
  | {
      readonly type: 'voted';
      readonly region: RegionId;
      readonly store: NodeId;
      readonly candidate: PeerId;
      readonly term: number;
      readonly isGranted: boolean;
      readonly at: Micros;
    }
  /** The command at this place in the journal is a reason for something that was under way in this stretch. */
  | {
      readonly type: 'caused';
      readonly command: number;
      readonly from: Micros;
      readonly to: Micros;
    }
  /** PD knows this store as the Region's leader, from a heartbeat that it took at `since`. */
  | {
      readonly type: 'pd-routes';
      readonly region: RegionId;
      readonly store: NodeId;
      readonly since: Micros;
    }
  /**
   * PD creates no operator for the Region before the instant of the next change. A change is a command, or one of the records
   * `pd/store-changed`, `pd/store-measured`, `pd/region-learned`, `pd/region-measured`, `pd/schedulers-changed`, `pd/state-loaded`,
   * or a `pd/operator-created` for another Region. The two operators of a merge do not count as changes for each other.
   */
  | { readonly type: 'pd-idle'; readonly region: RegionId }
  /** Within 15 s, PD creates an operator for some Region, unless one of those changes comes first. */
  | { readonly type: 'pd-due'; readonly region: RegionId }
  /** This member runs, and was the last to become PD's leader without stepping down since. Null means that there is none. */
  | { readonly type: 'pd-leads'; readonly member: NodeId | null }
  /** The answer admits that the records give no reason, or are no longer kept. */
  | { readonly type: 'cannot-tell'; readonly isKept: boolean };

export const wasClaim = (state: PastState): WhyClaim => ({ type: 'was', ...state });

export const ledClaim = ({ store, region }: ReplicaRef, at: Micros): WhyClaim => ({
  type: 'led',
  store,
  region,
  at,
});
