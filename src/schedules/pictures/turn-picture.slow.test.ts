// Tests that choosing steps one at a time gives the same run as a schedule with them in that order.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { Mode } from '../../sim/mark.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { exampleNamed } from '../examples.ts';
import { inOrder } from '../notation/orders.ts';
import { readSchedule } from '../notation/read-schedule.ts';
import { drawRun } from './run-picture.ts';
import { drawTurns } from './turn-picture.ts';

function planOf(id: string, mode: Mode) {
  const read = readSchedule(must(exampleNamed(id), id).text);
  return { schedule: must(read.ok ? read.schedule : null, id), mode, edition: NEWEST_EDITION };
}

test('before the first turn, the table is empty and both programs are ready', async () => {
  const { table, programs } = await drawTurns({ plan: planOf('lost-update', 'none'), given: '' });
  expect(table.rows.filter(({ type }) => type !== 'gap')).toEqual([]);
  expect(programs.map(({ state, steps }) => [state, steps.length])).toEqual([
    ['ready', 2],
    ['ready', 2],
  ]);
});

test('without transactions, a commit takes no turn', async () => {
  const plan = planOf('lost-update', 'none');
  expect(await drawTurns({ plan, given: '0101' })).toMatchObject({
    order: '010011',
    outcome: 'wrong',
  });
});

test('a transaction that waits cannot go, and a deadlock’s victim has no steps left', async () => {
  const plan = planOf('deadlock', 'pessimistic');
  const states = async (given: string) =>
    (await drawTurns({ plan, given })).programs.map(({ state }) => state);
  expect(await states('010')).toEqual(['waiting', 'ready']);
  expect(await states('0101')).toEqual(['ready', 'failed']);
  expect(await states('01010')).toEqual(['done', 'failed']);
});

test.each<[string, Mode]>([
  ['lost-update', 'none'],
  ['write-skew', 'optimistic'],
  ['deadlock', 'pessimistic'],
  ['read-skew', 'lock-reads'],
])('every way to click through %s in %s ends like its order', async (id, mode) => {
  const plan = planOf(id, mode);
  const open = [''];
  for (const given of open) {
    const { programs, order, outcome, values, words } = await drawTurns({ plan, given });
    if (order === null) {
      const ready = programs.flatMap(({ state }, who) => (state === 'ready' ? who : []));
      expect(ready, given).not.toEqual([]);
      expect(words.what, given).not.toBe('');
      open.push(...ready.map((who) => `${given}${who}`));
    } else
      expect(
        await drawRun({ plan: { ...plan, schedule: inOrder(plan.schedule, order) } }),
      ).toMatchObject({ outcome, values, words });
  }
});

test('after a deadlock, the text asks for the remaining steps', async () => {
  const { words } = await drawTurns({ plan: planOf('deadlock', 'pessimistic'), given: '0101' });
  expect(words.then).toBe('T2 had to roll back. Give the remaining steps to finish this order.');
});

test('a wrong order does not give its fix away', async () => {
  const plan = planOf('lost-update', 'pessimistic');
  const { outcome, words } = await drawTurns({ plan, given: '010011' });
  expect(outcome).toBe('wrong');
  expect(words.then).not.toContain('SQL');
  expect((await drawRun({ plan })).words.then).toContain('SQL');
});
