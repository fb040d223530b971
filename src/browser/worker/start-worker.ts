// Starts all of Loom's web workers. The build gives each worker a small entry file that imports the same chunks as the
// page (scripts/page-parts.mjs), so the engine is downloaded only once.

import { singleFile } from '../protocol/single-file.ts';

/** Keeps a reference to every live worker. Otherwise Firefox may silently garbage-collect one that is still starting. */
const liveWorkers = new Set<Worker>();

function keepAlive(worker: Worker): Worker {
  const terminate = worker.terminate.bind(worker);
  liveWorkers.add(worker);
  worker.terminate = (): void => {
    liveWorkers.delete(worker);
    terminate();
  };
  return worker;
}

export const startConductorWorker = (): Worker =>
  keepAlive(
    singleFile()?.startWorker('conductor') ??
      new Worker(new URL('./conductor.worker.ts', import.meta.url), { type: 'module' }),
  );

export const startNodeWorker = (): Worker =>
  keepAlive(
    singleFile()?.startWorker('node') ??
      new Worker(new URL('../hosts/node.worker.ts', import.meta.url), { type: 'module' }),
  );
