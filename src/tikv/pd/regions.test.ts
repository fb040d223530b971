// Tests that the Region tree's cached totals of written and read bytes equal a fresh calculation.
import { expect, test } from 'vitest';
import { between, newRng } from '../../base/rng.ts';
import type { Region } from '../raftstore/region.ts';
import { newFlow } from './flow.ts';
import { RegionTree } from './regions.ts';

const peers = [{ id: 1, storeId: 1, role: 'Voter' }] as const;

test('the total flow equals the sum over all Regions, after any additions, removals and measurements', () => {
  const rng = newRng(7, 'pd');
  let most = 0;
  let summed = 0;
  let tree = new RegionTree([]);
  for (let step = 1; step <= 2000; step++) {
    const a = between(rng, 0, 9);
    const b = between(rng, 0, 9);
    const region: Region = {
      id: between(rng, 1, 12),
      startKey: `k${10 + Math.min(a, b)}`,
      endKey: `k${11 + Math.max(a, b)}`,
      epoch: { confVer: 1, version: step },
      peers,
    };
    const leader = peers[0];
    if (between(rng, 0, 2) === 0) tree.learn({ region, leader, term: 6 });
    const rates = {
      writtenBytes: between(rng, 0, 999),
      writtenKeys: 1,
      readBytes: between(rng, 0, 999),
      readKeys: 1,
      readQueries: 1,
    };
    tree.measure(between(rng, 1, 12), { pending: [], down: [], flow: { ...newFlow(), rates } });
    if (step % 500 === 0) tree = new RegionTree(tree.save());
    const sum = (count: 'writtenBytes' | 'readBytes') =>
      tree.all().reduce((total, { flow }) => total + flow.rates[count], 0);
    const taken = { write: sum('writtenBytes'), read: sum('readBytes') };
    expect(tree.totalBytes).toEqual(taken);
    summed += taken.write;
    most = Math.max(most, tree.size);
  }
  expect(most).toBeGreaterThan(2);
  expect(summed).toBeGreaterThan(0);
});
