// Tests the leader's lease as the fold reports it.

import { expect, test } from 'vitest';
import { microsOf } from '../../tikv/config.ts';
import { leaderOf, leaseOf } from '../topics/cluster/selectors.ts';
import { labOf } from '../../testing/harness/drivers/lab-of.ts';

async function clusterWithLease() {
  const { world, conductor } = await labOf(1, { clients: 1 });
  await conductor.advance(10_000_000, () => (leaderOf(world, 1)?.lease ?? null) !== null);
  await conductor.advance(conductor.now + 3_000_000);
  return { world, conductor };
}

test('an idle leader’s lease is renewed before it ends, and is as long as the setting says', async () => {
  const { world, conductor } = await clusterWithLease();
  const leader = leaderOf(world, 1);
  const lease = leader && leaseOf(world, leader, world.at);
  expect(lease?.state).toBe('valid');
  const length = microsOf(world.settings['raftstore.raft-store-max-leader-lease']);
  expect((lease?.until ?? 0) - (lease?.from ?? 0)).toBe(length);
  expect(lease?.from).toBeLessThanOrEqual(conductor.now);
  expect(lease?.until).toBeGreaterThan(conductor.now);
});

test('a lease is shown in virtual time, regardless of clock skew', async () => {
  const { world, conductor } = await clusterWithLease();
  const store = leaderOf(world, 1)?.store ?? '';
  await conductor.give({ type: 'skew', node: store, offset: 5_000_000, ppm: 0 });
  await conductor.advance(conductor.now + 2_000_000);
  const leader = leaderOf(world, 1);
  expect(leader?.store).toBe(store);
  const lease = leader && leaseOf(world, leader, world.at);
  // By the leader's own skewed clock, the lease ends five seconds later.
  expect(leader?.lease?.until).toBe((lease?.until ?? 0) + 5_000_000);
  expect(lease?.until).toBeGreaterThan(conductor.now);
  expect(lease?.until).toBeLessThan(conductor.now + 1_000_000);
});
