// Checks what chapter openings and closings say about their transaction schedules, which a step's own conditions cannot
// inspect.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { inOrder, listOrders } from '../../schedules/notation/orders.ts';
import { countOutcomes } from '../../schedules/pictures/grid-words.ts';
import { drawTurns } from '../../schedules/pictures/turn-picture.ts';
import { findCrashPoints, playCrash, victimsOf } from '../../schedules/runs/crashes.ts';
import { endValues, playToEnd } from '../../schedules/runs/outcome.ts';
import { playOrders } from '../../schedules/runs/play-orders.ts';
import type { RunPlan } from '../../schedules/runs/prepared-cluster.ts';
import { editionOf } from '../../scenes/scene-format.ts';
import { planOfStep } from '../../scenes/step-schedule.ts';
import { LIBRARY } from '../library.ts';

function planOf(lesson: string, step: string): RunPlan {
  const scene = must(LIBRARY.revisions(lesson).at(-1), lesson);
  const asked = must(scene.script.find(({ id }) => id === step)?.schedule, step);
  const read = planOfStep(asked, editionOf(scene));
  return must(read.ok ? read.plan : null, 'a plan');
}

async function countsOf(plan: RunPlan) {
  const results = await playOrders({ plan, orders: listOrders(plan.schedule).orders });
  return countOutcomes(results.map(({ outcome }) => outcome));
}

test('no crash leaves a partial transfer, and a client that dies before the primary commits moves nothing', async () => {
  const plan = planOf('transactions-closing', 'every-crash');
  expect(planOf('transactions-closing', 'choose')).toEqual(plan);
  const points = await findCrashPoints({ plan, txn: 1 });
  // Each row kills one node (first the client) at every point of the commit, and lists how much of the transfer remains.
  const rows: string[] = [];
  for (const victim of victimsOf(plan.schedule)) {
    const row: string[] = [];
    for (const point of points)
      row.push((await playCrash(plan, { txn: 1, point, victim })).result.left);
    rows.push(row.join(' '));
  }
  expect(points[2]).toEqual({ type: 'commit', step: 'before-primary-commit' });
  expect(rows[0]).toBe('nothing nothing nothing all all');
  expect(rows.join(' ')).not.toContain('half');
});

test('every order that loses a withdrawal matches the opening’s text, and loses nothing on TiKV', async () => {
  const plan = planOf('isolation-opening', 'order');
  const onTikv = planOf('isolation-closing', 'same-order');
  const wrong: string[] = [];
  // Each digit says which of the two transactions takes the next turn.
  for (const given of ['0011', '0101', '0110', '1001', '1010', '1100']) {
    const { outcome, order } = await drawTurns({ plan, given });
    if (outcome !== 'wrong') continue;
    wrong.push(given);
    const schedule = inOrder(plan.schedule, must(order, 'an order'));
    const simple = await playToEnd({ ...planOf('isolation-opening', 'lost'), schedule });
    // On the simplified design, a withdrawal is lost, so the balance ends too high.
    expect(Number(endValues(simple.player)[0]?.[1])).toBeGreaterThan(50);
    const { player } = await playToEnd({ ...onTikv, schedule });
    for (const { results } of [simple.player, player])
      expect(results.flatMap((result) => result?.values ?? [])).toEqual([
        ['ann', '100'],
        ['ann', '100'],
      ]);
    expect(player.results.findIndex((result) => result?.hasFailed)).toBe(schedule.steps.length - 1);
  }
  expect(wrong).toEqual(['0101', '0110', '1001', '1010']);
  expect((await playToEnd(planOf('isolation-opening', 'lost'))).outcome).toBe('wrong');
});

test('most orders go wrong without transactions, and with them, one of two overlapping transactions fails', async () => {
  const plan = planOf('isolation-closing', 'every-order');
  expect(await countsOf({ ...plan, mode: 'none' })).toMatchObject({ wrong: 12, right: 8 });
  expect(await countsOf(plan)).toEqual({ wrong: 0, failed: 18, waited: 0, right: 2 });
});

test('both doctors go home, unless they lock what they read', async () => {
  const { player, verdict } = await playToEnd(planOf('isolation-closing', 'doctors'));
  expect(verdict).toMatchObject({ anomaly: { kind: 'write-skew' } });
  expect(endValues(player).map(([, value]) => value)).toEqual(['0', '0']);
  expect(await countsOf({ ...player.plan, mode: 'lock-reads' })).toEqual({
    wrong: 0,
    failed: 12,
    waited: 6,
    right: 2,
  });
});
