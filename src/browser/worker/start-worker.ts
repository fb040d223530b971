// The only code that starts a worker. The build gives each entry a small file that imports the same chunks as the page
// does (scripts/page-parts.mjs), so the engine is downloaded once.

import { singleFile } from '../protocol/single-file.ts';

export const startConductorWorker = (): Worker =>
  singleFile()?.startWorker('conductor') ??
  new Worker(new URL('./conductor.worker.ts', import.meta.url), { type: 'module' });

export const startNodeWorker = (): Worker =>
  singleFile()?.startWorker('node') ??
  new Worker(new URL('../hosts/node.worker.ts', import.meta.url), { type: 'module' });
