// Defines the items in the activity list, from which the on-screen narration is written. Each event appears once, at its
// own time, and repeats are merged into one item.

import type { Bytes } from '../../base/bytes.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Load, RequestsLoad } from '../../tikv/client/load.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import type { IssuedCommand } from './acts.ts';
import type { Operation } from './clients.ts';

/** The kinds of events that take only one sentence to describe. Events with the same topic share an explanation. */
export type ActivityTopic =
  | 'kill'
  | 'kill-client'
  | 'pause'
  | 'restart'
  | 'join'
  | 'retire'
  | 'command'
  | 'setup'
  | 'convert'
  | 'write'
  | 'commit'
  | 'conflict'
  | 'gc'
  | 'unknown'
  | 'answer'
  | 'refusal'
  | 'merge-rolled-back'
  | 'pd-leader'
  | 'store-down'
  | 'store-empty';

/** An operation without its number and times, so that repeats compare as equal. */
export type EndedOperation = Pick<
  Operation,
  'client' | 'request' | 'unseen' | 'isUnlocked' | 'isLockLost' | 'fallback' | 'setback'
> & { readonly outcome: ClientOutcome };

/** The data for an event that takes only one sentence to describe. */
export type SingleEvent =
  | {
      readonly type: 'command';
      readonly given: IssuedCommand;
      /** Whether the command stopped PD's leader, or the leader of the only Region. */
      readonly hitsLeader: boolean;
      /** The workloads that were running before the command. */
      readonly traffic?: Load;
      readonly requests?: RequestsLoad;
    }
  /** A finished operation. If a bank transfer had to start over, `conflict` is the key that caused it. */
  | {
      readonly type: 'operation';
      readonly operation: EndedOperation;
      readonly conflict?: Bytes;
      /** The name of the transaction, if the operation is one of its reads. */
      readonly reader?: string;
    }
  /** Loom prepared the cluster for the user, by converting keys, writing keys or starting nodes. */
  | {
      readonly type: 'setup';
      readonly converted: readonly Bytes[];
      readonly written: readonly Bytes[];
      readonly started: readonly NodeId[];
    }
  | { readonly type: 'client-died'; readonly client: NodeId; readonly step: CommitStep }
  | { readonly type: 'merge-rolled-back'; readonly region: RegionId }
  | { readonly type: 'pd-leader'; readonly member: NodeId }
  /** PD rejected a command, or a leader's split. `reason` is the engine's original text from the journal. */
  | { readonly type: 'pd-refused'; readonly reason: string }
  | { readonly type: 'store-down'; readonly store: NodeId }
  | { readonly type: 'store-empty'; readonly store: NodeId };

export interface LeaderlessPeriod {
  readonly region: RegionId;
  readonly from: Micros;
  readonly to: Micros;
}

/** The end of a replica's log, which differs from the leader's, so that catching up replaces it. */
export interface ReplacedEntries {
  readonly from: number;
  readonly to: number;
  /** Whether the replica did not know any of them to be committed, as is the case unless a rule is off. */
  readonly isUncommitted: boolean;
}

/** What a replica needed in order to catch up. `record` is the journal record that shows it. */
export type CatchUpNeed = Readonly<
  { store: NodeId; region: RegionId; at: Micros; record: number; replaced?: ReplacedEntries } &
    /** The leader's log still had the first entry that the replica lacked. */
    (
      | { type: 'entries'; from: number }
      /** The leader's log began at `firstIndex`, which left a gap after the replica's last entry. */
      | { type: 'compacted'; lastIndex: number; firstIndex: number }
      /** The replica had no log. */
      | { type: 'new' }
      /** The leader sent a snapshot for a reason that the two logs do not show. */
      | { type: 'snapshot' }
    )
>;

/** Returns why the replica's newest snapshot was needed, if that is still known. */
export const snapshotNeedOf = (
  needs: readonly CatchUpNeed[],
  store: NodeId,
  region: RegionId,
): CatchUpNeed | undefined => needs.find((each) => each.store === store && each.region === region);

/** The entries and snapshots that a store has received since it came back. */
export interface CatchUp {
  readonly store: NodeId;
  readonly since: Micros;
  readonly entries: number;
  readonly snapshots: number;
  /** The reason for its first snapshot, or else for its first entries. */
  readonly need?: CatchUpNeed;
}

/** A store that is back after a fault and, for each Region, the entry that it must apply to catch up. */
export interface ReturningStore extends CatchUp {
  readonly lacks: readonly { readonly region: RegionId; readonly index: number }[];
}

/** Client writes that a leader appended starting at `index`, but that the next leader does not have. */
export interface StrandedWrites {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly term: number;
  readonly index: number;
  readonly keys: readonly Bytes[];
}

/** A tied election: none of these candidates can get a majority from the stores that it can reach. */
interface Tie {
  readonly at: Micros;
  readonly region: RegionId;
  readonly term: number;
  readonly stores: readonly NodeId[];
}

export type ActivityFacts =
  /** The latest tie. `others` has the latest of each other Region whose ties were merged into this item. */
  | ({
      readonly type: 'tie';
      readonly others: readonly Tie[];
      readonly isOnlyRegion: boolean;
    } & Omit<Tie, 'at'>)
  /** The store rejected the vote or pre-vote request because the candidate's log is behind. */
  | {
      readonly type: 'vote-refused';
      readonly store: NodeId;
      readonly candidate: NodeId;
      readonly pre: boolean;
    }
  | {
      readonly type: 'prewrite-rejected';
      readonly store: NodeId;
      readonly client: NodeId;
      readonly keys: readonly Bytes[];
    }
  | ({ readonly type: 'discarded' } & StrandedWrites)
  | ({ readonly type: 'caught-up' } & CatchUp)
  | {
      readonly type: 'locked';
      readonly client: NodeId;
      readonly txn: string;
      readonly startTs: number;
      readonly keys: readonly Bytes[];
    }
  /** A client has resolved a lock that a dead client left behind. */
  | {
      readonly type: 'lock-settled';
      readonly client: NodeId;
      readonly key: Bytes;
      readonly status: 'committed' | 'rolled-back' | 'pushed';
    }
  | { readonly type: 'single'; readonly topic: ActivityTopic; readonly single: SingleEvent }
  | {
      readonly type: 'elections';
      readonly regions: readonly RegionId[];
      readonly stores: readonly NodeId[];
      /** The winner of the latest election. */
      readonly store: NodeId;
      readonly term: number;
      /** The longest period in which any of these Regions had no working leader. */
      readonly gap?: LeaderlessPeriod;
      /** True if the cluster had only this Region, so that the text need not name it. */
      readonly isOnlyRegion: boolean;
    }
  | {
      readonly type: 'splits';
      /** The number of Regions in the cluster before the first split and after the latest. */
      readonly before: number;
      readonly after: number;
      /** The latest Region to split, and its new boundaries. */
      readonly region: RegionId;
      readonly keys: readonly string[];
      /** None of the splits was ordered by PD or caused by reads. */
      readonly bySize: boolean;
      /** All of the splits were caused by reads. */
      readonly byLoad?: true;
    }
  | {
      readonly type: 'merges';
      /** The latest merge's source Region, which disappeared, and its target, which took over. */
      readonly source: RegionId;
      readonly target: RegionId;
      /** The number of Regions in the cluster afterward. */
      readonly after: number;
    }
  | {
      readonly type: 'replica-moves' | 'leader-moves';
      /** The plan of the latest move. */
      readonly plan: OperatorPlan;
      /** The number of replicas per store, if balancing has evened them out. */
      readonly each: number | null;
    }
  /**
   * The cluster fell behind its traffic, or caught up again. `full` lists the saturated stores, and `isAll` means that
   * every working store is among them.
   */
  | {
      readonly type: 'traffic';
      readonly isBehind: boolean;
      readonly full: readonly NodeId[];
      readonly isAll: boolean;
    }
  | { readonly type: 'load'; readonly client: NodeId; readonly failed: number };

export type ActivityItem = ActivityFacts & {
  /** The time of the latest event in this item. */
  readonly at: Micros;
  /** The number of that event's journal record. */
  readonly record: number;
  /** The number of the latest user action at that time. One action can issue several commands. */
  readonly action: number;
  /** The number of events merged into this item. */
  readonly count: number;
  /** Whether hidden work caused it. The story and the headline leave it out, and “Why?” may still cite it. */
  readonly isHidden?: boolean;
};

export type ItemOf<Type> = ActivityItem & { readonly type: Type };

export const newestItem = <Type extends ActivityItem['type']>(
  activity: readonly ActivityItem[],
  type: Type,
  matches: (item: ItemOf<Type>) => boolean = () => true,
): ItemOf<Type> | undefined =>
  activity.findLast(
    (item): item is ItemOf<Type> => item.type === type && matches(item as ItemOf<Type>),
  );

/** Returns an item's ties, which are the latest of each Region, oldest first. */
export const tiesOf = ({ others, at, region, term, stores }: ItemOf<'tie'>): Tie[] => [
  ...others,
  { at, region, term, stores },
];

/** Returns the newest tie that matches as an item of its own, even if it was merged with others. */
export function newestTie(
  activity: readonly ActivityItem[],
  matches: (tie: Tie) => boolean,
): ItemOf<'tie'> | undefined {
  const item = newestItem(activity, 'tie', (each) => tiesOf(each).some(matches));
  return item && { ...item, ...tiesOf(item).findLast(matches), others: [], count: 1 };
}

/** The maximum number of items. The oldest is dropped first. */
export const ACTIVITY_KEPT = 100;
