// Tests that a shared Traffic run opens as Traffic.

import { expect, test } from 'vitest';
import { writeRecording } from '../../lab/recording/recording-format.ts';
import { firstTraffic } from '../../lab/sample-data/initial-traffic.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import { openPage, reload } from '../../testing/dom/open-page.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';

test('a shared Traffic run can be left for the user’s own cluster, even after a reload', async () => {
  const shared = await firstTraffic({ edition: NEWEST_EDITION, seed: 5, cluster: TRAFFIC_CLUSTER });
  const first = await openPage('?bench');
  const own = JSON.parse(await first.lab.export()).seed;
  await first.dropFiles({ 'run.json': writeRecording(shared) });
  expect(first.has('Leave Traffic')).toBe(true);
  const page = await reload(first);
  expect(JSON.parse(await page.lab.export()).seed).toBe(5);
  await page.click('Leave Traffic');
  expect(page.has('Leave Traffic')).toBe(false);
  expect(JSON.parse(await page.lab.export()).seed).toBe(own);
});
