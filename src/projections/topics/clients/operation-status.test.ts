// Tests what an open client operation is reported to be waiting for.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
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

test.each([
  ['a commit', ['begin', 'put ann 1', 'commit']],
  ['a commit with another operation behind it', ['begin', 'put ann 1', 'commit', 'begin']],
])('%s that has locked its keys waits for PD, and then for a store again', async (_, lines) => {
  const lab = await labOf(3);
  const status = () => lab.world.clients['c1']?.open.map(operationStatus)[0];
  await runAll(lab, ['put bob 1', 'wait until {op(1).ended}', ...lines]);
  await runAll(lab, ["wait until {seen('client/txn-prewriting')}", 'wait 10ms', 'pause pd']);
  expect(status()).toMatchObject({ kind: 'waiting' });
  await runAll(lab, ['wait 500ms']);
  expect(status()).toEqual({ kind: 'asking-pd', wants: 'timestamp' });
  await runAll(lab, ['resume pd', "wait until {seen('client/txn-committing')}", 'wait 1ms']);
  expect(status()).toMatchObject({ kind: 'waiting' });
});
