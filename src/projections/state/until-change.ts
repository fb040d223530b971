// Most records only send or deliver a message, and most frames bring no other kind. What is derived from hundreds of Regions
// is kept until a record changes more than that (`World.changes`).

import type { StableWorld } from './world.ts';

/**
 * The type hides the top-level fields that a message changes. `work` must not read the nested ones either: a link's counts, a
 * client's calls, what waits at a paused node, a replica's `heardAt` and leader. Do not use this inside a fold, and do not mutate the answer.
 */
export function untilChange<T>(work: (world: StableWorld) => T): (world: StableWorld) => T {
  const kept = new WeakMap<StableWorld, { readonly changes: number; readonly answer: T }>();
  return (world) => {
    const known = kept.get(world);
    if (known?.changes === world.changes) return known.answer;
    const answer = work(world);
    kept.set(world, { changes: world.changes, answer });
    return answer;
  };
}
