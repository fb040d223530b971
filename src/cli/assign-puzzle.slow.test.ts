// Tests a custom puzzle on the command line, from `loom assign` to `loom grade`.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { BREAKING_ORDER, LOCKING_FIX, CUSTOM_PUZZLE } from '../testing/fixtures/custom-puzzle.ts';
import { handInFile } from '../testing/fixtures/workshop-class.ts';
import { assignmentIn, gradeAnything, printLink } from './course.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-assign-puzzle-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function saveFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Writes an assignment with the modified custom puzzle and a built-in one, and returns its path. */
function weekWith(changes: object): string {
  saveFile('likes.json', JSON.stringify({ ...CUSTOM_PUZZLE, ...changes }));
  const tasks = '[{ puzzle: likes.json }, { puzzle: last-seat }]';
  return saveFile(
    'week.yaml',
    `{ format: loom-assignment/1, id: w, title: Week, tasks: ${tasks} }`,
  );
}

async function printedBy(command: Promise<void>): Promise<string> {
  const write = vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
  await command;
  return write.mock.calls.map(([text]) => String(text)).join('');
}

test('only a puzzle that can be broken and fixed gets a link', async () => {
  const assign = (changes: object): Promise<string> => printedBy(printLink([weekWith(changes)]));
  expect(await assign({})).toMatch(/^#a=1\./);
  await expect(assign({ mode: 'lock-reads' })).rejects.toThrow(/likes: None of its 20 orders/);
  await expect(assign({ avoid: ['failure', 'wait'] })).rejects.toThrow(/likes: No combination/);
});

test('a custom puzzle and a built-in one are graded by running their answers', async () => {
  const week = weekWith({});
  const work = { kind: 'puzzle', order: BREAKING_ORDER, fix: LOCKING_FIX } as const;
  const handIn = handInFile(assignmentIn(week), 'Ann Lee', {
    'puzzle:likes': work,
    'puzzle:last-seat': { ...work, fix: { ...LOCKING_FIX, locked: [] } },
  });
  const printed = await printedBy(gradeAnything([week, saveFile('ann.json', handIn)]));
  expect(printed).toMatch(/Ann Lee,Solved,2 of 2,.*puzzle:likes/);
  expect(printed).toMatch(/Ann Lee,Not solved,1 of 2,.*The fix does not work.*puzzle:last-seat/);
});
