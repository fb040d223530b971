// Latches allow one raw write at a time per key, in arrival order. A batch or a range latches the whole span from its
// first key to its last, including keys that it does not write. Latches exist only in memory, because they only have to
// order one leader's commands. (TiKV: src/storage/txn/latch.rs)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';

/** The encoded keys from `first` to `last`, inclusive. */
export interface Span {
  readonly first: Bytes;
  readonly last: Bytes;
}

export interface RawLatch extends Span {
  readonly command: number;
  isHeld: boolean;
}

const overlap = (a: Span, b: Span): boolean => a.first <= b.last && b.first <= a.last;

export class Latches {
  /** The latches in order of arrival. A command waits only for earlier ones, so there can be no deadlock. */
  readonly #queue: RawLatch[];

  constructor(queue: readonly RawLatch[] = []) {
    this.#queue = queue.map((latch) => ({ ...latch }));
  }

  /** Queues a command for the latches on its keys. Returns true if it acquires them immediately. */
  acquire(span: Span, command: number): boolean {
    const isHeld = !this.#queue.some((other) => overlap(other, span));
    this.#queue.push({ first: span.first, last: span.last, command, isHeld });
    return isHeld;
  }

  /** Releases a command's latches, and returns the waiting commands that acquire theirs as a result. */
  release(command: number): number[] {
    const queue = this.#queue;
    const index = queue.findIndex((latch) => latch.command === command);
    assert(index >= 0, `command ${command} releases a latch that it does not hold`);
    queue.splice(index, 1);
    const woken = queue.filter(
      (latch) => !latch.isHeld && queue.find((other) => overlap(other, latch)) === latch,
    );
    for (const latch of woken) latch.isHeld = true;
    return woken.map((latch) => latch.command);
  }

  save(): RawLatch[] {
    return this.#queue.map((latch) => ({ ...latch }));
  }
}
