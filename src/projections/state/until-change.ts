// Memoizes values derived from the world. A value stays cached until a record does more than send or deliver a message
// (`World.changes`). Most frames have no such record, so this avoids recomputing over hundreds of Regions.

import type { StableWorld } from './world.ts';

/**
 * Caches `compute` until the world changes. `StableWorld` hides the top-level fields that messages change, but
 * `compute` must also avoid the nested ones: a link's counts, a client's calls, a paused node's waiting messages, and a
 * replica's `heardAt` and leader. Do not call this while applying a record, and do not mutate the result.
 */
export function untilChange<T>(compute: (world: StableWorld) => T): (world: StableWorld) => T {
  const cache = new WeakMap<StableWorld, { readonly changes: number; readonly answer: T }>();
  return (world) => {
    const cached = cache.get(world);
    if (cached?.changes === world.changes) return cached.answer;
    const answer = compute(world);
    cache.set(world, { changes: world.changes, answer });
    return answer;
  };
}
