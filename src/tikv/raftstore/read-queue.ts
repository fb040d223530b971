// Queues reads while they wait for a read index, and then for the state machine to reach it. The leader's heartbeats
// carry the latest read's id until a majority has answered, so a lost heartbeat needs no special retry. (TiKV:
// raftstore/src/store/read_queue.rs)

import type { Bytes } from '../../base/bytes.ts';
import { mapped, newList, NONE, pushed } from '../../base/lists.ts';
import type { ReadState } from '../raft/message.ts';
import type { Micros } from '../ids.ts';
import { readApplied } from './read-rules.ts';

/** The length in bytes of the id at the start of a read's context. */
const ID_SIZE = 12;

export const roundOf = (context: Bytes): Bytes => context.slice(0, ID_SIZE);
/**
 * Returns the part of a read's context after the id. For a follower's read, this can be a request to check the leader's
 * in-memory locks, or the leader's answer. For other reads it is empty.
 */
export const lockCheckIn = (context: Bytes): Bytes => context.slice(ID_SIZE);

export interface PendingRead {
  /** A unique id for the read, optionally followed by a lock check. Ids are not reused, even after a restart. */
  readonly context: Bytes;
  /** Identifies the waiting request. It is 0 if the leader is only renewing its lease. */
  readonly tag: number;
  /** The time at which the read began, on the store's own clock. */
  readonly at: Micros;
  readonly path: 'read-index' | 'replica';
  /** The term in which the read began. */
  readonly term: number;
  /** The Region's version, as the caller knows it. */
  readonly version: number;
  /** The confirmed read index, or null while the read is waiting for one. */
  readonly readIndex: number | null;
}

export type ConfirmedRead = PendingRead & { readonly readIndex: number };

export class ReadIndexQueue {
  #reads: readonly PendingRead[];

  constructor(reads: readonly PendingRead[] = []) {
    this.#reads = newList(reads);
  }

  get size(): number {
    return this.#reads.length;
  }

  push(read: PendingRead): void {
    this.#reads = pushed(this.#reads, read);
  }

  /** The start time of the newest read, or null if the queue is empty. */
  get latestAt(): Micros | null {
    return this.#reads.at(-1)?.at ?? null;
  }

  /**
   * Stores the read indexes that a majority has confirmed, ignoring those of abandoned reads. Returns the start time of
   * the newest confirmed read, or null if there is none.
   */
  confirm(states: readonly ReadState[]): Micros | null {
    let latest: Micros | null = null;
    for (const { index, requestCtx } of states)
      this.#reads = mapped(this.#reads, (read) => {
        if (read.readIndex !== null || roundOf(read.context) !== roundOf(requestCtx)) return read;
        const { tag, at, path, term, version } = read;
        latest = Math.max(latest ?? 0, at);
        return { context: requestCtx, tag, at, path, term, version, readIndex: index };
      });
    return latest;
  }

  /** Returns the contexts of the replica reads that the leader has not answered, so that they can be sent again. */
  unanswered(): Bytes[] {
    return this.#reads
      .filter(({ readIndex, path }) => readIndex === null && path === 'replica')
      .map(({ context }) => context);
  }

  /** Removes and returns all reads. */
  clear(): readonly PendingRead[] {
    const all = this.#reads;
    this.#reads = NONE;
    return all;
  }

  /** Removes and returns the reads whose read index has been applied. */
  takeServable(applied: number): readonly ConfirmedRead[] {
    return this.#takeConfirmed((readIndex) => readApplied.holds({ applied, readIndex }));
  }

  /** Removes and returns the reads whose read index is at least `index`. */
  takeFrom(index: number): readonly ConfirmedRead[] {
    return this.#takeConfirmed((readIndex) => readIndex >= index);
  }

  #takeConfirmed(isDue: (readIndex: number) => boolean): readonly ConfirmedRead[] {
    return this.#take(
      ({ readIndex }) => readIndex !== null && isDue(readIndex),
    ) as readonly ConfirmedRead[];
  }

  #take(matches: (read: PendingRead) => boolean): readonly PendingRead[] {
    let taken: readonly PendingRead[] = NONE;
    for (const read of this.clear())
      if (matches(read)) taken = pushed(taken, read);
      else this.push(read);
    return taken;
  }

  /** Removes and returns the reads that this peer began as the leader and that no majority has confirmed. */
  takeUnconfirmed(): readonly PendingRead[] {
    return this.#take(({ readIndex, path }) => readIndex === null && path !== 'replica');
  }

  save(): PendingRead[] {
    return [...this.#reads];
  }
}
