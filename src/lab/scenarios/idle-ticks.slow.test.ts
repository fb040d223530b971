// Tests that skipping idle Raft ticks, an optimization for very short tick intervals, does not change behavior.

import { expect, test, vi } from 'vitest';
import { equalPlain } from '../../base/plain.ts';
import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { StoreNode } from '../../tikv/node/store-node.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

const SEEDS = sampled(2, 8);

function denseCluster(seed: number, fixed: SettingChanges = {}): Promise<ClusterLab> {
  const rng = newRng(seed, 'settings');
  const settings = {
    'raftstore.raft-base-tick-interval': pick(rng, [1, 1, 2, 5]),
    'raftstore.raft-heartbeat-ticks': between(rng, 10, 75),
    'raftstore.raft-election-timeout-ticks': between(rng, 100, 150),
    'raftstore.raft-store-max-leader-lease': 90,
    'raftstore.prevote': chance(rng, 500_000),
    'raftstore.check-quorum': chance(rng, 500_000),
    'raftstore.hibernate-regions': chance(rng, 150_000),
    'raftstore.raft-log-gc-count-limit': 9,
    'network.latency': between(rng, 2, 20),
    'network.jitter': 1,
    ...fixed,
  };
  return startInMemory({ seed, cluster: { stores: between(rng, 3, 5), settings } });
}

function randomLine(rng: Rng): string {
  const store = `s${between(rng, 1, 3)}`;
  const key = pick(rng, ['ann', 'bob', 'eve', 'joe']);
  return pick(rng, [
    `put ${key} 1`,
    `put ${key} 2`,
    `get ${key}`,
    `split ${key}`,
    'load uniform 20/s',
    'load stop',
    `kill ${store}`,
    `restart ${store}`,
    `restart ${store}`,
    `pause ${store}`,
    `resume ${store}`,
    `resume ${store}`,
    `isolate ${store}`,
    'heal',
    `set-timer ${store} 200ms`,
    `skew ${store} ${pick(rng, ['300ms', '-300ms', '0ms drift 50000', '0ms'])}`,
    `disk ${store} ${pick(rng, ['slow 80ms', 'ok', 'ok'])}`,
  ]);
}

/** Runs the lines on two clusters, one that skips idle ticks and one that runs them all, and expects identical states. */
async function expectAlike(
  seed: number,
  lines: readonly string[],
  fixed: SettingChanges = {},
): Promise<void> {
  const rng = newRng(seed, 'waits');
  const skipping = await denseCluster(seed, fixed);
  const ticking = await denseCluster(seed, fixed);
  for (const line of lines) {
    expect(await skipping.run(line)).toEqual(await ticking.run(line));
    const to = ticking.conductor.now + between(rng, 1, 400_000);
    await skipping.conductor.advance(to);
    await ticking.conductor.advance(to, () => false);
    const one = await skipping.conductor.save();
    const other = await ticking.conductor.save();
    // Call `toEqual` only to report a difference, because it is slow on an entire cluster's state.
    if (!equalPlain(one, other)) expect(one).toEqual(other);
  }
}

test('skipping idle ticks changes no state under random faults', { timeout: 600_000 }, async () => {
  const skips = vi.spyOn(StoreNode.prototype, 'skipTicks');
  for (let seed = 1; seed <= SEEDS; seed++) {
    const rng = newRng(seed, 'lines');
    const lines = Array.from({ length: 40 }, () => randomLine(rng));
    await expectAlike(seed, lines);
  }
  expect(skips.mock.calls.length).toBeGreaterThan(100);
  skips.mockRestore();
});

test('a leader that steps down notes the silence at its next tick', { timeout: 60_000 }, () => {
  const pause = 'pause {stores().filter(s => s.up && s.id != leader()).at(0).id}';
  const lines = ["wait until {leader('r1')}", ...Array.from({ length: 8 }, () => pause)];
  return expectAlike(1, lines, {
    'raftstore.raft-base-tick-interval': 1,
    'raftstore.check-quorum': true,
    'raftstore.hibernate-regions': false,
    // With this latency, nodes get only one tick between synchronization points.
    'network.latency': 2,
  });
});

test.each(['now > 77.7', "leader('r1') != null", "seen('raft/voted') && now % 100 > 90"])(
  'with dense ticks, a wait for %s stops at the first input after which it holds',
  async (condition) => {
    const waited = await denseCluster(1);
    expect(await waited.until(condition)).toMatchObject({ met: true });
    const stepped = await denseCluster(1);
    const holds = (): boolean => {
      const found = stepped.evaluate(condition);
      return found.ok && found.value === true;
    };
    while (!holds()) await stepped.step();
    expect(waited.export()).toBe(stepped.export());
  },
);
