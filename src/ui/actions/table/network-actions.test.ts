// Tests the actions on a network link between two zones.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { linkActions } from './network-actions.ts';

test('a link between distant zones counts as slow only above their latency', async () => {
  const lab = await labOf(7, { settings: { 'network.zones': 3 } });
  const labels = () =>
    linkActions(lab.world, { type: 'link', from: 's1', to: 's3', both: true }).map(
      ({ label }) => label,
    );
  await runAll(lab, ['latency zone=west zone=east 500ms']);
  expect(labels()).toContain('Slow');
  await runAll(lab, ['latency s1 s3 900ms']);
  expect(labels()).toContain('Normal speed');
});
