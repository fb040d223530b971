// Tests the map of Regions, and the sides of a network partition.

import { describe, expect, test } from 'vitest';
import {
  partitionFixture,
  splitFixture,
  deadStoreFixture,
} from '../../../testing/fixtures/cluster-fixtures.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { regionStatus } from '../status/region-status.ts';
import { groupsOf, mapRegions, reachesMajority, holdsMajority } from './region-map.ts';
import { isJoint } from '../../state/membership.ts';
import { membersIn } from './selectors.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const deadStore = await deadStoreFixture();
const partitioned = await partitionFixture();
const split = await splitFixture();

describe('the map of Regions', () => {
  const world = worldOf(deadStore);

  test('is ordered by key, with readable bounds', () => {
    expect(mapRegions(world).map(({ id, from, to }) => [id, from, to])).toEqual([
      [1001, null, 'b'],
      [1005, 'b', 'd'],
      [1009, 'd', 'h'],
      [1013, 'h', 'm'],
      [1017, 'm', 'p'],
      [1021, 'p', 's'],
      [1025, 's', 'v'],
      [1, 'v', null],
    ]);
  });

  test('a one-way cut is not a partition, but can cost a Region its majority', () => {
    expect(groupsOf(world)).toEqual([['s1', 's2', 's3', 's4', 's5']]);
    const kinds = [1001, 1025, 1013].map((region) => regionStatus(world, region).kind);
    expect(kinds).toEqual(['no-majority', 'no-majority', 'electing']);
  });
});

describe('a network partition', () => {
  const world = worldOf(partitioned);

  test('has two sides, and each Region has its majority on one of them', () => {
    const groups = groupsOf(world);
    expect(groups).toEqual([
      ['s1', 's4'],
      ['s2', 's3', 's5'],
    ]);
    const sides = mapRegions(world).map((region) => [
      region.id,
      groups.findIndex((group) => holdsMajority(world, region.id, group)),
    ]);
    expect(sides).toEqual([
      [1001, 1],
      [1005, 1],
      [1009, 1],
      [1013, 0],
      [1017, 0],
      [1021, 1],
      [1025, 1],
      [1, 1],
    ]);
  });

  test('a leader that is cut off reaches no majority', () => {
    expect(['s1', 's2'].map((store) => reachesMajority(world, 1021, store))).toEqual([false, true]);
  });

  test('a leader reaches no majority while the others are paused', () => {
    const paused = Object.entries(world.nodes).map(([id, node]) => {
      return [id, id === 's2' ? node : { ...node, status: 'paused' as const }];
    });
    const still = { ...world, nodes: Object.fromEntries(paused) };
    expect(reachesMajority(still, 1021, 's2')).toBe(false);
  });

  test('a Region can have two leaders', () => {
    expect(regionStatus(world, 1021).kind).toBe('rivals');
  });
});

test('in a joint configuration, a Region needs a majority in both sets of voters', async () => {
  const lab = await labOf(7, { stores: 5, settings: { 'replication.max-replicas': 5 } });
  await runAll(lab, ["wait until {region('r1').stores.length == 5 && quiet()}", 'wait 1s']);
  await runAll(lab, ['joint r1 -s3,-s4']);
  for (let i = 0; i < 100 && !isJoint(membersIn(lab.world, 1)); i++) await lab.run('wait 10ms');
  expect(isJoint(membersIn(lab.world, 1))).toBe(true);
  await runAll(lab, ['kill s1', 'kill s2']);
  expect(regionStatus(lab.world, 1).kind).toBe('no-majority');
});

test('two worlds keep their own maps', () => {
  const one = worldOf(deadStore);
  const other = worldOf(split);
  const map = mapRegions(one);
  expect(mapRegions(other)).not.toEqual(map);
  expect(mapRegions(one)).toBe(map);
});
