// Tests the teaching plans on the command line. This includes checking their seeds, which the page skips for built-in
// plans.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import { MEETINGS } from '../lessons/plans.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { assignmentIn, checkTasks } from './course.ts';
import { sceneNamed } from './scenes.ts';
import { everyNth } from '../testing/harness/whole-matrix.ts';

test.each(everyNth(4, MEETINGS))(
  '$id is ready for a class',
  // Allow a long time, because each “keep up” challenge is played under heavy traffic with 20 seeds.
  { timeout: 900_000 },
  async ({ id }) => {
    const lines: string[] = [];
    await checkTasks(assignmentIn(id), [], (line) => lines.push(line));
    expect(lines.length).toBeGreaterThanOrEqual(assignmentIn(id).tasks.length);
  },
);

test('a file takes precedence over a plan of the same name, but a folder does not', () => {
  const before = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'loom-plans-'));
  process.chdir(folder);
  onTestFinished(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
  writeFileSync('raft-90', writeAssignmentText(assignmentWith([{ rule: 'vote' }])));
  mkdirSync('tikv-90');
  expect(assignmentIn('raft-90').tasks).toHaveLength(1);
  expect(assignmentIn('tikv-90').id).toBe('tikv-90');
});

test.each([assignmentIn, sceneNamed])('an unknown name gets the list of plans', (read) => {
  expect(() => read('six-weeks')).toThrow('raft-90, tikv-90, transactions-90, six-weeks-1');
});
