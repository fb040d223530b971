// Tests whole clusters at the real limit of Regions: splits by size, by load and by hand, merges, and an older cluster.

import { expect, test } from 'vitest';
import { linesForRegions, regionStart } from '../../testing/fixtures/many-regions.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { regionFill } from '../../projections/topics/cluster/region-fill.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { regionLimitWords } from '../../projections/topics/wording/region-limit-words.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { REGIONS_MAX } from '../../tikv/pd/region-limit.ts';
import { splitOffer } from '../../projections/explanations/actions/split-offer.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';

const countOf = (lab: ClusterLab): number => mapRegions(lab.world).length;

/** Writes enough keys into the Region at this position for several splits. */
function overfill(position: number): string[] {
  const pairs = (batch: string): string[] =>
    Array.from({ length: 40 }, (_, i) => `${regionStart(position)}${batch}${i} 1`);
  return ['a', 'b'].flatMap((batch) => [`batch-put ${pairs(batch).join(' ')}`, 'wait 50ms']);
}

test('splits by size fill the cluster exactly, then wait quietly until a merge makes room', async () => {
  let asks = 0;
  let most = 0;
  const lab = await labOf(7, { stores: 3 }, (records) => {
    asks += records.filter(({ event }) => event.type === 'raftstore/split-asked').length;
  });
  await runAll(lab, ['wait 4s', ...linesForRegions(REGIONS_MAX - 4)]);
  await runAll(lab, [10, 20, 30, 40, 50].flatMap(overfill));
  for (let i = 0; i < 20; i++) {
    await lab.pass(200_000);
    most = Math.max(most, countOf(lab));
  }
  expect([most, countOf(lab)]).toEqual([REGIONS_MAX, REGIONS_MAX]);

  const before = asks;
  await runAll(lab, [
    `put ${regionStart(50)}z 1`,
    'wait 3s',
    'wait until {ops().every(o => o.ok)}',
  ]);
  expect(asks).toBe(before);
  expect(
    lab.world.history.filter((item) => item.type === 'single' && item.topic === 'refusal'),
  ).toHaveLength(1);
  const { id } = mapRegions(lab.world).find((each) => regionFill(lab.world, each.id)?.isHeldBack)!;
  expect(JSON.stringify(await lab.run(`why r${id}`))).toContain(regionLimitWords(id));
  for (const line of [`split r${id}`, `split-at-leader r${id}`])
    expect(await lab.run(line)).toMatchObject({
      kind: 'too-many-regions',
      reason: regionLimitWords(id),
    });

  expect(await lab.run('try split')).toMatchObject({
    reason: expect.stringContaining('at most') as string,
  });

  const [first, second] = mapRegions(lab.world);
  await runAll(lab, [`merge r${first!.id} r${second!.id}`, 'wait 4s']);
  expect(lab.world.regions[first!.id]).toBeUndefined();
  expect(countOf(lab)).toBe(REGIONS_MAX);
}, 300_000);

test('leaders that all ask at once get only the room that is left, also after PD restarts', async () => {
  const lab = await labOf(7, { stores: 1 });
  await runAll(lab, [
    'wait 3s',
    ...linesForRegions(REGIONS_MAX - 5),
    'kill pd',
    'restart pd',
    'wait 3s',
  ]);
  const lines = mapRegions(lab.world)
    .slice(1, 21)
    .map(({ id }, i) => `split-at-leader r${id} ${regionStart(i + 1)}m`);
  await runAll(lab, [...lines, 'wait 1s']);
  expect(countOf(lab)).toBe(REGIONS_MAX);
  const pending = Object.values(lab.world.regions).filter(
    ({ region, splitAsked }) => splitAsked?.version === region.epoch.version,
  );
  expect(pending).toEqual([]);
}, 300_000);

test('a split by load is refused by a new leader of a PD group too', async () => {
  const lab = await labOf(7, {
    stores: 1,
    settings: { 'pd.members': 3, 'split.qps-threshold': 2 },
  });
  // A group needs over a second to commit each batch's Regions.
  await runAll(lab, ['wait 3s', ...linesForRegions(REGIONS_MAX, '1500ms')]);
  await runAll(lab, [`kill ${pdLeader(lab.world)}`, 'wait 8s']);
  for (let i = 0; i < 13; i++) await runAll(lab, ['get x', 'get z', 'wait 1s']);
  expect(countOf(lab)).toBe(REGIONS_MAX);
  expect(JSON.stringify(await lab.run('why r1'))).toContain(regionLimitWords(1));
}, 300_000);

test('a larger cluster of edition 6 replays and goes on, but splits no further', async () => {
  const old = await startInMemory({ seed: 7, edition: 6, cluster: { stores: 1 } });
  await runAll(old, ['wait 3s', ...linesForRegions(REGIONS_MAX + 10)]);
  const lab = await labOfRecording(old.export());
  expect(lab.hash()).toBe(old.hash());
  lab.conductor.goLive(NEWEST_EDITION);
  await runAll(lab, ['put a 1', 'wait until {ops().every(o => o.ok)}']);
  expect(await lab.run('split z')).toMatchObject({ kind: 'too-many-regions' });
  expect(await lab.run('split-at-leader r1 z')).toMatchObject({ kind: 'too-many-regions' });
  expect(countOf(lab)).toBe(REGIONS_MAX + 10);
}, 300_000);

test.each([
  [7, false],
  [6, true],
])(
  'before any refusal, Split at the limit in edition %i is available: %s',
  async (edition, ok) => {
    const lab = await startInMemory({ seed: 7, edition, cluster: { stores: 1 } });
    await runAll(lab, ['wait 3s', ...linesForRegions(REGIONS_MAX), 'wait 2s']);
    expect(splitOffer(lab.world, { type: 'split', key: 'z' })).toMatchObject({ ok });
  },
  300_000,
);
