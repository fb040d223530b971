// One raw write at a time per key, first come, first served. A batch or a range holds every key from its first to its
// last. A latch is memory only: it orders the commands of one leader, and Raft orders leaders.
// (TiKV: src/storage/txn/latch.rs; there keys share slots by their hash)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';

/** Engine keys from `first` to `last`, both included. */
export interface Span {
  readonly first: Bytes;
  readonly last: Bytes;
}

export interface Latch extends Span {
  readonly command: number;
  isHeld: boolean;
}

const overlap = (a: Span, b: Span): boolean => a.first <= b.last && b.first <= a.last;

export class Latches {
  /** In the order of arrival. A command waits only for earlier ones, so two never wait for each other. */
  readonly #line: Latch[];

  constructor(line: readonly Latch[] = []) {
    this.#line = line.map((latch) => ({ ...latch }));
  }

  /** Gets in line for the keys. True if the command has them at once. */
  acquire(span: Span, command: number): boolean {
    const isHeld = !this.#line.some((other) => overlap(other, span));
    this.#line.push({ first: span.first, last: span.last, command, isHeld });
    return isHeld;
  }

  /** Releases a command's keys, and returns the commands that now hold theirs. */
  release(command: number): number[] {
    const line = this.#line;
    const place = line.findIndex((latch) => latch.command === command);
    assert(place >= 0, `command ${command} releases a latch that it does not hold`);
    line.splice(place, 1);
    const woken = line.filter(
      (latch) => !latch.isHeld && line.find((other) => overlap(other, latch)) === latch,
    );
    for (const latch of woken) latch.isHeld = true;
    return woken.map((latch) => latch.command);
  }

  save(): Latch[] {
    return this.#line.map((latch) => ({ ...latch }));
  }
}
