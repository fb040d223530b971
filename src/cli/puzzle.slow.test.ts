// Tests `loom puzzle`, and `loom check` on puzzle files.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { puzzleFragment } from '../puzzles/read-puzzle.ts';
import { CUSTOM_PUZZLE, puzzleWith } from '../testing/fixtures/custom-puzzle.ts';
import { outputOf } from '../testing/harness/drivers/command-output.ts';
import { checkAny } from './course.ts';
import { puzzleCommand } from './puzzle.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-puzzle-'));

afterAll(() => rmSync(folder, { recursive: true }));

const loom = (...args: string[]) => outputOf(puzzleCommand, args);

test('it lists the puzzles, and shows one without its solution or its control characters', async () => {
  expect((await loom()).out).toMatch(/^lost-deposit +The lost deposit\n/);
  const { out } = await loom(
    `https://example.org/${puzzleFragment(puzzleWith({ story: 'A\x1b[2J' }))}`,
  );
  expect(out).toMatch(
    /T2 +r2\(likes\) w2\(likes=likes\+1\) c2\n.*No order is wrong. Nobody fails./s,
  );
  expect(out).not.toContain('\x1b');
});

test.each<[string[], number, string]>([
  [['last-seat', '--order', '12'], 0, 'You broke it.'],
  [['last-seat', '--order', '111'], 1, 'That order does not break it.'],
  [
    ['last-seat', '--mode', 'optimistic'],
    1,
    'The order 1,1,2,1,2,2 beats this fix. A transaction fails.',
  ],
  [['last-seat', '--mode', 'lock-reads'], 2, 'allows only read-committed, optimistic, pessimistic'],
  [['last-seat', '--fix', 'l1(seat7)'], 2, 'T1 must have exactly the puzzle’s steps'],
  [['quiet-audit', '--mode', 'pessimistic', '--fix', 'r2(ann) l2(bob)'], 1, 'beats this fix'],
  [['lost-deposit', '--solve'], 0, 'It can be fixed. The mode is “Optimistic”.'],
  [['last-set'], 2, 'Did you mean `last-seat`?'],
])('%j exits with %i', async (args, exit, words) => {
  const { code, out, message } = await loom(...args);
  expect([code, out + message]).toEqual([exit, expect.stringContaining(words)]);
});

test.each<[object, number, string]>([
  [{}, 0, 'ok    It can be fixed. T1 locks likes'],
  [{ avoid: ['wait', 'failure'] }, 1, 'WRONG No combination'],
  [{ mode: 'fast' }, 2, 'mode: must be one of: none'],
])('loom check on a puzzle with %j exits with %i', async (fields, exit, words) => {
  const file = join(folder, 'puzzle.json');
  writeFileSync(file, JSON.stringify({ ...CUSTOM_PUZZLE, ...fields }));
  const { code, out, message } = await outputOf(checkAny, [file]);
  expect([code, out + message]).toEqual([exit, expect.stringContaining(words)]);
});
