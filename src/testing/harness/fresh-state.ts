// Resets whatever tests share. Most test files run in one process, so that they import the engine only once.
//
// The page's stores, its clock and the language are reset after each test, and mocks and databases for each file.
// Vite's configuration lists the files that need a process of their own.

import { IDBFactory } from 'fake-indexeddb';
import { afterAll, afterEach, vi } from 'vitest';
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
});

// A file may set these up once for all its tests.
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});
