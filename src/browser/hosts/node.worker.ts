// The entry point of the worker that runs one node. It serves calls from the conductor, which drives the simulation.
// Untranslated file: the reason a node’s thread ended is only used in bug reports.

import type { Plain } from '../../base/plain.ts';
import type { Boot, RunRequest } from '../../sim/host.ts';
import type { NodeCalls } from './hosts.ts';
import { IdbNode, type NodeAnswer, type DiskLocation } from './idb-node.ts';
import { browserLocks } from '../storage/locks.ts';
import { serve, type RpcHandlers } from '../protocol/rpc.ts';

let node: IdbNode | null = null;

const handlers: RpcHandlers<NodeCalls> = {
  greet: () => undefined,
  hold: async (name) => void (await browserLocks().hold(name)),
  held: () => browserLocks().held(),
  /** Resolves once the node has locked and opened its disk. */
  async start(boot: Boot, place: DiskLocation, saved?: Plain): Promise<void> {
    node = await IdbNode.start(boot, { ...place, locks: browserLocks() }, saved);
  },
  async run(request: RunRequest): Promise<NodeAnswer> {
    return node === null
      ? { ok: false, reason: 'It never started.', storageFull: false }
      : node.run(request);
  },
};

serve<NodeCalls>(self, handlers);
