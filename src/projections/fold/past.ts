// Looking back: the world as it was after any record that is kept. Now and then the newest world is kept, which costs next
// to nothing; a past moment is the newest of these keyframes before it, with the records between folded in.

import { countWhile } from '../../base/sorted.ts';
import { assert, must } from '../../base/assert.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { foldRecord } from './fold.ts';
import { keepWorld } from '../state/copy-on-write.ts';
import { newWorld, type World } from '../state/world.ts';

/** Records between two keyframes: a few milliseconds of folding. */
const SPACING = 1500;

/** Journal order without a gap: the first may have a number above 0. */
export type Kept = readonly JournalRecord[];

export class Past {
  /** By the number of records that they stand after, ascending. Never handed out. */
  #keyframes: World[] = [];

  /** Another history begins: with its first record, or with the world after some of them. */
  reset(begin: World | null = null): void {
    this.#keyframes = begin === null ? [] : [keepWorld(begin)];
  }

  /** Another history goes on from `begin`. `records` are those that are still kept, and lead up to it. */
  rewind(begin: World, records: Kept): void {
    const before = records.length === 0 ? 0 : begin.records;
    this.#keyframes = this.#keyframes.filter((keyframe) => keyframe.records < before);
    this.#keyframes.push(keepWorld(begin));
  }

  /** Call after records were folded into the newest world: now and then it is kept. */
  note(world: World): void {
    if (world.records >= (this.#keyframes.at(-1)?.records ?? 0) + SPACING)
      this.#keyframes.push(keepWorld(world));
  }

  /** The earliest moment that can be seen: after how many records, and when. Null: not even the newest. */
  begins(records: Kept): { readonly records: number; readonly at: Micros } | null {
    const first = records[0]?.n ?? this.#keyframes[0]?.records ?? 0;
    if (first === 0) return { records: 0, at: records[0]?.at ?? 0 };
    this.forgetBefore(first);
    const keyframe = this.#keyframes[0];
    return keyframe === undefined ? null : { records: keyframe.records, at: keyframe.at };
  }

  /** A keyframe goes on with the record of its own number. */
  forgetBefore(first: number): void {
    const gone = this.#keyframes.findIndex((keyframe) => keyframe.records >= first);
    if (gone !== 0) this.#keyframes.splice(0, gone < 0 ? this.#keyframes.length : gone);
  }

  /**
   * The world after the first `count` records of the journal, the caller's own. `from`: a world of an earlier answer,
   * which may be folded on instead of a keyframe. Throws where that is before `begins`.
   */
  worldAfter(records: Kept, count: number, from: World | null = null): World {
    const keyframe = this.#keyframes.findLast((each) => each.records <= count);
    const near = keyframe?.records ?? 0;
    const goesOn = from !== null && from.records <= count && from.records >= near;
    const world = goesOn ? from : keyframe === undefined ? newWorld() : keepWorld(keyframe);
    const first = records[0]?.n ?? 0;
    assert(world.records >= first, `record ${world.records} is kept: ${first} is the first`);
    for (let n = world.records; n < count; n++)
      foldRecord(world, must(records[n - first], 'a kept record'));
    return world;
  }
}

/** How many records of the journal lie at or before the instant. */
export const recordsUntil = (records: Kept, at: Micros): number =>
  (records[0]?.n ?? 0) + countWhile(records, (record) => record.at <= at);
