// Most records only send or deliver a message, and most frames bring no other kind. What is derived from hundreds of Regions
// is kept until a record changes more than that (`World.changes`).

import type { World } from './world.ts';

/**
 * `work` must not read what a message changes: the time, flights, the counts of links and heartbeats, a client's calls, what
 * waits at a paused node, a replica's `heardAt` and leader. Not for use inside a fold. Callers share an answer and never change it.
 */
export function untilChange<T>(work: (world: World) => T): (world: World) => T {
  const kept = new WeakMap<World, { readonly changes: number; readonly answer: T }>();
  return (world) => {
    const known = kept.get(world);
    if (known?.changes === world.changes) return known.answer;
    const answer = work(world);
    kept.set(world, { changes: world.changes, answer });
    return answer;
  };
}

/** The same value for the same world until it changes. For canvases, which keep pixels instead of an answer. */
export const changeMark = untilChange(() => Symbol('change'));
