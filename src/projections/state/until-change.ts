// Memoizes values derived from the world until a record does more than send or deliver a message (`World.changes`). Most
// frames contain only such records, so this avoids recomputing over hundreds of Regions.

import type { StableWorld } from './world.ts';

/**
 * The type hides the top-level fields that a message changes. `work` must not read the nested ones either: a link's
 * counts, a client's calls, a paused node's waiting messages, a replica's `heardAt` and leader. Do not use this inside a
 * fold, and do not mutate the result.
 */
export function untilChange<T>(work: (world: StableWorld) => T): (world: StableWorld) => T {
  const cache = new WeakMap<StableWorld, { readonly changes: number; readonly answer: T }>();
  return (world) => {
    const known = cache.get(world);
    if (known?.changes === world.changes) return known.answer;
    const answer = work(world);
    cache.set(world, { changes: world.changes, answer });
    return answer;
  };
}
