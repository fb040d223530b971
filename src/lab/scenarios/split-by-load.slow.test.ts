// Splitting by load over real nodes: which traffic splits a Region, and which does not.

import { expect, test } from 'vitest';
import { recordsOf, type RecordOf } from '../../projections/topics/journal/search.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../testing/harness/drivers/why-of.ts';
import type { SettingChanges } from '../../tikv/config.ts';

async function cluster(seed: number, settings: SettingChanges = {}) {
  const records: JournalRecord[] = [];
  const lab = await labOf(seed, { stores: 3, settings }, (some) => void records.push(...some));
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 200ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 2800ms');
  const repeat = async (seconds: number, lines: string): Promise<void> => {
    for (let i = 0; i < seconds; i++) await run(`${lines}; wait 1s`);
  };
  const asks = () =>
    (
      recordsOf(records).ofType('raftstore/split-asked') as RecordOf<'raftstore/split-asked'>[]
    ).filter(({ event }) => event.why === 'load');
  return { lab, records, run, repeat, asks };
}

const ON = { 'split.qps-threshold': 2 };
const READS = 'get ann; get zoe';

test.each([READS, 'c1: read ann; c2: read zoe', 'batch-get ann zoe', 'scan a zoe; scan zoe zz'])(
  '`%s` splits the Region after ten seconds, and Why says so',
  async (reads) => {
    const { lab, records, run, repeat, asks } = await cluster(1);
    await run('config set split.qps-threshold 2');
    await repeat(10, reads);
    expect(asks()).toEqual([]);
    await repeat(2, reads);
    expect(asks()).toMatchObject([{ event: { region: 1, qps: 2 } }]);
    expect(lab.world.timeline.splits).toMatchObject([{ key: 'zoe', byLoad: true }]);
    expect(lab.world.history.find(({ type }) => type === 'splits')).toMatchObject({ byLoad: true });
    const split = records.find(({ event }) => event.type === 'raftstore/region-split');
    for (const record of [split, ...asks()])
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
  const { run, repeat, asks } = await cluster(1, ON);
  await repeat(6, READS);
  await run(lines);
  await repeat(9, READS);
  expect(asks()).toEqual([]);
  await repeat(5, READS);
  expect(asks()).toHaveLength(1);
});

test('PD merges small parts again, but only after split-merge-interval', async () => {
  const { lab, repeat } = await cluster(1, {
    ...ON,
    'schedule.max-merge-region-keys': 3,
    'schedule.split-merge-interval': 8000,
  });
  await repeat(36, READS);
  const { splits, merges } = lab.world.timeline;
  expect(merges[0]!.mergedAt! - splits[0]!.at).toBeGreaterThan(8_000_000);
  expect(splits[1]!.at - merges[0]!.mergedAt!).toBeGreaterThan(9_000_000);
});

test('a bad threshold is refused', async () => {
  const lab = await labOf();
  for (const value of ['-1', '1.5', 'true', '1000001'])
    expect(await lab.run(`config set split.qps-threshold ${value}`)).toMatchObject({ ok: false });
});
