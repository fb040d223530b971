// Rebuilds the `World` as it was after any retained journal record, by replaying records from the nearest earlier
// keyframe. A keyframe is a cheap copy of the world, saved periodically.

import { countWhile } from '../../base/sorted.ts';
import { assert, must } from '../../base/assert.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { foldRecord } from './fold.ts';
import { regionCount } from '../topics/cluster/selectors.ts';
import { keepWorld } from '../state/copy-on-write.ts';
import { newWorld, type World } from '../state/world.ts';

/** The fewest records between keyframes. Replaying this many takes a few milliseconds. */
const SPACING = 1500;
/** A keyframe ends up with its own copy of every replica, so a large cluster's keyframes are farther apart. */
const SPACING_PER_REGION = 30;

/** Consecutive journal records. The oldest may have been dropped, so the first is not always record 0. */
export type RetainedRecords = readonly JournalRecord[];

export class WorldHistory {
  /** Saved copies of the world, oldest first. Callers only ever get copies of these. */
  #keyframes: World[] = [];
  #spacing = SPACING;

  /** Starts a new history, either from its first record or from the world `begin`. */
  reset(begin: World | null = null): void {
    this.#keyframes = begin === null ? [] : [keepWorld(begin)];
  }

  /** Branches the history at `begin`. `records` are the retained records that lead up to it. */
  rewind(begin: World, records: RetainedRecords): void {
    const before = records.length === 0 ? 0 : begin.records;
    this.#keyframes = this.#keyframes.filter((keyframe) => keyframe.records < before);
    this.#keyframes.push(keepWorld(begin));
  }

  /** Saves a keyframe if one is due. Call this after applying records to the newest world. */
  note(world: World): void {
    const last = this.#keyframes.at(-1);
    if (world.records < (last === undefined ? SPACING : last.records + this.#spacing)) return;
    this.#keyframes.push(keepWorld(world));
    this.#spacing = Math.max(SPACING, SPACING_PER_REGION * regionCount(world));
  }

  /** The earliest moment that can be shown, as a record count and a time, or null if there is none. */
  begins(records: RetainedRecords): { readonly records: number; readonly at: Micros } | null {
    const first = records[0]?.n ?? this.#keyframes[0]?.records ?? 0;
    if (first === 0) return { records: 0, at: records[0]?.at ?? 0 };
    this.forgetBefore(first);
    const keyframe = this.#keyframes[0];
    return keyframe === undefined ? null : { records: keyframe.records, at: keyframe.at };
  }

  /** Drops the keyframes from before record `first`, since the records needed to replay from them are gone. */
  forgetBefore(first: number): void {
    const firstKept = this.#keyframes.findIndex((keyframe) => keyframe.records >= first);
    if (firstKept !== 0)
      this.#keyframes.splice(0, firstKept < 0 ? this.#keyframes.length : firstKept);
  }

  /**
   * Returns the world after the first `count` records. The caller may modify it. `from` is an earlier result to advance
   * instead of a keyframe, if possible. Throws if `count` is earlier than `begins` reports.
   */
  worldAfter(records: RetainedRecords, count: number, from: World | null = null): World {
    const keyframe = this.#keyframes.findLast((each) => each.records <= count);
    const start = keyframe?.records ?? 0;
    const canReuse = from !== null && from.records <= count && from.records >= start;
    const world = canReuse ? from : keyframe === undefined ? newWorld() : keepWorld(keyframe);
    const first = records[0]?.n ?? 0;
    assert(world.records >= first, `record ${world.records} is kept: ${first} is the first`);
    for (let n = world.records; n < count; n++)
      foldRecord(world, must(records[n - first], 'a kept record'));
    return world;
  }
}

/** The number of journal records at or before `at`. */
export const recordsUntil = (records: RetainedRecords, at: Micros): number =>
  (records[0]?.n ?? 0) + countWhile(records, (record) => record.at <= at);
