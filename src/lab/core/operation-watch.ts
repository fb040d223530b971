// Notices when client operations end. A program may wait for thousands of them at once, and is checked after every
// simulation input, so that check must not depend on their number.

import type { Operation } from '../../projections/state/clients.ts';
import type { World } from '../../projections/state/world.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';

/** Returns the numbers of the operations that have not ended. */
export const openOps = (world: World): ReadonlySet<number> =>
  new Set(openOperations(world).map(({ op }) => op));

/** Returns a function that tells whether any of these operations has ended. */
export function watchOperations(world: World, ops: readonly number[]): () => boolean {
  if (ops.length === 0) return () => false;
  let newestEnded: readonly (Operation | undefined)[] | null = null;
  let hasEnded = false;
  return () => {
    const clients = Object.values(world.clients);
    // An operation that ends becomes its client's newest ended one, even if the client has died.
    const isSame = clients.every(({ ended }, i) => ended.at(-1) === newestEnded?.[i]);
    if (isSame && newestEnded !== null) return hasEnded;
    newestEnded = clients.map(({ ended }) => ended.at(-1));
    const open = openOps(world);
    hasEnded = ops.some((op) => !open.has(op));
    return hasEnded;
  };
}
