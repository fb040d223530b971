// Tests which log entries a replica's card shows, and how it labels them.

import { expect, test } from 'vitest';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { listener } from '../../../testing/harness/drivers/listener.ts';
import type { World } from '../../state/world.ts';
import { openRowsOf } from './cards.ts';
import { replicaTableOf } from './rows.ts';
import { MEANINGS } from '../../../lab/dialects/meanings.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';

function labelsIn(world: World, cells: number): string[] | undefined {
  const open = replicaTableOf(world).rows.map(({ startKey }) => startKey);
  const { cards } = openRowsOf(world, world.at, {
    open,
    tiles: 0,
    cells,
    chosen: [],
    inUse: [],
    detail: 'usual',
  });
  return cards.findLast(({ region }) => region === 1)?.log.map(({ label }) => label);
}

test('setup entries share one cell, but the same request from the user keeps its label', async () => {
  const lab = await firstVisit(2, undefined, MEANINGS.early.dialect);
  await runAll(lab, [
    'config set raftstore.raft-log-gc-threshold 1000',
    'put bob 1',
    'wait 300ms',
    'try move 5 ann bob',
    'wait 1s',
  ]);
  await runAll(lab, ['batch-delete ann bob joe', 'wait 300ms']);
  expect(labelsIn(lab.world, 6)).toEqual([
    'setup',
    'bob = 1',
    'setup',
    'lock 2 keys',
    'commit 2 keys',
    'delete 3 keys',
  ]);
});

test('a housekeeping entry is shown only if a cell is free', async () => {
  const { lab } = await listener(2);
  await runAll(lab, ['put bob 1']);
  while (!labelsIn(lab.world, 9)?.includes('compact the log') && lab.world.at < 60e6)
    await lab.pass(20_000);
  expect(labelsIn(lab.world, 9)?.at(-1)).toBe('compact the log');
  expect(labelsIn(lab.world, 1)).toEqual(['bob = 1']);
});
