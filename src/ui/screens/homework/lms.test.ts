// The status that a learning platform gets, as homework.md describes it.

import { expect, test } from 'vitest';
import { emptySheet, type Sheet } from '../../../grading/sheet.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { Lms } from './lms.ts';

test.each([
  [50, false, 'passed'],
  [51, false, 'incomplete'],
  [51, true, 'failed'],
  [null, false, 'incomplete'],
  [null, true, 'completed'],
])('half the points, with pass %s and Finish %s, are %s', (pass, finishes, status) => {
  const week = assignmentWith([{ challenge: 'two-leaders' }, { challenge: 'no-winner' }]);
  const sheet: Sheet = { ...emptySheet(week, 'Ann'), standings: { 'challenge:no-winner': [1, 1] } };
  const values = new Map<string, string>();
  const agree = (): string => 'true';
  const lms = Lms.open({
    LMSInitialize: agree,
    LMSCommit: agree,
    LMSFinish: agree,
    LMSGetValue: (name) => values.get(name) ?? '',
    LMSSetValue(name, value) {
      values.set(name, value);
      return agree();
    },
  });
  lms?.report({ ...week, pass }, sheet, finishes);
  expect(values.get('cmi.core.lesson_status')).toBe(status);
});
