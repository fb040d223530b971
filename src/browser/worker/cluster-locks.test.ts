// Tests how a slow cluster lock is reported to the page.

import { expect, onTestFinished, test, vi } from 'vitest';
import { reportWaiting, WHOLE_STORAGE } from '../protocol/database-requests.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { Locks } from '../storage/locks.ts';
import { ClusterLocks } from './cluster-locks.ts';

test('a slow cluster lock is reported as a wait for the storage, because it is not a database', async () => {
  vi.useFakeTimers();
  const reported: (string | null)[] = [];
  reportWaiting((name) => reported.push(name));
  onTestFinished(() => {
    reportWaiting(null);
    vi.useRealTimers();
  });
  const late = <T>(answer: T) => new Promise<T>((resolve) => setTimeout(resolve, 11_000, answer));
  const slow = { exclusive: true, hold: () => late(() => undefined), held: () => late(new Set()) };
  const locks = new ClusterLocks(slow as Locks, slow as Locks);

  const answers = Promise.all([
    locks.claim({ id: 'new', starting: true } as ClusterEntry),
    locks.check(),
    locks.held(),
  ]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(reported).toEqual([WHOLE_STORAGE, WHOLE_STORAGE, WHOLE_STORAGE]);

  await vi.advanceTimersByTimeAsync(1000);
  const [claimed] = await answers;
  if (claimed.status === 'granted') claimed.release();
  expect([claimed.status, reported.at(-1)]).toEqual(['granted', null]);
});
