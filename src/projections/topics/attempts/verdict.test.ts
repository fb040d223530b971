// Tests each serializability verdict with the shortest sequence of steps that produces it, and how the Race figure
// describes those steps.

import { expect, test } from 'vitest';
import { byHand, stepLines, tableOf } from '../../../testing/harness/drivers/by-hand.ts';
import { RACE } from '../../pictures/figures/race/race-figure.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { newestOverlap, unitsOf } from './units.ts';

const LOST_UPDATE = '1 read ann, 2 write ann +20, 2 commit, 1 write ann +10, 1 commit';
const WRITE_SKEW = '1 read ann, 2 read bob, 1 write bob 0, 2 write ann 0, 1 commit, 2 commit';
const INSERTS = '1 scan x z, 2 scan x z, 1 insert x1 1, 2 insert x2 2, 1 commit, 2 commit';

test.each([
  ['lost-update', 'pessimistic', LOST_UPDATE],
  [
    'changed-before-write',
    'pessimistic',
    '1 read ann, 2 write ann 5, 2 commit, 1 lock ann, 1 write ann 6, 1 commit',
  ],
  ['dirty-read', 'none', '1 write ann 5, 2 read ann, 1 rollback, 2 commit'],
  ['not-undone', 'none', '1 write ann 5, 2 read bob, 1 rollback, 2 commit'],
  [
    'non-repeatable-read',
    'read-committed',
    '1 read ann, 2 write ann 5, 2 commit, 1 read ann, 1 commit',
  ],
  [
    'read-skew',
    'read-committed',
    '1 read ann, 2 write ann 5, 2 write bob 5, 2 commit, 1 read bob, 1 commit',
  ],
  ['phantom', 'read-committed', '1 scan, 2 insert joe 5, 2 commit, 1 scan, 1 commit'],
  ['write-skew', 'optimistic', WRITE_SKEW],
  ['insert-skew', 'lock-reads', INSERTS],
  [
    'circle',
    'none',
    '1 write ann 1, 2 write bob 2, 1 write bob 1, 2 write ann 2, 1 commit, 2 commit',
  ],
] as const)('%s is named and marked in the mode %s', async (kind, mode, steps) => {
  const { verdict, rows } = tableOf(await byHand(steps, mode));
  expect(verdict).toMatchObject({ type: 'wrong', anomaly: { kind } });
  expect(rows.some(({ isMarked }) => isMarked)).toBe(true);
});

test.each([
  [{ order: ['A', 'B'] }, '1 scan, 2 insert joe 5, 2 commit, 1 scan, 1 commit'],
  [{ type: 'serial' }, '1 insert joe 1, 1 read joe, 1 delete joe, 2 read ann, 1 commit, 2 commit'],
  [{ why: 'many' }, `1 read ann, ${'2 read ann, 2 commit, '.repeat(6)}1 commit`],
  [
    { why: 'unknown' },
    '1 write ann 1 --async, 1 write bob 1, 2 read joe, 2 commit, 1 commit --step, continue, kill c1',
  ],
])('the verdict is %j', async (verdict, steps) => {
  expect(tableOf(await byHand(steps)).verdict).toMatchObject(verdict);
});

test.each([
  ['a lost update', 'pessimistic', LOST_UPDATE, /Lost update.*No serial order/],
  ['write skew', 'optimistic', WRITE_SKEW, /Write skew.*No serial order/],
  ['inserted keys', 'optimistic', INSERTS, /x1.*x2.*Write skew through an inserted key/s],
  [
    'a write that was rolled back',
    'optimistic',
    '1 write ann 5, 2 read ann, 1 rollback, 2 commit',
    /ann\s=\s5/,
  ],
  [
    'a held commit',
    'optimistic',
    '1 write ann 5, 1 write bob 6, 1 commit --step, continue, wait 1s',
    /lock on ann since.*ann is locked/s,
  ],
] as const)('Race shows %s', async (_, mode, steps, words) => {
  const { world, conductor, journal } = await byHand(steps, mode);
  const facts = RACE.facts(
    { world, now: conductor.now, records: journal.since(0) },
    { region: 1, show: [], highlight: [], isUnscripted: true },
  );
  const verdict = RACE.verdict(facts).parts.map(({ text }) => text);
  expect([...RACE.text(facts, false), verdict.join('')].join('\n')).toMatch(words);
});

test.each([
  ['an answer is on its way', ['commit', "wait until {txn('A').committed}"], ['B']],
  ['the user holds the answer', stepLines('1 commit --step, continue, continue'), ['A', 'B']],
])('a committed transaction overlaps a later one only if paused: %s', async (_, lines, names) => {
  const lab = await byHand('1 write ann 5');
  await runAll(lab, [...lines, 'c2: begin as B']);
  const units = unitsOf(lab.world);
  expect(lab.world.transactions.list.find(({ name }) => name === 'A')).toMatchObject({
    committedAt: expect.any(Number),
    endedAt: null,
  });
  expect(newestOverlap(units).map(({ name }) => name)).toEqual(names);
});
