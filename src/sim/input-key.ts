// Defines the total order of simulation inputs: (at, kind, node, n). It never depends on the order in which threads
// respond. (determinism.md#total-order)

import { nodeRank, type Micros, type NodeId } from '../tikv/ids.ts';

/** At the same instant, commands come first, then disk completions, timers and messages. */
export const KIND = { command: 0, disk: 1, timer: 2, message: 3 } as const;
export type KindRank = (typeof KIND)[keyof typeof KIND];

/** The sort key of an input, compared element by element. `node` is the node's rank. */
export type InputKey = readonly [at: Micros, kind: number, node: number, n: number];

/** Negative if `a` comes before `b`, zero if they are equal, and positive otherwise. */
export function compareKeys(a: InputKey, b: InputKey): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2] || a[3] - b[3];
}

/** Checks whether `a` comes before `b`, with a fast path for the common case that their times differ. */
export const isBefore = (a: InputKey, b: InputKey): boolean =>
  a[0] === b[0] ? compareKeys(a, b) < 0 : a[0] < b[0];

export const inputKeyOf = (at: Micros, kind: KindRank, node: NodeId, n: number): InputKey => [
  at,
  kind,
  nodeRank(node),
  n,
];

/** Returns a key that sorts before every input at this time. */
export const startOf = (at: Micros): InputKey => [at, -1, 0, 0];

/** Returns the smallest key that is greater than `key`. */
export const justAfter = (key: InputKey): InputKey => [key[0], key[1], key[2], key[3] + 1];
