// The entry point of the worker that runs the conductor (the simulation driver). Nodes get their own workers if the
// browser supports nested workers.

import { serveConductor } from './conductor-service.ts';
import type { ConductorGreeting } from './conductor-thread.ts';
import { startNodeWorker } from './start-worker.ts';
import { browserLocks } from '../storage/locks.ts';
import { receiveLanguage } from '../protocol/languages.ts';
import { reportDownloads } from '../protocol/worker-downloads.ts';

async function start(): Promise<void> {
  // The page uses this lock to detect that the thread is alive.
  // Untranslated: it names a lock.
  const greeting: ConductorGreeting = {
    alive: `loom conductor ${crypto.getRandomValues(new Uint32Array(2)).join(' ')}`,
  };
  await browserLocks()
    .hold(greeting.alive)
    .catch(() => undefined);
  self.postMessage(greeting);
  reportDownloads(self);

  serveConductor(self, {
    loom: __VERSION__,
    build: __BUILD_ID__,
    engine: __ENGINE_ID__,
    spawn: typeof Worker === 'function' ? startNodeWorker : null,
    languageArriving: receiveLanguage(self),
  });
}

// Do not use a top-level `await`. One anywhere in the page stops the bundler from merging small files.
start().catch(reportError);
