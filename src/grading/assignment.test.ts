// Tests the limits on an assignment's fields, and the score computed from its points.

import { expect, test } from 'vitest';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { emptySheet, scoreOf, type ScoreSheet } from './score-sheet.ts';

test.each([
  ['pass', 1, 0],
  ['pass', 100, 101],
  ['revision', 1000, 1001],
  ['revision', 2, 1.5],
  ['id', 'week-2', 'Week-2'],
])('an assignment’s %s may be %s, but not %s', (field, valid, invalid) => {
  const read = (value: unknown) => assignmentWith([{ rule: 'vote' }], { [field]: value });
  expect(read(valid)).toMatchObject({ [field]: valid });
  expect(() => read(invalid)).toThrow(field);
});

test.each([
  ['points', 0.5, 0],
  ['points', 1000, 1001],
  ['block', 100, 101],
])('a task’s %s may be %s, but not %s', (field, valid, invalid) => {
  const read = (value: number) => assignmentWith([{ rule: 'vote', [field]: value }]);
  expect(read(valid).tasks).toMatchObject([{ [field]: valid }]);
  expect(() => read(invalid)).toThrow(field);
});

test.each<[string, ScoreSheet['standings'], number]>([
  ['a lesson earns its share, rounded', { 'lesson:who-can-win': [2, 3] }, 17],
  ['half a challenge earns nothing', { 'challenge:two-leaders': [1, 2] }, 0],
  [
    'only full credit makes 100',
    { 'lesson:who-can-win': [99, 100], 'challenge:two-leaders': [2, 2] },
    99,
  ],
])('%s', (_, standings, score) => {
  const week = assignmentWith([{ lesson: 'who-can-win' }, { challenge: 'two-leaders', points: 3 }]);
  expect(scoreOf(week, { ...emptySheet(week, 'Ann'), standings })).toBe(score);
});
