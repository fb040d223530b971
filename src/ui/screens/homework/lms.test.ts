// Tests the status reported to a learning platform, as described in homework.md.

import { expect, test } from 'vitest';
import { emptySheet, withWork, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { Lms } from './lms.ts';

function platformWith(values: Map<string, string>): Lms {
  const succeed = (): string => 'true';
  return Lms.open({
    LMSInitialize: succeed,
    LMSCommit: succeed,
    LMSFinish: succeed,
    LMSGetValue: (name) => values.get(name) ?? '',
    LMSSetValue(name, value) {
      values.set(name, value);
      return succeed();
    },
  })!;
}

test.each([
  [50, false, 'passed'],
  [51, false, 'incomplete'],
  [51, true, 'failed'],
  [null, false, 'incomplete'],
  [null, true, 'completed'],
])('half the points, with pass %s and Finish %s, are %s', (pass, finishes, status) => {
  const week = assignmentWith([{ challenge: 'two-leaders' }, { challenge: 'no-winner' }]);
  const sheet: ScoreSheet = {
    ...emptySheet(week, 'Ann'),
    standings: { 'challenge:no-winner': [1, 1] },
  };
  const values = new Map<string, string>();
  platformWith(values).report({ ...week, pass }, sheet, finishes);
  expect(values.get('cmi.core.lesson_status')).toBe(status);
});

test('a replaced package counts predictions again, and another revision never lowers the score', () => {
  const values = new Map<string, string>();
  const week = assignmentWith([{ lesson: 'elect' }]);
  const work = { kind: 'lesson', answers: { leads: 'two' } } as const;
  platformWith(values).report(
    week,
    withWork(emptySheet(week, 'Ann'), 'lesson:elect', work, [0, 2]),
  );
  const scoreAfterOpening = (changes: object): string | undefined => {
    const assignment = { ...week, ...changes };
    const lms = platformWith(values);
    const sheet = lms.resume(assignment, null)!;
    expect(sheet.work.tasks).toEqual({ 'lesson:elect': work });
    expect(sheet.work.revision).toBe(assignment.revision);
    lms.report(assignment, sheet);
    return values.get('cmi.core.score.raw');
  };
  const made = { predictions: 'made' };
  const revised = { revision: 2, tasks: assignmentWith([{ rule: 'vote' }]).tasks };
  expect([made, {}, made, revised, revised].map(scoreAfterOpening)).toEqual([
    '50',
    '0',
    '50',
    '50',
    '50',
  ]);
});

test.each([
  ['solving everything', 'incomplete', 2],
  ['reviewing a finished assignment', 'completed', 1],
])('%s is completed without Finish', (_, status, reached) => {
  const week = assignmentWith([{ challenge: 'no-winner' }]);
  const sheet: ScoreSheet = {
    ...emptySheet(week, 'Ann'),
    standings: { 'challenge:no-winner': [reached, 2] },
  };
  const values = new Map([['cmi.core.lesson_status', status]]);
  platformWith(values).report(week, sheet);
  expect(values.get('cmi.core.lesson_status')).toBe('completed');
});
