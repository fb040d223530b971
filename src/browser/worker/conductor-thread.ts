// Starts the thread of the conductor (the simulation driver), and detects when it dies. A crashed worker sends no
// message, so the worker holds a Web Lock while it is alive. The lock is released only when the worker is gone, never
// because it is slow or hidden.

import { browserLocks } from '../storage/locks.ts';
import { sendLanguage } from '../protocol/languages.ts';
import { serveConductor } from './conductor-service.ts';
import { startConductorWorker } from './start-worker.ts';
import { watchDownloads } from '../protocol/worker-downloads.ts';
import { beginWork } from '../protocol/pending-work.ts';
import { awaitStartup } from '../protocol/worker-startup.ts';

export interface ConductorThread {
  readonly port: Worker | MessagePort;
  /** Resolves with the reason once the thread has crashed or `end` was called. */
  readonly ended: Promise<string>;
  /** Terminates the thread immediately, even if it is busy. Nothing more is stored, and pending calls get no response. */
  end(): void;
}

/** The first message that the simulation worker sends. */
export interface ConductorGreeting {
  /** The name of the lock that the worker holds while it is alive. */
  readonly alive: string;
}

/** Starts the conductor in a worker, or in this thread if the browser blocks workers, as in a sandboxed iframe. */
export async function startConductor(): Promise<ConductorThread> {
  const endWork = beginWork('worker');
  try {
    return (await startInWorker().catch(() => null)) ?? startInThisThread();
  } finally {
    endWork();
  }
}

async function startInWorker(): Promise<ConductorThread | null> {
  const worker = startConductorWorker();
  const greeting = new Promise<MessageEvent<ConductorGreeting>>((resolve) => {
    worker.addEventListener('message', resolve, { once: true });
  });
  if (!(await awaitStartup(worker, greeting))) return null;
  const ended = endOf(worker, (await greeting).data.alive);
  const stopSending = sendLanguage(worker);
  const stopWatching = watchDownloads(worker);
  const end = (): void => {
    stopSending();
    stopWatching();
    worker.terminate();
  };
  // Terminate the worker after an uncaught error. Otherwise it would keep running in an inconsistent state.
  void ended.then(end);
  return { port: worker, ended, end };
}

function startInThisThread(): ConductorThread {
  const channel = new MessageChannel();
  serveConductor(channel.port1, {
    loom: __VERSION__,
    build: __BUILD_ID__,
    engine: __ENGINE_ID__,
    spawn: null,
  });
  const end = (): void => channel.port2.close();
  return { port: channel.port2, ended: new Promise(() => undefined), end };
}

function endOf(worker: Worker, lock: string): Promise<string> {
  return new Promise((resolve) => {
    worker.addEventListener('error', ({ message }) => resolve(message));
    const watch = async (): Promise<void> => {
      const locks = browserLocks();
      if (!(await locks.held()).has(lock)) return;
      const release = await locks.hold(lock);
      release();
      // Untranslated: it is only used in bug reports.
      resolve('The cluster’s thread ended without an error message.');
    };
    // If the browser has no Web Locks, a crash can only be detected through an error event.
    watch().catch(() => undefined);
  });
}
