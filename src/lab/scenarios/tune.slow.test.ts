// Tests Tune's four controls on a running cluster: what they change, that leases stay safe, their refusals, and Undo.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { timerSpans } from '../../projections/pictures/figures/election/timer-spans.ts';
import { settingsInUse } from '../../projections/state/pd.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import { tuningOf } from '../../projections/topics/tune/tuning.ts';
import { actionsOf } from '../../sim/actions.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { LoomEvent } from '../../sim/record.ts';
import { runAll, txnLabOf } from '../../testing/harness/drivers/lab-of.ts';
import { PAGE_SETTINGS } from '../../tikv/config.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(
  lines: readonly string[],
  cluster: Partial<ClusterConfig> = { settings: PAGE_SETTINGS },
  seed = 7,
): Promise<ClusterLab> {
  const lab = await txnLabOf(seed, cluster);
  await runAll(lab, ['wait 4s', ...lines]);
  return lab;
}

/** Runs the lines, and returns the records of one type that they added. */
async function during(lab: ClusterLab, lines: readonly string[], type: LoomEvent['type']) {
  const from = lab.conductor.records;
  await runAll(lab, lines);
  return lab.journal.ofType(type).filter(({ n }) => n >= from);
}

const regionsOf = ({ world }: ClusterLab) => Object.values(world.regions);
const replicaCounts = (lab: ClusterLab): number[] => [
  ...new Set(regionsOf(lab).map(({ region }) => region.peers.length)),
];
const leaderIn = (lab: ClusterLab): string => must(leaderOf(lab.world, 1), 'a leader').store;
const KEYS = Array.from({ length: 20 }, (_, i) => `put key${i + 10} ${i}`);

test('PD reaches each number of replicas within seconds, and one Undo restores the number but keeps the stores', async () => {
  const lab = await labAfter([]);
  for (const replicas of [5, 7, 1, 3]) {
    await runAll(lab, [`tune replicas ${replicas}`, 'wait 5s']);
    expect(replicaCounts(lab)).toEqual([replicas]);
  }
  expect(actionsOf(lab.conductor.recording().commands)).toHaveLength(4);
  const grown = await labAfter(['tune replicas 5', 'wait 5s', 'undo', 'wait 5s']);
  expect(replicaCounts(grown)).toEqual([3]);
  expect(storesOf(grown.world)).toHaveLength(5);
});

test('more replicas replace a destroyed store, but not one that is only down', async () => {
  const lab = await labAfter(['join s4', 'kill s4', 'destroy s3', 'tune replicas 5']);
  expect(storesOf(lab.world).slice(4)).toEqual(['s5', 's6']);
});

test('the delay applies to every link without its own, also to a new store’s, and is not a fault', async () => {
  const lab = await labAfter(['latency s1 pd 10ms', 'tune delay 120ms', 'wait 1s', 'heal']);
  const sent = await during(lab, ['join s4', 'wait 3s'], 'network/sent');
  const delaysOf = (store: string): number[] =>
    sent.flatMap(({ at, event }) =>
      event.type === 'network/sent' && event.from === store && event.to === 'pd1'
        ? ((event.arrivesAt ?? 0) - at) / 1000
        : [],
    );
  expect(new Set(delaysOf('s1'))).toEqual(new Set([10]));
  const delays = [...delaysOf('s2'), ...delaysOf('s4')];
  expect(Math.min(...delays)).toBeGreaterThanOrEqual(80);
  expect(Math.max(...delays)).toBeLessThanOrEqual(160);
  const changed = Object.values(lab.world.links).filter((link) => link.changed);
  expect(changed.map(({ from }) => from).toSorted()).toEqual(['pd1', 's1']);
  expect(lab.world.links['s2>s3']).toMatchObject({ latency: 120_000, jitter: 40_000 });
});

test.each([1, 2, 3, 4])(
  'a timeout below the round trip topples the leader, and one above it does not: seed %d',
  async (seed) => {
    const lab = await labAfter([], undefined, seed);
    const calm = ['tune timeout 300ms', 'wait 2s', 'tune timeout 3s', 'wait 4s'];
    expect(await during(lab, calm, 'raft/became-follower')).toEqual([]);
    await runAll(lab, ['tune timeout 40ms', 'wait 50ms']);
    expect(leaderOf(lab.world, 1)).toBeNull();
    await runAll(lab, ['wait 1s', 'tune timeout 1s', 'wait 5s']);
    expect(leaderOf(lab.world, 1)).not.toBeNull();
  },
);

test('stores that were down or paused, or that join later, use the new timeout', async () => {
  const lab = await labAfter(['kill s1', 'pause s2', 'tune timeout 200ms', 'restart s1']);
  await runAll(lab, ['resume s2', 'tune replicas 5', 'wait 6s']);
  const lines = ['partition s1|s2|s3|s4|s5', 'wait 900ms'];
  const campaigns = await during(lab, lines, 'raft/became-pre-candidate');
  expect(new Set(campaigns.map(({ id }) => id.node)).size).toBe(5);
});

test('the Election figure draws each wait with the tick of its time', async () => {
  const lab = await labAfter(['kill leader', 'wait 500ms', 'tune timeout 300ms', 'wait 2s']);
  const run = { world: lab.world, records: lab.journal.since(0), now: lab.conductor.now };
  const [first, ...later] = [...timerSpans(run, 1, () => true).values()]
    .flat()
    .flatMap((span) => (span.kind === 'wait' && span.end === 'ran-out' ? span : []))
    .toSorted((a, b) => a.to - b.to);
  expect(first?.length).toBeGreaterThanOrEqual(1_000_000);
  expect(later.length).toBeGreaterThan(0);
  for (const wait of later) expect(wait).toMatchObject({ deadline: wait.to });
  expect(later.at(-1)?.length).toBeLessThan(600_000);
});

test('PD’s members keep their own timeout, even through a restart', async () => {
  const lab = await labAfter(['kill pd2'], { settings: { 'pd.members': 3 } });
  const lines = ['tune timeout 40ms', 'restart pd2', 'wait 2s'];
  const changes = await during(lab, lines, 'pd/member-changed');
  expect(changes.map(({ event }) => event)).not.toContainEqual(
    expect.objectContaining({ role: 'PreCandidate' }),
  );
});

const LEASE_READS = { settings: { 'client.lease-reads': true } };
const violationsIn = (lab: ClusterLab): string[] =>
  new InvariantMonitor().observe(lab.journal.since(0)).map(({ text }) => text);

test('a paused leader’s lease does not outlast a shorter timeout', async () => {
  const lab = await labAfter(['put ann 1', 'wait 300ms'], LEASE_READS);
  const lines = ['pause leader', 'tune timeout 150ms', 'wait 600ms'];
  expect(await during(lab, lines, 'raft/became-leader')).not.toEqual([]);
  expect(violationsIn(lab)).toEqual([]);
});

test('answers from before a longer timeout do not renew the lease of a leader that has been replaced', async () => {
  const lab = await labAfter(['tune timeout 200ms', 'put ann 1', 'wait 1s'], LEASE_READS);
  const old = leaderIn(lab);
  // The followers acknowledge a write, and their answers wait at the paused leader while they elect another.
  await runAll(lab, ['put ann 2', `wait until {peer('${old}').lastIndex > peer('${old}').commit}`]);
  await runAll(lab, [`pause ${old}`, 'wait 1s']);
  expect(leaderIn(lab)).not.toBe(old);
  await runAll(lab, ['tune timeout 10s', `resume ${old}`, 'wait 100ms']);
  expect(violationsIn(lab)).toEqual([]);
});

test('a smaller size splits within seconds, and the Regions then stay as they are', async () => {
  const lab = await labAfter([...KEYS, 'wait 4s']);
  expect(regionsOf(lab)).toHaveLength(1);
  await runAll(lab, ['tune region-size 6', 'wait 4s']);
  expect(regionsOf(lab)).toHaveLength(5);
  await runAll(lab, ['wait 70s', 'tune region-size 24', 'wait 5s']);
  expect(regionsOf(lab)).toHaveLength(5);
  // Only now do Regions of four keys have at most an eighth of the size.
  await runAll(lab, ['tune region-size 48', 'wait 15s']);
  expect(regionsOf(lab).length).toBeLessThan(5);
});

test.each<[string, Partial<ClusterConfig>, string[]]>([
  ['the page’s cluster', { settings: PAGE_SETTINGS }, []],
  ['Traffic’s cluster', TRAFFIC_CLUSTER, []],
  [
    'a cluster whose values Tune does not accept',
    {
      stores: 4,
      settings: { 'coprocessor.region-split-keys': 2, 'coprocessor.region-max-keys': 3 },
    },
    ['config set raftstore.raft-store-max-leader-lease 500'],
  ],
])('each Undo restores the settings from before its change in %s', async (_, cluster, lines) => {
  const lab = await labAfter(lines, cluster);
  const inEffect = () => ({ ...settingsInUse(lab.world) });
  const earlier: object[] = [];
  for (const change of [
    'replicas 1',
    'delay 1ms',
    'region-size 50',
    'timeout 70ms',
    'timeout 3s',
  ]) {
    earlier.push(inEffect());
    await runAll(lab, [`tune ${change}`]);
  }
  for (const settings of earlier.toReversed()) {
    await runAll(lab, ['undo']);
    expect(inEffect()).toEqual(settings);
  }
});

test('Undo returns to the value before the last change, even if that change went back to the first', async () => {
  const lab = await labAfter(['tune timeout 300ms', 'tune timeout 3s', 'tune timeout 1s', 'undo']);
  expect(tuningOf(lab.world).timeout).toBe(3_000_000);
});

test('other settings can still change while the delay exceeds the timeout', async () => {
  const lab = await labAfter(['tune delay 1s', 'config set client.lease-reads true']);
  expect(await lab.run('tune')).toMatchObject({
    text: expect.stringMatching(
      /Replicas: 3\nNetwork delay: 1.0\ss\n.*1.0\ss\nRegion size: 24 rows/,
    ),
  });
});

const NINE_STORES = ['s4', 's5', 's6', 's7', 's8', 's9'].map((store) => `join ${store}`);
const RETIRED = ['s4', 's5', 's6'].map((store) => `kill ${store}`);

test.each<[string, RegExp, string[]?, Partial<ClusterConfig>?]>([
  ['tune replicas 4', /no more failures than 3.*Use 1, 3, 5 or 7/],
  ['tune replicas 9', /1 to 7 replicas/],
  ['tune replicas five', /not a whole number/],
  ['tune replicas 5', /is down.*restart pd1/, ['kill pd']],
  [
    'tune replicas 7',
    /at most 9 stores/,
    [
      ...NINE_STORES,
      'wait 2s',
      ...RETIRED,
      'store delete s4',
      'store delete s5',
      'store delete s6',
    ],
  ],
  ['tune delay 200', /not a duration.*30ms/],
  ['tune delay 2s', /from 1\sms to 1.0\ss/],
  ['tune delay 5ms', /zones decide/, [], { settings: { 'network.zones': 3 } }],
  ['tune timeout 10ms', /from 20\sms to 10.0\ss/],
  ['tune timeout 40ms', /at most 10 times the election timeout/, ['tune delay 500ms']],
  ['tune timeout 125ms', /multiple of 10\sms/],
  ['tune region-size 5', /from 6 rows/],
  ['tune timout 1s', /Did you mean `timeout`/],
  ['tune timeout', /Missing value/],
  ['config set network.latency 5', /tune delay/],
])('`%s` is refused, and changes nothing', async (line, reason, before = [], cluster = {}) => {
  const lab = await labAfter(before, cluster);
  const hash = lab.hash();
  expect(await lab.run(line)).toMatchObject({ reason: expect.stringMatching(reason) });
  expect(lab.hash()).toBe(hash);
});

test('a size that would make hundreds of Regions is refused', async () => {
  const lab = await labAfter([], TRAFFIC_CLUSTER);
  for (let batch = 0; batch < 14; batch++) {
    const pairs = Array.from({ length: 64 }, (_, i): [string, string] => [`k${batch}-${i}`, 'v']);
    await lab.give({ type: 'request', client: 'c1', request: { type: 'batch-put', pairs } });
  }
  await runAll(lab, ['wait 4s']);
  expect(await lab.run('tune region-size 6')).toMatchObject({
    reason: expect.stringMatching(/Tune stops at 200/),
  });
  await runAll(lab, ['tune region-size 48']);
});

test('the story names the added stores and the new number of replicas', async () => {
  const { world } = await labAfter(['tune replicas 7']);
  expect(storyOf(world).map(({ text }) => text)).toContain(
    'You added four stores. You set the number of replicas to 7.',
  );
});

test('What if leaves out the added stores together with the replicas', async () => {
  const lab = await labAfter(['tune replicas 5', 'wait 5s', 'kill s1', 'kill s2', 'wait 5s']);
  expect(await lab.run('what-if without 1')).toMatchObject({
    text: expect.stringMatching(/had not set the number of replicas to 5\?[^]*no leader/),
  });
});
