// Defines the items in the narrator's activity list. Each event appears once, at its own time, and repeats are merged
// into one item.

import type { Bytes } from '../../base/bytes.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Load } from '../../tikv/client/load.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import type { IssuedCommand } from './acts.ts';
import type { Operation } from './clients.ts';

/** The kinds of events that one sentence describes fully. Events with the same topic share an explanation. */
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

/** The data for an event that one sentence describes fully. */
export type SingleEvent =
  | {
      readonly type: 'command';
      readonly given: IssuedCommand;
      /** The command stopped PD's leader, or the leader of the only Region. */
      readonly hitsLeader: boolean;
      /** The traffic that ran before the command. */
      readonly traffic?: Load;
    }
  /** A transfer started over because of the key `conflict`. */
  | { readonly type: 'operation'; readonly operation: EndedOperation; readonly conflict?: Bytes }
  /** Loom prepared the cluster for the visitor. */
  | {
      readonly type: 'setup';
      readonly converted: readonly Bytes[];
      readonly written: readonly Bytes[];
      readonly started: readonly NodeId[];
    }
  | { readonly type: 'client-died'; readonly client: NodeId; readonly step: CommitStep }
  | { readonly type: 'merge-rolled-back'; readonly region: RegionId }
  | { readonly type: 'pd-leader'; readonly member: NodeId }
  /** `reason` is the engine's own text, as the journal has it. */
  | { readonly type: 'pd-refused'; readonly reason: string }
  | { readonly type: 'store-down'; readonly store: NodeId }
  | { readonly type: 'store-empty'; readonly store: NodeId };

export interface LeaderlessPeriod {
  readonly region: RegionId;
  readonly from: Micros;
  readonly to: Micros;
}

/** The entries and snapshots that a store has received since it came back. */
export interface CatchUp {
  readonly store: NodeId;
  readonly since: Micros;
  readonly entries: number;
  readonly snapshots: number;
}

/** A store that has come back, and the entry of each Region that it has yet to apply. */
export interface ReturningStore extends CatchUp {
  readonly lacks: readonly { readonly region: RegionId; readonly index: number }[];
}

/** Clients' writes that a leader logged from `index` on, and that its successor does not have. */
export interface StrandedWrites {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly term: number;
  readonly index: number;
  readonly keys: readonly Bytes[];
}

export type ActivityFacts =
  /** None of these candidates can get a majority from the stores that it reaches. */
  | {
      readonly type: 'tie';
      readonly region: RegionId;
      readonly term: number;
      readonly stores: readonly NodeId[];
    }
  /** The store refused the candidate its vote or pre-vote, because the candidate's log is behind. */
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
  /** The client has dealt with a lock that a dead client left. */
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
      /** The latest winner. */
      readonly store: NodeId;
      readonly term: number;
      /** The longest time that one of the Regions had no working leader. */
      readonly gap?: LeaderlessPeriod;
      /** The cluster had only this Region, so it needs no name. */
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
  /** The cluster fell behind its traffic, or keeps up again. With `isAll`, every working store is among the `full` ones. */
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
  /** The number of the newest action at that instant. The commands of one action share it. */
  readonly action: number;
  /** The number of events merged into this item. */
  readonly count: number;
};

export type ItemOf<Type> = ActivityItem & { readonly type: Type };

export const newestItem = <Type extends ActivityItem['type']>(
  activity: readonly ActivityItem[],
  type: Type,
  fits: (item: ItemOf<Type>) => boolean = () => true,
): ItemOf<Type> | undefined =>
  activity.findLast(
    (item): item is ItemOf<Type> => item.type === type && fits(item as ItemOf<Type>),
  );

/** The maximum number of items. The oldest is dropped first. */
export const ACTIVITY_KEPT = 100;
