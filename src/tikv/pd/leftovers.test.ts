// Tests when PD lets a store delete a leftover replica, whose keys now belong to newer Regions (its successors).

import { expect, test } from 'vitest';
import { settingsFrom } from '../config.ts';
import type { Region } from '../raftstore/region.ts';
import { newFlow } from './flow.ts';
import { successorsOf } from './leftovers.ts';
import { RegionTree } from './regions.ts';
import { StoreList } from './stores.ts';

const regionOf = (id: number, [startKey, endKey]: readonly [string, string], version: number) => ({
  id,
  startKey,
  endKey,
  epoch: { version, confVer: 1 },
  peers: [1, 2, 3].map((storeId) => ({ id: 10 * id + storeId, storeId, role: 'Voter' }) as const),
});

const SOURCE = regionOf(5, ['c', 'm'], 2);
const MERGED = regionOf(1, ['c', ''], 4);

/** Returns PD's answer when S3 asks whether it may delete its replica of the source Region. */
function answer(known: readonly Region[], { others = [] as Region[], connected = [1, 2, 3] } = {}) {
  const regions = new RegionTree(
    known.map((region) => ({
      region,
      leader: region.peers[0] ?? null,
      term: 6,
      pending: [],
      down: [],
      flow: newFlow(),
    })),
  );
  const stores = new StoreList(() => ({ disconnect: 1, down: 2 }), []);
  for (const id of connected) stores.recordContact(id, 0, null);
  const place = { regions, stores, now: 0, settings: settingsFrom({}) };
  return successorsOf({ type: 'check-leftover', store: 3, region: SOURCE, others }, place);
}

test('newer Regions that hold all its keys are the successors of a replica', () => {
  expect(answer([MERGED])).toEqual([1]);
  expect(answer([regionOf(7, ['', 'f'], 5), regionOf(1, ['f', 'm'], 5)])).toEqual([7, 1]);
});

test('a replica from a split that PD has not heard of stays', () => {
  expect(answer([regionOf(1, ['', ''], 1)])).toEqual([]);
  expect(answer([regionOf(1, ['m', ''], 2)])).toEqual([]);
});

test.each<[string, string]>([
  ['c', 'f'],
  ['f', ''],
])('a replica stays if PD knows a successor only from %j to %j', (from, to) => {
  expect(answer([regionOf(7, [from, to], 5)])).toEqual([]);
});

test('a replica stays while a merge target on its store has yet to apply the merge', () => {
  const target = regionOf(1, ['m', ''], 2);
  expect(answer([MERGED], { others: [target] })).toEqual([]);
  const removed = { ...target, peers: target.peers.map((peer) => ({ ...peer, id: peer.id - 5 })) };
  expect(answer([MERGED], { others: [removed] })).toEqual([1]);
});

test('a replica stays if its successor has lost its leader or its majority', () => {
  expect(answer([MERGED], { connected: [2, 3] })).toEqual([]);
  expect(answer([MERGED], { connected: [1] })).toEqual([]);
});
