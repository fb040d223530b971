// Reads that wait for a read index, and then for the state machine to reach it, in the order in which they were asked.
// A leader's heartbeats carry the context of the latest read until a quorum has answered, so a lost round is asked
// again by the next heartbeat. (TiKV: raftstore/src/store/read_queue.rs)

import type { Bytes } from '../../base/bytes.ts';
import { mapped, newList, NONE, pushed } from '../../base/lists.ts';
import type { ReadState } from '../raft/message.ts';
import type { Micros } from '../ids.ts';
import { decide } from '../rules/decide.ts';
import { readApplied } from './read-rules.ts';

/** Bytes of a round's id. */
const ID_SIZE = 12;

export const roundOf = (context: Bytes): Bytes => context.slice(0, ID_SIZE);
/** What a follower's read asks its leader to check, or the leader's answer; empty for all other reads. */
export const lockCheckIn = (context: Bytes): Bytes => context.slice(ID_SIZE);

export interface PendingRead {
  /** The round's id, which is never used again, not even after a restart. A lock check may follow it. */
  readonly context: Bytes;
  /** 0: nobody waits for it; a leader asks to renew its lease. */
  readonly tag: number;
  /** When it was asked, on the node's own clock. */
  readonly at: Micros;
  readonly path: 'read-index' | 'replica';
  /** In which it was asked. */
  readonly term: number;
  /** The Region's version, as the caller knows it. */
  readonly version: number;
  /** Null: the round is under way. */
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

  /** When the newest was asked; null: none waits. */
  get latestAt(): Micros | null {
    return this.#reads.at(-1)?.at ?? null;
  }

  /** A quorum has confirmed these rounds. Unknown ones belong to reads that were given up. Returns when the latest of the
   * confirmed ones was asked; null: none was. */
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

  /** Contexts of reads at a replica that nobody has answered yet: each of them may have been lost. */
  unanswered(): Bytes[] {
    return this.#reads
      .filter(({ readIndex, path }) => readIndex === null && path === 'replica')
      .map(({ context }) => context);
  }

  /** Takes all out: the peer goes. */
  clear(): readonly PendingRead[] {
    const all = this.#reads;
    this.#reads = NONE;
    return all;
  }

  /** Takes out the reads that may be answered now. */
  takeServable(applied: number): readonly ConfirmedRead[] {
    return this.#takeConfirmed(
      (readIndex) => decide(readApplied, { applied, readIndex }, NONE).holds,
    );
  }

  /** Takes out the reads whose index is this one, or beyond it. */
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

  /** Takes out a leader's reads without a confirmed index: it has lost its leadership, and nobody will confirm them. */
  takeUnconfirmed(): readonly PendingRead[] {
    return this.#take(({ readIndex, path }) => readIndex === null && path !== 'replica');
  }

  save(): PendingRead[] {
    return [...this.#reads];
  }
}
