// What the timeline shows: who led when, which writes ended how, which faults were made, when Regions split and merged.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import type { Command } from '../../sim/command.ts';
import type { OperatorReason } from '../../tikv/pd/operator-types.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { NodeStatus } from './cluster.ts';

export interface Timeline {
  /** Per Region. */
  readonly terms: Readonly<Record<RegionId, readonly TermSpan[]>>;
  readonly campaigns: readonly CampaignMark[];
  readonly writes: readonly WriteMark[];
  readonly faults: readonly FaultMark[];
  /** Per store, from its first start on. */
  readonly stores: Readonly<Record<NodeId, readonly StoreMark[]>>;
  readonly splits: readonly SplitMark[];
  readonly merges: readonly MergeMark[];
  readonly moves: readonly MoveMark[];
}

/** A term, from the first moment that anybody was in it. It ends where the next one begins. */
export interface TermSpan {
  readonly term: number;
  readonly from: Micros;
  /** Null before its leader was elected, or where nobody was. */
  readonly leader: NodeId | null;
  readonly leaderFrom: Micros | null;
  /** When the leader died or stepped down; null while it leads. */
  readonly leaderTo: Micros | null;
  /** The last index of the log with which its leader was elected. */
  readonly inherited?: number;
}

export interface CampaignMark {
  readonly at: Micros;
  readonly region: RegionId;
  readonly store: NodeId;
  readonly kind: 'pre-vote' | 'vote';
  readonly term: number;
  /** Null while it is open. */
  readonly won: boolean | null;
}

export interface WriteMark {
  readonly op: number;
  readonly client: NodeId;
  readonly startedAt: Micros;
  readonly endedAt: Micros | null;
  readonly outcome: ClientOutcome['status'] | 'abandoned' | null;
  /** A raw write has none. */
  readonly txn?: 'commit' | 'move';
}

/** A Region was cut in two, on the first store that applied it. */
export interface SplitMark {
  readonly at: Micros;
  /** The right part, which keeps the number, and the left one, which is new. */
  readonly region: RegionId;
  readonly made: RegionId;
  /** The border, as users know it. */
  readonly key: string;
  /** The entry that cuts it. */
  readonly index: number;
  /** The Region before, and its left and right parts. */
  readonly before: Region;
  readonly parts: readonly [left: Region, right: Region];
  readonly byLoad?: true;
}

/** One attempt to merge, from PD's order on. Each time is that of the first store, and null until then. */
export interface MergeMark {
  readonly at: Micros;
  /** The Region that goes away, and the one that takes over, before it does. */
  readonly source: Region;
  readonly target: Region;
  /** Null if no operator was running. */
  readonly reason: OperatorReason | null;
  /** Replicas of the source that have to move to the target's stores first. */
  readonly moves: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly linedUpAt: Micros | null;
  readonly frozenAt: Micros | null;
  /** Of CommitMerge, in the target's log. */
  readonly index: number | null;
  readonly mergedAt: Micros | null;
  /** The last replica of the source is gone. Without `mergedAt`: the merge was rolled back, or never froze its source. */
  readonly endedAt: Micros | null;
}

/** A leader or a replica went to another store while a load ran. */
export interface MoveMark {
  readonly at: Micros;
  /** The Region as it was then. */
  readonly region: Region;
  readonly part: 'leader' | 'replica';
  readonly from: NodeId;
  readonly to: NodeId;
  /** A move that PD made on request is the user's. */
  readonly by: 'pd' | 'user';
  /** How many seconds after the move have been measured. */
  readonly seconds: number;
  /** The requests that it took along in those seconds, out of all that the stores served. */
  readonly requests: number;
  readonly allRequests: number;
  /** How many Regions shared those. */
  readonly regions: number;
}

/** A command that broke, healed or changed something. */
export interface FaultMark {
  readonly at: Micros;
  readonly command: Command;
  /** The mark before it already shows its action. */
  readonly continues?: true;
  /** The command gave its links the latency that was normal for them. */
  readonly restoresLinks?: true;
}

/** A store's state from this instant on. */
export interface StoreMark {
  readonly at: Micros;
  /** A `cut` store cannot talk to one other store, a `partitioned` one to several, and an `isolated` one to any. */
  readonly state: 'running' | 'cut' | 'partitioned' | 'isolated' | Exclude<NodeStatus, 'up'>;
}

/** Why nothing leads back from a command. */
export type Irreversible =
  | { readonly type: 'disk-gone'; readonly node: NodeId }
  | { readonly type: 'message-lost' | 'messages-lost' | 'on-its-way' | 'moved-on' };

/** A command that can be taken back, or says why it cannot (undo.ts). */
export interface UndoStep {
  /** The number of the command's record. */
  readonly n: number;
  readonly at: Micros;
  readonly command: Command;
  /** What leads back, in order; of these the first `done` were given. Empty: nothing does. */
  readonly back: readonly Command[];
  readonly done: number;
  /** Why nothing leads back; null where something does. */
  readonly why: Irreversible | null;
}

/** Marks kept of each list. */
const MARKS_KEPT = 2000;

/** Adds a mark; of too many, the oldest goes. */
export function addMark<T>(marks: T[], mark: T): void {
  marks.push(mark);
  if (marks.length > MARKS_KEPT) marks.shift();
}
