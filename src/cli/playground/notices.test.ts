// Tests that the playground deduplicates and limits the notices that it prints.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Notices, NOTICES_MAX } from './notices.ts';

test('a notice is printed once while a client retries, and too many notices end with a final warning', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const printed: string[] = [];
  const notices = new Notices((text) => printed.push(text));
  for (const pause of [0, 20_000, 20_000, 20_000, 60_000]) {
    vi.advanceTimersByTime(pause);
    notices.add('refused');
  }
  expect(printed).toEqual(['refused', 'refused']);
  for (let i = 0; i < 2 * NOTICES_MAX; i++) notices.add(`refused ${i}`);
  expect(printed.slice(NOTICES_MAX + 1)).toEqual([expect.stringContaining('prints no more')]);
});
