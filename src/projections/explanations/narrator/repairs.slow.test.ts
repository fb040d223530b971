// Tests that a new store which replaces a lost one is narrated as a repair, and not as the cluster's growth.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { pdCard } from '../../pictures/cluster/pd-card.ts';
import { narrate } from './narrate.ts';

const RECOVERY = [
  'destroy s2',
  'destroy s3',
  'wait 4s',
  'unsafe remove-failed-stores s2,s3',
  'wait 5s',
];

/** Runs the lines, and returns the headlines and the labels of PD's card during the next six seconds. */
async function saidAfter(lines: string[]): Promise<string[]> {
  const lab = await labOf(2, { clients: 1 });
  await runAll(lab, ['put ann 100', 'wait 4s', ...lines]);
  const said = new Set<string>();
  for (let i = 0; i < 300; i += 1) {
    await lab.run('wait 20ms');
    said.add(narrate(lab.world, lab.conductor.now).what).add(pdCard(lab.world, lab.world.at).doing);
  }
  return [...said];
}

test.each([
  [[...RECOVERY, 'join s4', 'join s5'], 'copies Region 1 to S5'],
  [['destroy s3', 'wait 60s', 'join s4'], 'replaces S3 with S4 in Region 1'],
])('after %j, the new store repairs the Region', async (lines, card) => {
  const said = await saidAfter(lines);
  expect(said).toEqual(expect.arrayContaining([expect.stringContaining('to repair'), card]));
  expect(said.join('\n')).not.toMatch(/share of the data|moves Region/);
});

test('emptying a healthy store is a move, and no repair', async () => {
  const said = await saidAfter(['join s4', 'wait 1s', 'store delete s3']);
  expect(said).toContain('moves Region 1 from S3 to S4');
  expect(said.join('\n')).not.toMatch(/repair|replaces/);
});
