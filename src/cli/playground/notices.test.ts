import { expect, onTestFinished, test, vi } from 'vitest';
import { Notices, NOTICES_MAX } from './notices.ts';

test('a notice is printed once while a client retries, and a flood is cut off with a word', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const said: string[] = [];
  const notices = new Notices((text) => said.push(text));
  for (const pause of [0, 20_000, 20_000, 20_000, 60_000]) {
    vi.advanceTimersByTime(pause);
    notices.add('refused');
  }
  expect(said).toEqual(['refused', 'refused']);
  for (let i = 0; i < 2 * NOTICES_MAX; i++) notices.add(`refused ${i}`);
  expect(said.slice(NOTICES_MAX + 1)).toEqual([expect.stringContaining('prints no more')]);
});
