// Tests that an assignment's blocks of tasks survive every edit, and that invalid values in a handwritten file get a
// clear error.

import { expect, test } from 'vitest';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { markerOf } from '../testing/fixtures/graded.ts';
import { withoutTask, withTask, withTaskIn, withTaskMoved } from './arrange-tasks.ts';
import { assignmentBody, readAssignmentBody } from './assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import { readData } from '../scenes/file-format.ts';
import { writeAssignmentText } from './assignment-text.ts';
import { assignmentFormat, assignmentData, type Task } from './assignment.ts';
import { blocksOf } from './blocks.ts';

const WEEK = assignmentWith(
  [
    { lesson: 'elect' },
    { challenge: 'no-winner' },
    { rule: 'vote', block: 2 },
    { challenge: 'two-leaders' },
  ],
  { revision: 3, predictions: 'made' },
);
const { library } = markerOf(WEEK);
const LEASE = assignmentWith([{ lesson: 'lease' }]).tasks[0]!;

const outline = (tasks: readonly Task[]): string =>
  blocksOf({ tasks })
    .map((block) => block.tasks.map(({ task }) => task.id).join(' '))
    .join(' | ');

test('an edit moves only its own task', () => {
  const { tasks } = WEEK;
  const vote = tasks[2]!;
  expect(outline(withoutTask(tasks, vote))).toBe('elect no-winner | two-leaders');
  expect(outline(withTask(withoutTask(tasks, vote), vote))).toBe(outline(tasks));
  expect(outline(withTask(tasks, LEASE))).toBe('elect no-winner | vote lease two-leaders');
  expect(outline(withTaskIn(tasks, vote, 3))).toBe('elect no-winner | two-leaders | vote');
  expect(outline(withTaskMoved(tasks, 2, -1))).toBe('elect no-winner vote | two-leaders');
  expect(outline(withTaskMoved(tasks, 2, 1))).toBe('elect no-winner | two-leaders vote');
});

test('an assignment without blocks gets none from an edit', () => {
  const [elect, noWinner] = WEEK.tasks;
  expect(withTaskMoved(withTask(WEEK.tasks.slice(0, 2), LEASE), 0, 1)).toEqual([
    noWinner,
    elect,
    LEASE,
  ]);
});

test('any two edits leave an assignment that can be read again', () => {
  const edits = (tasks: readonly Task[]): (readonly Task[])[] =>
    tasks.flatMap((task, i) => [
      withoutTask(tasks, task),
      withTask(withoutTask(tasks, task), task),
      withTaskMoved(tasks, i, -1),
      withTaskMoved(tasks, i, 1),
      ...[1, 2, 3].map((block) => withTaskIn(tasks, task, block)),
    ]);
  const isReadable = (tasks: readonly Task[]): boolean =>
    readData(assignmentFormat(library), assignmentData({ ...WEEK, tasks })).ok;
  expect(
    edits(WEEK.tasks)
      .flatMap(edits)
      .filter((tasks) => !isReadable(tasks))
      .map(outline),
  ).toEqual([]);
});

test('a file and a link keep the blocks, the revision and the option', () => {
  const whole = { ok: true, assignment: WEEK };
  expect(readText(assignmentFormat(library), writeAssignmentText(WEEK))).toEqual({
    ...whole,
    cuts: [],
  });
  expect(readAssignmentBody(assignmentBody(WEEK), library)).toEqual(whole);
});

test.each([
  ['revision: 0', /revision.*whole number from 1/],
  ['revision: v2', /revision.*whole number from 1/],
  ['predictions: true', /predictions.*must be one of: made, right/],
  ['predictions: all', /predictions.*must be one of: made, right/],
  ['  - { rule: read, block: 2.5 }', /block.*whole number from 1/],
  ['  - { rule: read, block: Morning }', /block.*whole number from 1/],
  ['  - { rule: read, block: 1 }', /Block 1 cannot follow block 2/],
])('“%s” is refused with its line', (line, words) => {
  const text = `format: loom-assignment/1\nid: a\ntitle: A\ntasks:\n  - { rule: vote, block: 2 }\n${line}\n`;
  const read = readText(assignmentFormat(library), text);
  const reason = read.ok ? '' : read.reason;
  expect(reason).toMatch(words);
  expect(reason).toMatch(/line 6/i);
});
