// Starts the conductor's thread, and notices when it dies. A crashed worker sends no message, so each holds a lock
// while it lives. The lock is released only when the worker is gone, never because it is slow or hidden.

import { browserLocks } from '../storage/locks.ts';
import { tellLanguage } from '../protocol/languages.ts';
import { serveConductor } from './conductor-service.ts';
import { startConductorWorker } from './start-worker.ts';
import { hearDownloads } from '../protocol/worker-downloads.ts';
import { beginWork } from '../protocol/pending-work.ts';

export interface ConductorThread {
  readonly port: Worker | MessagePort;
  /** Resolves with the reason once the thread has crashed or `end` was called. */
  readonly ended: Promise<string>;
  /** Ends the thread at once, however busy it is. Nothing more is stored, and pending calls get no answer. */
  end(): void;
}

/** The first word of a conductor's worker. */
export interface Up {
  /** The name of the lock that it holds. */
  readonly alive: string;
}

/** The conductor's worker; if the browser starts none (a sandboxed frame), the same code in this thread. */
export async function startConductor(): Promise<ConductorThread> {
  const endWork = beginWork('worker');
  try {
    const worker = startConductorWorker();
    const { data } = await new Promise<MessageEvent<Up>>((up, down) => {
      worker.addEventListener('message', up, { once: true });
      worker.addEventListener('error', down, { once: true });
    });
    const ended = endOf(worker, data.alive);
    const stopTelling = tellLanguage(worker);
    const stopHearing = hearDownloads(worker);
    void ended.then(stopTelling).then(stopHearing);
    const end = (): void => {
      stopTelling();
      stopHearing();
      worker.terminate();
    };
    return { port: worker, ended, end };
  } catch {
    const { port1, port2 } = new MessageChannel();
    serveConductor(port1, {
      loom: __VERSION__,
      build: __BUILD_ID__,
      engine: __ENGINE_ID__,
      spawn: null,
    });
    return { port: port2, ended: new Promise(() => undefined), end: () => port2.close() };
  } finally {
    endWork();
  }
}

function endOf(worker: Worker, lock: string): Promise<string> {
  return new Promise((ended) => {
    worker.addEventListener('error', ({ message }) => {
      // What it was doing is left half done.
      worker.terminate();
      ended(message);
    });
    const watch = async (): Promise<void> => {
      const locks = browserLocks();
      if (!(await locks.held()).has(lock)) return;
      const release = await locks.hold(lock);
      release();
      // Untranslated: it is a detail for a bug report.
      ended('The cluster’s thread ended without an error message.');
    };
    // If the browser has no locks, only an error event reveals a crash.
    watch().catch(() => undefined);
  });
}
