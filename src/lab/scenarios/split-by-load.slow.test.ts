// Tests load-based splitting on real nodes: which traffic splits a Region, and which does not.

import { expect, test } from 'vitest';
import { recordsOf, type RecordOf } from '../../projections/topics/journal/search.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../testing/harness/drivers/why-of.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { planOf } from '../../sim/recording.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import type { SettingChanges } from '../../tikv/config.ts';

async function cluster(seed: number, settings: SettingChanges = {}) {
  const records: JournalRecord[] = [];
  const lab = await labOf(seed, { stores: 3, settings }, (some) => void records.push(...some));
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 400ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 2600ms');
  const repeat = async (seconds: number, lines: string): Promise<void> => {
    for (let i = 0; i < seconds; i++) await run(`${lines}; wait 1s`);
  };
  const splitRequests = () =>
    (
      recordsOf(records).ofType('raftstore/split-asked') as RecordOf<'raftstore/split-asked'>[]
    ).filter(({ event }) => event.why === 'load');
  return { lab, records, run, repeat, splitRequests };
}

const ON = { 'split.qps-threshold': 2 };
const READS = 'get ann; get zoe';

test.each([READS, 'c1: read ann; c2: read zoe', 'batch-get ann zoe', 'scan a zoe; scan zoe zz'])(
  '`%s` splits the Region after ten seconds, and Why says so',
  async (reads) => {
    const { lab, records, run, repeat, splitRequests } = await cluster(1);
    await run('config set split.qps-threshold 2');
    await repeat(10, reads);
    expect(splitRequests()).toEqual([]);
    await repeat(2, reads);
    expect(splitRequests()).toMatchObject([{ event: { region: 1, qps: 2 } }]);
    expect(lab.world.timeline.splits).toMatchObject([{ key: 'zoe', byLoad: true }]);
    expect(lab.world.history.find(({ type }) => type === 'splits')).toMatchObject({ byLoad: true });
    const split = records.find(({ event }) => event.type === 'raftstore/region-split');
    for (const record of [split, ...splitRequests()])
      expect((await whyOf(lab, `why event ${record?.n}`)).text).toMatch(
        /split.qps-threshold to 2, and Region 1 split after[^]*S1 had served at least 2 reads a second/,
      );
    expect(new InvariantMonitor().observe(records)).toEqual([]);
  },
);

test.each([
  ['a second without reads', 'wait 1s'],
  ['a second with too few', 'get ann; wait 1s'],
  ['a new leader', `operator add transfer-leader r1 s2`],
])('the count starts over after %s', async (_, lines) => {
  const { run, repeat, splitRequests } = await cluster(1, ON);
  await repeat(6, READS);
  await run(lines);
  await repeat(9, READS);
  expect(splitRequests()).toEqual([]);
  await repeat(5, READS);
  expect(splitRequests()).toHaveLength(1);
});

test('PD merges small parts again, but not while they are read, however low the threshold is', async () => {
  const { lab, run, repeat } = await cluster(1, {
    ...ON,
    'schedule.max-merge-region-keys': 3,
    'schedule.split-merge-interval': 8000,
  });
  await repeat(36, READS);
  expect(lab.world.timeline).toMatchObject({ splits: [{ byLoad: true }], merges: [] });
  await run('wait 10s');
  expect(lab.world.timeline.merges).toHaveLength(1);
});

const BUSY = { ...TRAFFIC_CLUSTER.settings, 'split.qps-threshold': 30 };
const SEEDS = Array.from({ length: sampled(3, 10) }, (_, i) => i + 1);

test.each(SEEDS)(
  'a range that is hot with reads splits, and gets more done (seed %i)',
  async (seed) => {
    const { lab, records, run } = await cluster(seed, BUSY);
    await run('load traffic 140/s --reads 100; wait 9s');
    const before = measureTraffic(lab.world, 5).done;
    expect(before).toBeGreaterThan(45);
    await run('wait 12s');
    expect(lab.world.timeline.splits).toHaveLength(1);
    expect(measureTraffic(lab.world, 5).done).toBeGreaterThan(1.7 * before);
    expect(new InvariantMonitor().observe(records)).toEqual([]);
  },
);

test.each([
  ['one hot key', '60/s --reads 100 --keys one', 0],
  ['writes alone', '40/s', 0],
  ['reads of which the leader gets too few', '60/s --reads 100 --path any', 0],
  ['reads of which each replica gets enough', '120/s --reads 100 --path any', 1],
])('%s (%s) cause %i splits', async (_, load, count) => {
  for (const seed of SEEDS) {
    const { run, splitRequests } = await cluster(seed, BUSY);
    await run(`load traffic ${load}; wait 14s`);
    expect(splitRequests()).toHaveLength(count);
  }
});

test('a checkpoint keeps the counts and the samples', async () => {
  const hosts = memoryHosts();
  const lab = await startInMemory({ seed: 1, hosts });
  await runAll(
    lab,
    'wait 3s; config set split.qps-threshold 20; load traffic 30/s --reads 100; wait 6500ms'.split(
      '; ',
    ),
  );
  const { conductor } = lab;
  const plan = { ...planOf(conductor.recording()), hosts: memoryHosts({ images: hosts.images() }) };
  const loaded = await Conductor.load(plan, await conductor.save(), conductor.commands);
  for (const each of [conductor, loaded]) await each.advance(16_000_000);
  expect(lab.world.timeline.splits).toHaveLength(1);
  expect(loaded.hash()).toBe(conductor.hash());
});

test('a bad threshold is refused', async () => {
  const lab = await labOf();
  for (const value of ['-1', '1.5', 'true', '1000001'])
    expect(await lab.run(`config set split.qps-threshold ${value}`)).toMatchObject({ ok: false });
});
