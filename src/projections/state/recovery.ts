// Tracks unsafe recovery: PD's progress, and the recent writes that a recovery could lose.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, RegionId, StoreId } from '../../tikv/ids.ts';
import type { RecoveryStage, StorePlan } from '../../tikv/pd/recovery-plan.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';

/** Identifies a log entry by its Region, index and term. */
export interface EntryPlace {
  /** The Region as it was when the entry was applied. */
  readonly region: Region;
  readonly index: number;
  readonly term: number;
}

/** An entry as the first replica applied it. */
export interface AppliedEntry extends EntryPlace {
  readonly at: Micros;
  /** The entry's content, or `empty` if it was rejected on apply. */
  readonly content: EntryContent;
  /** The raw keys that the entry changed, with their previous values. */
  readonly before: readonly (readonly [Bytes, Bytes | null])[];
  /** The raw keys whose tombstones the entry overwrote or removed. In `before`, a tombstone looks like no row at all. */
  readonly tombstones: readonly Bytes[];
}

export interface StageMark {
  readonly at: Micros;
  readonly stage: RecoveryStage;
  readonly plans: readonly StorePlan[];
  /** Why the recovery failed. */
  readonly error: string | null;
}

export interface RecoveryRun {
  readonly failed: readonly StoreId[];
  /** The stages reached so far, oldest first. */
  readonly stages: readonly StageMark[];
  /** PD restarted or lost its leader before the recovery finished, and has forgotten it. */
  readonly isForgotten: boolean;
  /** The entries that the recovery has lost so far. Only entries that are still tracked are included. */
  readonly lost: readonly AppliedEntry[];
}

/** The entries that were lost by making one surviving replica a force leader, or by creating one empty Region. */
export interface RecoveryLoss {
  readonly at: Micros;
  /** The key range that was reverted. An entry's changes to keys outside this range are preserved. */
  readonly keys: Region;
  readonly entries: readonly AppliedEntry[];
}

export interface RecoveryState {
  /** The newest recovery. */
  readonly run: RecoveryRun | null;
  /** The most recent losses across all recoveries, oldest first. */
  readonly losses: readonly RecoveryLoss[];
  /** The most recently applied entries across all Regions, oldest first. */
  readonly applied: readonly AppliedEntry[];
  /** Raw keys that a recovery removed from a merged Region, kept until their old Region also gets a force leader. */
  readonly unplaced: readonly (readonly [Bytes, Bytes])[];
  /** The unapplied raw writes in the logs of outdated replicas. A salvage adds them to the data. */
  readonly salvageable: Readonly<Record<string, readonly EntryContent[]>>;
  /** For each Region, the newest entry that is no longer in `applied`. */
  readonly dropped: Readonly<Record<RegionId, EntryPlace>>;
}

/** `applied` holds at most this many entries, and drops the older half when it is full. */
export const APPLIED_KEPT = 2048;

export const LOSSES_KEPT = 64;

export const newRecoveryState = (): RecoveryState => ({
  run: null,
  losses: [],
  applied: [],
  unplaced: [],
  salvageable: {},
  dropped: {},
});

export const isRecovering = ({ run }: RecoveryState): boolean =>
  run !== null &&
  !run.isForgotten &&
  !['Finished', 'Failed'].includes(run.stages.at(-1)?.stage ?? '');

/** Whether the latest recovery has lost an entry that changed data. */
export const hasLostEntries = ({ run }: RecoveryState): boolean =>
  run?.lost.some(({ content }) => content.type !== 'empty' && content.type !== 'admin') === true;

/** A surviving replica's log, or null for keys that have no replica left. */
export type SurvivingLog = {
  readonly region: Region;
  readonly applied: number;
  /** The terms of its entries after `applied`. */
  readonly tail: readonly number[];
} | null;

/** Checks whether a surviving replica is missing an entry's changes to its keys. */
export function lacks(survivor: SurvivingLog, { region, index, term }: EntryPlace): boolean {
  if (survivor === null) return true;
  if (region.id === survivor.region.id)
    return index > survivor.applied && survivor.tail[index - survivor.applied - 1] !== term;
  // The survivor lacks another Region's entry only if the entry came after a split or merge that the survivor missed.
  return region.epoch.version > survivor.region.epoch.version;
}

/** Whether the entry's Region overlaps `range`, and the log lacks the entry. */
export function lacksWithin(range: Region, log: SurvivingLog, entry: EntryPlace): boolean {
  return regionsOverlap(entry.region, range) && lacks(log, entry);
}

/** Returns the raw keys that an entry writes, with their new values. A null value is a delete. */
export function writesIn(content: EntryContent): AppliedEntry['before'] {
  if (content.type === 'batch') return content.writes;
  if (content.type === 'delete') return [[content.key, null]];
  return content.type === 'put' ? [[content.key, content.value]] : [];
}
