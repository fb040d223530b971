import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/lab-of.ts';
import { operationStatus } from './operation-status.ts';

test.each([
  ['begin', 'timestamp'],
  ['move 30 ann bob', 'timestamp'],
  ['read ann bob', 'timestamp'],
  ['put ann 1', 'region'],
])('without PD, “%s” waits for its %s', async (line, wants) => {
  const lab = await labOf(3);
  await runAll(lab, ["wait until {leader('r1')}", 'kill pd', line]);
  expect(lab.world.clients['c1']?.open.map(operationStatus)).toEqual([
    { kind: 'asking-pd', wants },
  ]);
});
