// The entry point of the worker that runs one node. It serves calls from the conductor, which drives the simulation.
// Untranslated file: the reason a node’s thread ended is only used in bug reports.

import type { NodeCalls } from './hosts.ts';
import { IdbNode } from './idb-node.ts';
import { browserLocks } from '../storage/locks.ts';
import { serve } from '../protocol/rpc.ts';

let node: IdbNode | null = null;

serve<NodeCalls>(self, {
  greet: () => undefined,
  hold: async (name) => {
    await browserLocks().hold(name);
  },
  held: () => browserLocks().held(),
  /** Resolves once the node has locked and opened its disk. */
  async start(boot, place, saved) {
    node = await IdbNode.start(boot, { ...place, locks: browserLocks() }, saved);
  },
  async run(request) {
    return node === null
      ? { ok: false, reason: 'It never started.', storageFull: false }
      : node.run(request);
  },
});
