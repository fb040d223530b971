// Provides Web Locks to a thread that was running when the site's data was cleared. Chromium then starts a new set of
// locks, but a running thread keeps the old set, which no new tab sees. So each request here goes through a new worker.

import { connect, type Caller } from '../protocol/rpc.ts';
import { CLAIM_TIMEOUT_MS, type Locks, type Release } from '../storage/locks.ts';
import { startThread, type NodeCalls, type NodeThread } from './hosts.ts';

/** Creates locks that are acquired through a new worker. If no worker starts, `fallback` is used instead. */
export function workerLocks(spawn: () => NodeThread, fallback: Locks): Locks {
  return {
    exclusive: true,
    async hold(name, signal) {
      const thread = await startThread(spawn);
      if (thread === null)
        return fallback.hold(name, extendIfFree(signal, await fallback.held(), name));
      const release: Release = () => thread.terminate();
      const caller = callerOf(thread);
      try {
        const limit = extendIfFree(signal, await caller.call.held(), name);
        limit?.throwIfAborted();
        limit?.addEventListener('abort', () => caller.fail(limit.reason as Error));
        await caller.call.hold(name);
        return release;
      } catch (error) {
        release();
        throw error;
      }
    },
    async held() {
      const thread = await startThread(spawn);
      if (thread === null) return fallback.held();
      return callerOf(thread)
        .call.held()
        .finally(() => thread.terminate());
    },
  };
}

/**
 * Renews an expired timeout if the lock is free. The timeout is meant to limit the wait for another owner, but a slow
 * worker startup can use it up.
 */
const extendIfFree = (
  signal: AbortSignal | undefined,
  held: ReadonlySet<string>,
  name: string,
): AbortSignal | undefined =>
  signal?.aborted === true && !held.has(name) ? AbortSignal.timeout(CLAIM_TIMEOUT_MS) : signal;

function callerOf(thread: NodeThread): Caller<NodeCalls> {
  const caller = connect<NodeCalls>(thread);
  // Untranslated: it is only used in bug reports.
  thread.addEventListener('error', () => caller.fail(new Error('The lock’s worker failed.')));
  return caller;
}
