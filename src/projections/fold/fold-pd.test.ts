// Tests that the fold keeps only PD's durable changes after a power loss.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

const CHANGES = [
  'store label s1 zone=z1',
  'store delete s4',
  'config placement-rules set g voter=2',
  'config set max-replicas 2',
];

test.each([
  { disk: 'stuck', expected: { labels: 0, isDeleted: false, rules: 0, maxReplicas: 3 } },
  { disk: 'ok', expected: { labels: 1, isDeleted: true, rules: 1, maxReplicas: 2 } },
  { disk: 'slow 50ms', expected: { labels: 1, isDeleted: true, rules: 1, maxReplicas: 2 } },
])('after a power loss, PD is shown with what its disk held: $disk', async ({ disk, expected }) => {
  const lab = await labOf(1, { stores: 4, settings: { 'replication.max-replicas': 3 } });
  await lab.pass(3_000_000);
  await runAll(lab, [`disk pd1 ${disk}`, ...CHANGES]);
  if (disk.startsWith('slow')) await runAll(lab, ['pause pd1']);
  await lab.pass(500_000);
  await runAll(lab, ['kill pd1', 'disk pd1 ok', 'restart pd1']);
  await lab.pass(2_000_000);
  const { stores, rules, maxReplicas } = lab.world.pd;
  const isDeleted = stores[4]?.state !== 'Up';
  expect({ labels: stores[1]?.labels.length, isDeleted, rules: rules.length, maxReplicas }).toEqual(
    expected,
  );
});
