// Tests how Regions are classified by how many more failures they can survive.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { shortfallsOf } from './availability.ts';

test('a Region has a voter to spare only if it can lose any one of them', async () => {
  const lab = await labOf(1, { stores: 5, settings: { 'replication.max-replicas': 5 } });
  const region = { working: ['s1', 's2', 's3', 's4'], hasMajority: true };
  await runAll(lab, ['wait 3s', 'kill s5']);
  expect(shortfallsOf(lab.world)).toMatchObject({ stopped: [], noSpare: [], reduced: [region] });
  // Only S1 still reaches a majority, so the Region can lose any store but that one.
  await runAll(lab, ['cut s2 s3', 'cut s2 s4', 'cut s3 s4']);
  expect(shortfallsOf(lab.world)).toMatchObject({ stopped: [], noSpare: [region], reduced: [] });
});
