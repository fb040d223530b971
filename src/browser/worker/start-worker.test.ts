// Tests that a started worker is protected from garbage collection.

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { startConductorWorker, startNodeWorker } from './start-worker.ts';

setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;

async function survivors(workers: WeakRef<Worker>[]) {
  // Wait for the next task, because a `WeakRef` keeps its target alive until the current one ends.
  await new Promise(setImmediate);
  gc();
  return workers.filter((worker) => worker.deref() !== undefined).length;
}

test('a worker that no caller refers to is not collected until it is terminated', async () => {
  let terminated = 0;
  vi.stubGlobal(
    'Worker',
    class {
      terminate() {
        terminated += 1;
      }
    },
  );
  const workers = [startConductorWorker, startNodeWorker].map((start) => new WeakRef(start()));
  expect(await survivors(workers)).toBe(2);
  workers.forEach((worker) => worker.deref()?.terminate());
  expect([await survivors(workers), terminated]).toEqual([0, 2]);
});
