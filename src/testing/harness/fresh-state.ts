// Resets shared state between tests. Most test files run in one process, so that the engine is imported only once. The
// page's stores, clock and language are reset after each test, and mocks and databases after each file. vite.config.ts
// lists the files that need their own process.

import { IDBFactory } from 'fake-indexeddb';
import { afterAll, afterEach, vi } from 'vitest';
import { forgetInputs } from '../../cli/overwrite.ts';
import { measureWith } from '../../language/text-width.ts';
import { ENGLISH, setLanguage } from '../../language/translate.ts';
import { resetStores } from './fresh-stores.ts';
import { replaceClock, wallClock } from '../../ui/clock/wall-clock.ts';
import { limitAdvice } from '../../projections/topics/wording/advice.ts';

globalThis.indexedDB = new IDBFactory();

const realClock = wallClock;

afterEach(() => {
  replaceClock(realClock);
  resetStores();
  setLanguage(ENGLISH);
  measureWith(null);
  limitAdvice(null);
  // Inputs are remembered by inode, and the file system gives a deleted file's inode to the next test's files.
  forgetInputs();
});

// Restore mocks only after the whole file, because a file may set them up once for all its tests.
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});
