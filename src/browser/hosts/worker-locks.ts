// Web Locks for a thread that has lived through a clearing of the site's data. Chromium then starts a new set of locks, but a
// running thread keeps the old set, which no new tab sees. So each request here goes through a new worker.

import { connect } from '../protocol/rpc.ts';
import type { Locks, Release } from '../storage/locks.ts';
import { loads, type NodeCalls, type NodeThread } from './hosts.ts';

/** `own` serves if no worker can be loaded. */
export function workerLocks(spawn: () => NodeThread, own: Locks): Locks {
  return {
    exclusive: true,
    async hold(name, signal) {
      const thread = spawn();
      if (!(await loads(thread))) return own.hold(name, signal);
      const release: Release = () => thread.terminate();
      const caller = connect<NodeCalls>(thread);
      try {
        // The worker's start may have used up the caller's patience, which is meant for another owner.
        if ((await caller.call.held()).has(name)) signal?.throwIfAborted();
        signal?.addEventListener('abort', () => caller.fail(signal.reason as Error));
        await caller.call.hold(name);
        return release;
      } catch (error) {
        release();
        throw error;
      }
    },
    async held() {
      const thread = spawn();
      if (!(await loads(thread))) return own.held();
      return connect<NodeCalls>(thread)
        .call.held()
        .finally(() => thread.terminate());
    },
  };
}
