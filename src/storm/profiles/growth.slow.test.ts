// Tests that PD's schedulers and checkers alone grow, shrink and repair a cluster of real nodes. Acknowledged writes must
// be present at every stage, and the stores must be as balanced as PD promises.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../lab/lab.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { evennessProblems, regionWeights } from './balance-invariants.ts';

/** A cluster of three stores that was filled until it split many times. */
async function filledCluster(seed: number): Promise<CheckedCluster> {
  const cluster = await CheckedCluster.begin(seed);
  await runAll(cluster.lab, ["wait until {leader('r1')}", 'load append 40/s for 6s', 'wait 12s']);
  return cluster;
}

/** A cluster that remembers its acknowledged writes, and fails the test on any invariant violation. */
class CheckedCluster {
  readonly lab: ClusterLab;
  readonly #written = new Map<string, string>();

  private constructor(lab: ClusterLab) {
    this.lab = lab;
  }

  static async begin(seed: number): Promise<CheckedCluster> {
    const monitor = new InvariantMonitor();
    const clusters: CheckedCluster[] = [];
    const judge = (records: readonly JournalRecord[]): void => {
      const [violation] = monitor.observe(records);
      expect(violation, JSON.stringify(violation)).toBeUndefined();
      for (const { event } of records) clusters[0]?.note(event);
    };
    const settings = { 'replication.max-replicas': 3 };
    const lab = await labOf(seed, { stores: 3, clients: 2, settings }, judge);
    const cluster = new CheckedCluster(lab);
    clusters.push(cluster);
    return cluster;
  }

  note(event: JournalRecord['event']): void {
    if (event.type !== 'client/op-ended' || event.outcome.status !== 'ok') return;
    const { request } = event;
    if (request.type === 'put') this.#written.set(request.key, request.value);
  }

  get written(): [string, string][] {
    return [...this.#written].toSorted(([a], [b]) => (a < b ? -1 : 1));
  }

  /** Scans all keys through a client. */
  async scanned(): Promise<unknown> {
    const answer = await this.lab.run("c2: scan '' limit 10000");
    if (!answer.ok || answer.kind !== 'command') return expect.fail('the scan is taken');
    await this.lab.until(`op(${answer.op}).ended`, { within: '20s' });
    const client = this.lab.world.clients['c2'];
    const outcome = client?.ended.at(-1)?.outcome;
    return outcome?.status === 'ok' && outcome.result.type === 'scan'
      ? outcome.result.pairs
      : outcome;
  }

  get regions() {
    return Object.values(this.lab.world.pd.regions).map(({ region }) => region);
  }

  /** Checks that the stores are balanced, so that PD has no replica move or leader transfer left to make. */
  expectBalanced(stores: readonly number[]): void {
    expect(evennessProblems(regionWeights(this.lab.world), stores)).toEqual([]);
  }

  /** Waits until PD has been idle for a while. */
  async waitForIdlePd(within: string): Promise<void> {
    for (let i = 0; i < 3; i++) {
      const answer = await this.lab.until('operators().length == 0', { within });
      expect(answer).toMatchObject({ met: true });
      await runAll(this.lab, ['wait 4s']);
    }
    expect(Object.keys(this.lab.world.pd.operators)).toEqual([]);
  }
}

/** A long timeout, because these tests simulate minutes with all invariant checkers running. */
const LONG = { timeout: 240_000 };

test(
  'stores that join take their share; a store that is emptied ends as a tombstone; nothing is lost',
  LONG,
  async () => {
    const cluster = await filledCluster(3);
    const { lab } = cluster;
    expect(cluster.regions.length).toBeGreaterThan(10);
    expect(cluster.written.length).toBeGreaterThan(200);
    expect(await cluster.scanned()).toEqual(cluster.written);
    await cluster.waitForIdlePd('20s');
    cluster.expectBalanced([1, 2, 3]);

    await runAll(lab, ['join s4 zone=z4', 'join s5', 'wait 2s']);
    await cluster.waitForIdlePd('60s');
    cluster.expectBalanced([1, 2, 3, 4, 5]);
    expect(await cluster.scanned()).toEqual(cluster.written);
    const moved = lab.world.pd.ended.filter(({ plan }) => plan.desc === 'balance-region-scheduler');
    expect(moved.length).toBeGreaterThan(5);
    for (const { plan, status, stepsAt } of moved)
      expect([status, stepsAt.length]).toEqual(['SUCCESS', plan.steps.length]);

    await runAll(lab, ['store delete s1']);
    expect(await lab.until("store('s1').pd == 'Tombstone'", { within: '90s' })).toMatchObject({
      met: true,
    });
    expect(await cluster.scanned()).toEqual(cluster.written);
    for (const { peers } of cluster.regions) {
      const on = peers.map(({ storeId }) => storeId);
      expect(new Set(on).size).toBe(3);
      expect(on).not.toContain(1);
    }
  },
);

test(
  'a dead store is replaced after PD’s timeout; without a majority writes fail, and one restart brings all data back',
  LONG,
  async () => {
    const cluster = await filledCluster(4);
    const { lab } = cluster;
    await runAll(lab, ['join s4', 'wait 2s']);
    await cluster.waitForIdlePd('60s');
    const written = cluster.written;

    await runAll(lab, ['kill s2', 'wait 14s']);
    const onDead = () =>
      cluster.regions.filter(({ peers }) => peers.some(({ storeId }) => storeId === 2)).length;
    expect(onDead()).toBeGreaterThan(5);
    expect(lab.world.pd.ended.some(({ plan }) => plan.desc.startsWith('replace-rule-down'))).toBe(
      false,
    );
    await runAll(lab, ['wait 60s']);
    expect(onDead()).toBe(0);
    expect(lab.world.pd.stores[2]?.state).toBe('Down');
    const replaced = lab.world.pd.ended.filter(({ plan }) =>
      plan.desc.startsWith('replace-rule-down'),
    );
    expect(replaced.length).toBeGreaterThan(5);
    expect(replaced.every(({ plan }) => plan.reason.type === 'store-down')).toBe(true);
    expect(await cluster.scanned()).toEqual(written);

    await runAll(lab, ['kill s3', 'kill s4']);
    const given = await lab.run('put log000000 new');
    if (!given.ok || given.kind !== 'command') return expect.fail('the put is taken');
    await lab.until(`op(${given.op}).ended`, { within: '60s' });
    expect(lab.evaluate(`op(${given.op}).ok`)).toMatchObject({ value: false });
    await runAll(lab, ['restart s3', 'wait 5s']);
    expect((await cluster.scanned()) as unknown[]).toHaveLength(written.length);
  },
);
