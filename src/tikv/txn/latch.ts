// Latches make commands on the same key run one at a time, in order of arrival. Keys are hashed to slots, and the first
// command in a slot's queue holds it. Every command takes its slots in ascending order, which rules out deadlocks.
// (TiKV: src/storage/txn/latch.rs)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';

export interface SlotLatches {
  readonly size: number;
  /** Each slot has a queue of command ids. The first command in the queue holds the slot. */
  readonly lines: Record<number, number[]>;
}

/** The latches of one command: its slots, and how many of them it holds. */
export interface Latch {
  readonly slots: readonly number[];
  owned: number;
}

export function newLatches(size: number): SlotLatches {
  return { size, lines: {} };
}

/** Returns the key's 32-bit FNV-1a hash. */
export function keyHash(key: Bytes): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) {
    hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  }
  return hash >>> 0;
}

export function newLatch(latches: SlotLatches, keys: readonly Bytes[]): Latch {
  const slots = new Set(keys.map((key) => keyHash(key) % latches.size));
  return { slots: [...slots].toSorted((a, b) => a - b), owned: 0 };
}

/** Takes free slots in order, and queues at the first busy one. Returns true once the command holds all its slots. */
export function acquire(latches: SlotLatches, latch: Latch, id: number): boolean {
  while (latch.owned < latch.slots.length) {
    const queue = queueOf(latches, latch.slots[latch.owned] as number);
    if (!queue.includes(id)) queue.push(id);
    if (queue[0] !== id) return false;
    latch.owned++;
  }
  return true;
}

/** Returns the command that holds the slot that `latch` is waiting for, or null if it is not waiting. */
export function holderAhead(latches: SlotLatches, latch: Latch): number | null {
  const slot = latch.slots[latch.owned];
  return slot === undefined ? null : (queueOf(latches, slot)[0] ?? null);
}

/** Releases all of the command's slots. Returns the commands that are now first in line, without duplicates. */
export function release(latches: SlotLatches, latch: Latch, id: number): number[] {
  const woken = new Set<number>();
  for (const slot of latch.slots.slice(0, latch.owned)) {
    const queue = queueOf(latches, slot);
    assert(queue[0] === id, `command ${id} gives back a latch that it does not hold`);
    queue.shift();
    if (queue[0] !== undefined) woken.add(queue[0]);
  }
  latch.owned = 0;
  return [...woken];
}

function queueOf(latches: SlotLatches, slot: number): number[] {
  return (latches.lines[slot] ??= []);
}
