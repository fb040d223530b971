// Tests the `traffic` and `cpu` functions in conditions.

import { expect, test } from 'vitest';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

test('conditions measure a leader that cannot keep up', async () => {
  const lab = await labOf(1, TRAFFIC_CLUSTER);
  expect(lab.evaluate("[traffic(60), cpu('s1')]")).toMatchObject({
    value: [
      { wanted: 0, done: 0, median: null },
      { busy: 0, queue: 0, waited: null },
    ],
  });
  await runAll(lab, ['wait 3s', 'load traffic 100/s', 'wait until {traffic(4).wanted == 100}']);
  for (const condition of [
    'traffic().wanted == 80',
    'traffic(2).done > 48 && traffic(2).done < 52',
    'traffic(2).median > 500 && traffic(2).p99 >= traffic(2).median && traffic(2).p99 < 800',
    'cpu(leader(), 2).busy == 1 && cpu(leader(), 2).queue > 20',
    'round(cpu(leader(), 2).waited / cpu(leader(), 2).queue) == 20',
    'stores().filter(s => round(cpu(s.id, 2).copying * 10) == 5).length == 2',
    'traffic(2).skipped > 0 && traffic(2).skipped < traffic(2).wanted',
    "seen('cpu/served', e => e.node == leader())",
    // A script may reuse these function names for its own variables.
    '[1].every(traffic => [2].every(cpu => [3].every(round => traffic + cpu == round)))',
  ])
    expect(lab.evaluate(condition), condition).toMatchObject({ value: true });
});

test.each([
  ['traffic(0)', 'from 1 to 60, as in traffic(10)'],
  ['traffic(5000)', 'from 1 to 60'],
  ["traffic('5s')", 'whole number'],
  ["cpu('s2', 1.5)", "as in cpu('s2', 10)"],
  ["cpu('c1')", 'There is no store c1'],
])('%s is refused', async (text, reason) => {
  expect((await labOf()).evaluate(text)).toMatchObject({ reason: expect.stringContaining(reason) });
});
