// The only code that starts a worker. The build gives each entry a small file that imports the same chunks as the page
// does (scripts/page-parts.mjs), so the engine is downloaded once.

import { singleFile } from '../protocol/single-file.ts';

/**
 * Every worker that has not been terminated. Firefox garbage collects a starting worker if only its own listeners refer
 * to it, and no event reports that.
 */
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
