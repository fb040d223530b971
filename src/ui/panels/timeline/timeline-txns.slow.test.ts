// Tests the bars that show transactions on the timeline.
// @ci
import { expect, test } from 'vitest';
import { txnFixture } from '../../../testing/fixtures/cluster-fixtures.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';
import { timelineTxns } from './timeline-txns.ts';

test('each transaction is one bar that says how far it is, with its waits for locks', async () => {
  const { records, at } = await txnFixture();
  const world = worldOf({ records });
  const waiter = world.transactions.list.at(-1)!;
  const { txns } = timelineTxns(world, at, waiter.startTs)!;
  expect(txns.map(({ name, bars }) => [name, ...bars.map(({ words }) => words)])).toEqual([
    ['A', 'committed, joe follows'],
    ['B', 'Commit max'],
    ['C', '', 'waits for B'],
  ]);
  expect(txns[2]?.bars).toMatchObject([
    { from: waiter.begunAt, to: waiter.waits?.since, isWait: false },
    { from: waiter.waits?.since, to: null, isWait: true },
  ]);
});
