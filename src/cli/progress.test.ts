// Tests the CLI's progress line, on a terminal and in redirected output.

import { expect, test } from 'vitest';
import { TerminalProgress } from './progress.ts';

test.each([
  [false, ['at 2000\n', 'at 7000\n', 'done\n']],
  [true, ['\rat 2000\x1b[K', '\rat 2300\x1b[K', '\rat 7000\x1b[K', '\r\x1b[K']],
])('progress begins after two seconds (terminal: %s)', (isTTY, wanted) => {
  const written: unknown[] = [];
  let now = 0;
  const progress = new TerminalProgress(
    { isTTY, write: (text) => written.push(text) > 0 },
    () => now,
  );
  for (now of [100, 1999, 2000, 2100, 2300, 7000]) progress.show(() => `at ${now}`);
  progress.clear('done');
  expect(written).toEqual(wanted);
});
