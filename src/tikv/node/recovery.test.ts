// Tests a store's role in unsafe recovery, including plans that PD would never make. Test ids name upstream behaviors.
import { expect, test } from 'vitest';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';
import type { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { RecoveryPlan } from '../raftstore/recovery.ts';

let step = 0;

/** Sends a recovery plan to the store, as PD does in a heartbeat response, and then runs for three seconds. */
async function sendPlan(world: TestCluster, store: string, failed: number[], plan: RecoveryPlan) {
  const answer = { type: 'store-heartbeat', recovery: { ...plan, failed, step: ++step } } as const;
  const message = { type: 'pd-response', id: 0, answer } as const;
  await world.inject(store, { type: 'message', now: world.now, from: 'pd1', message });
  await world.run(3000);
}

const nodesThatEmitted = (world: TestCluster, type: string) =>
  world.emitted.filter(({ event }) => event.type === type).map(({ node }) => node);

const FIVE_REPLICAS = { stores: 5, settings: { 'replication.max-replicas': 5 } };

test('store:U1 a forced leader rejects requests and commits membership changes, and serves again after recovery', async () => {
  const world = await ledCluster({ settings: { 'client.max-backoff': 1000 } }, ['a']);
  await world.kill('s2', 's3');
  await world.run(3000);
  await sendPlan(world, 's1', [2, 3], { force: [1] });
  for (const request of [put('b'), { type: 'get', key: 'a' } as const])
    expect(await world.do(request)).toMatchObject({
      why: { last: { error: 'RecoveryInProgress' } },
    });
  await sendPlan(world, 's1', [2, 3], { demote: [1] });
  expect(await world.do(put('b'))).toMatchObject({ status: 'ok' });
  expect(await world.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: 'a' } });
});

test('store:U2 store:U3 only the peer with the newest log can be forced to lead, and a healthy Region is left alone', async () => {
  const world = await ledCluster(FIVE_REPLICAS);
  await sendPlan(world, 's2', [5], { force: [1] });
  expect([world.leader(), nodesThatEmitted(world, 'raftstore/leader-forced')]).toEqual(['s1', []]);
  await world.kill('s2');
  await world.do(put('a'));
  await world.kill('s3', 's4', 's5');
  await world.run(3000);
  await world.restart('s2');
  await world.run(2000);
  await sendPlan(world, 's2', [3, 4, 5], { force: [1] });
  expect(
    world.emitted.at(
      world.emitted.findLastIndex(({ event }) => event.type === 'raftstore/force-ended'),
    ),
  ).toMatchObject({ node: 's2', event: { why: 'refused' } });
  await sendPlan(world, 's1', [3, 4, 5], { force: [1] });
  await sendPlan(world, 's2', [3, 4, 5], { force: [1] });
  expect([world.leader(), nodesThatEmitted(world, 'raftstore/leader-forced')]).toEqual([
    's1',
    ['s1'],
  ]);
  // PD never sends another plan.
  await world.run(30_000);
  expect(world.leader()).toBeNull();
});
