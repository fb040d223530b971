// Tests a student's score sheet: keeping the best work, packing it to a size limit, and changing the student's name.

import { expect, test } from 'vitest';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { QUIZ, quizWork } from '../testing/fixtures/quiz.ts';
import { renaming } from './rename.ts';
import {
  fittedSheet,
  packSheet,
  scoreOf,
  unpackSheet,
  withWork,
  type ScoreSheet,
} from './score-sheet.ts';
import type { TaskWork } from './work.ts';

const first: TaskWork = { kind: 'rule', text: 'first', tries: 1 };
const second: TaskWork = { kind: 'rule', text: 'second', tries: 2 };
const sheet: ScoreSheet = {
  work: { assignment: 'week', by: 'Ann', tasks: { task: first } },
  standings: { task: [2, 3] },
};

test.each([
  ['worse work does not replace', 1, first, 2],
  ['equally good work replaces', 2, second, 2],
  ['better work replaces', 3, second, 3],
])('%s what a sheet has', (_, reached, kept, counted) => {
  const { work, standings } = withWork(sheet, 'task', second, [reached, 3]);
  expect(work.tasks).toEqual({ task: kept });
  expect(standings).toEqual({ task: [counted, 3] });
});

const sheetOf = (by: string, tasks: ScoreSheet['work']['tasks'], reached = 1): ScoreSheet => ({
  work: { assignment: 'week-1', by, tasks },
  standings: Object.fromEntries(Object.keys(tasks).map((key) => [key, [reached, 4] as const])),
});

test('a changed assignment counts predictions again, and an earlier score stands until it is beaten', () => {
  const tasks = [{ lesson: QUIZ, answers: 'shown' }];
  const weeks = ['right', 'made'].map((predictions) => assignmentWith(tasks, { predictions }));
  const stored = { ...sheetOf('Ann', quizWork('ba')), earlierScore: 40 };
  expect(fittedSheet(weeks[0]!, stored)).toEqual(stored);
  expect(weeks.map((week) => scoreOf(week, fittedSheet(week, stored)))).toEqual([40, 50]);
});

test('packing drops the longest work when space runs out, and unpacking restores it from the local copy', () => {
  const tasks = { 'rule:fit': second, 'rule:vote': first };
  const whole: ScoreSheet = { ...sheetOf('Ann', tasks), predictions: 'made', earlierScore: 40 };
  const { length } = packSheet(whole, Infinity);
  expect(unpackSheet(packSheet(whole, length), null)).toEqual(whole);

  const packed = packSheet(whole, length - 1);
  expect(unpackSheet(packed, whole)).toEqual(whole);
  for (const local of [null, sheetOf('Ann', tasks, 0)])
    expect(unpackSheet(packed, local)?.work.tasks).toEqual({ 'rule:vote': first });
});

test('renaming moves only work that does not depend on the seed and that the new name lacks', () => {
  const fixed = { challenge: 'read-old', seed: 'fixed' };
  const week = assignmentWith([{ rule: 'vote' }, { challenge: 'two-leaders' }, fixed]);
  const staying = { 'rule:vote': first, 'challenge:two-leaders': first, 'rule:removed': first };
  const moving = { 'challenge:read-old': first };
  const from = sheetOf('Zoë Li', { ...staying, ...moving });

  expect(renaming(week, from, sheetOf('Bo', { 'rule:vote': second }))).toEqual({
    renamed: sheetOf('Bo', { 'rule:vote': second, ...moving }),
    left: sheetOf('Zoë Li', staying),
    taken: [week.tasks[0]],
    seeded: [week.tasks[1]],
  });
  const respelled = renaming(week, from, sheetOf('LI, zoe', {}));
  expect(respelled).toMatchObject({ renamed: sheetOf('LI, zoe', from.work.tasks), left: null });
});
