// Tests the anomalies from Martin Kleppmann's Hermitage suite, and every interleaving of the example schedules.

import { describe, expect, test } from 'vitest';
import { MODES, type Mode } from '../sim/mark.ts';
import { planOf, scheduleOf } from '../testing/harness/drivers/schedules.ts';
import { exampleNamed } from './examples.ts';
import { listOrders } from './notation/orders.ts';
import { printStep } from './notation/print-schedule.ts';
import { countOutcomes } from './pictures/grid-words.ts';
import { brokenChecks, endValues, playToEnd } from './runs/outcome.ts';
import { playOrders } from './runs/play-orders.ts';

const pairs = (values: readonly (readonly [string, string | null])[]): string =>
  values.flatMap(([key, value]) => (value === null ? [] : `${key}=${value}`)).join(',');

/** Describes what each step read or whether it waited or failed, followed by the final values and the outcome. */
async function storyOf(steps: string, mode: Mode): Promise<string> {
  const plan = planOf(`x=10 y=20 ${steps}`, mode);
  const { player, outcome } = await playToEnd(plan);
  expect(brokenChecks(player)).toEqual([]);
  const events = plan.schedule.steps.flatMap((step, index) => {
    const { values, hasWaited, hasFailed } = player.results[index]!;
    return [
      ...(hasWaited ? [`${printStep(step)} waits`] : []),
      ...(hasFailed ? [`${printStep(step)} fails`] : []),
      ...(values ? [`T${step.txn} ${pairs(values)}`] : []),
    ];
  });
  return [...events, `end ${pairs(endValues(player))}`, outcome].join('; ');
}

const ANOMALIES: [name: string, steps: string, optimistic: string, pessimistic?: string][] = [
  [
    'G0 is prevented',
    'w1(x=11) w2(x=12) w1(y=21) c1 w2(y=22) c2',
    'c2 fails; end x=11,y=21; failed',
    'w2(x=12) waits; end x=12,y=22; waited',
  ],
  ['G1a is prevented', 'w1(x=99) r2(x) a1 r2(x) c2', 'T2 x=10; T2 x=10; end x=10,y=20; right'],
  [
    'G1b is prevented',
    'w1(x=99) r2(x) w1(x=11) c1 r2(x) c2',
    'T2 x=10; T2 x=10; end x=11,y=20; right',
  ],
  // Neither transaction sees the other's write, so there is no circular information flow. The remaining anomaly is write
  // skew.
  [
    'G1c is prevented',
    'w1(x=11) w2(y=22) r1(y) r2(x) c1 c2',
    'T1 y=20; T2 x=10; end x=11,y=22; wrong',
  ],
  [
    'OTV is prevented',
    'w1(x=11) w1(y=19) w2(x=12) c1 r3(x) w2(y=18) r3(y) c2 r3(y) r3(x) c3',
    'T3 x=11; T3 y=19; c2 fails; T3 y=19; T3 x=11; end x=11,y=19; failed',
    'w2(x=12) waits; T3 x=11; T3 y=19; T3 y=19; T3 x=11; end x=12,y=18; waited',
  ],
  [
    'PMP is prevented for a reader',
    's1(..) i2(z=30) c2 s1(..) c1',
    'T1 x=10,y=20; T1 x=10,y=20; end x=10,y=20,z=30; right',
  ],
  // T2 deletes the keys whose value is 20. Like a SQL statement, it locks the keys to find out which ones match.
  [
    'PMP occurs for a pessimistic writer',
    'w1(x=20) w1(y=30) s2(..) l2(x) c1 l2(y) d2(x if x==20) d2(y if y==20) s2(..) c2',
    'T2 x=10,y=20; T2 x=10; T2 y=20; T2 x=10; c2 fails; end x=20,y=30; failed',
    'T2 x=10,y=20; l2(x) waits; T2 x=20; T2 y=30; T2 y=20; end y=30; wrong',
  ],
  [
    'P4 occurs only if pessimistic',
    'r1(x) r2(x) w1(x=x+1) w2(x=x+2) c1 c2',
    'T1 x=10; T2 x=10; c2 fails; end x=11,y=20; failed',
    'T1 x=10; T2 x=10; w2(x=x+2) waits; end x=12,y=20; wrong',
  ],
  [
    'G-single is prevented for a reader',
    'r1(x) r2(x) r2(y) w2(x=x+2) w2(y=y-2) c2 r1(y) c1',
    'T1 x=10; T2 x=10; T2 y=20; T1 y=20; end x=12,y=18; right',
  ],
  [
    'G-single occurs for a pessimistic writer',
    'r1(x) w2(x=12) w2(y=18) c2 l1(y) d1(y if y==20) c1',
    'T1 x=10; T1 y=20; c1 fails; end x=12,y=18; failed',
    'T1 x=10; T1 y=18; end x=12,y=18; wrong',
  ],
  [
    'G2-item occurs',
    'r1(x) r1(y) r2(x) r2(y) w1(x=x-y) w2(y=y-x) c1 c2',
    'T1 x=10; T1 y=20; T2 x=10; T2 y=20; end x=-10,y=10; wrong',
  ],
  [
    'G2 occurs',
    's1(..) s2(..) i1(v=30 if count==2) i2(z=42 if count==2) c1 c2',
    'T1 x=10,y=20; T2 x=10,y=20; end v=30,x=10,y=20,z=42; wrong',
  ],
];

describe('Hermitage', () => {
  for (const [name, steps, optimistic, pessimistic = optimistic] of ANOMALIES)
    test(name, async () => {
      expect(await storyOf(steps, 'optimistic')).toBe(optimistic);
      expect(await storyOf(steps, 'pessimistic')).toBe(pessimistic);
    });
});

const DEADLOCKS = { failed: 12, waited: 6 };

test.each([
  ['lost-update', [{ wrong: 12 }, { wrong: 18 }, { failed: 18 }, { wrong: 18 }, { waited: 18 }]],
  ['read-skew', [{ wrong: 12 }, { wrong: 3 }, {}, {}, DEADLOCKS]],
  ['write-skew', [{ wrong: 12 }, { wrong: 18 }, { wrong: 18 }, { wrong: 18 }, DEADLOCKS]],
  ['deadlock', [{ wrong: 12 }, DEADLOCKS, { failed: 18 }, DEADLOCKS, DEADLOCKS]],
])('the 20 orders of %s give %j in the five modes', async (id, expected) => {
  const schedule = scheduleOf(exampleNamed(id)!.text);
  const { orders } = listOrders(schedule);
  expect(orders).toHaveLength(20);
  for (const [place, mode] of MODES.entries()) {
    const results = await playOrders({ plan: planOf(schedule, mode), orders });
    const { right: _, ...counts } = countOutcomes(results.map(({ outcome }) => outcome));
    expect(counts, mode).toEqual({ wrong: 0, failed: 0, waited: 0, ...expected[place] });
    expect(results.flatMap(({ broken }) => broken)).toEqual([]);
  }
});
