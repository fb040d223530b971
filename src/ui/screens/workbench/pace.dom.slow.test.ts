// Tests how fast time passes in the workbench: evenly at rest, and faster through a wait that the headline names.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openView } from '../../../testing/dom/view-pages.ts';

/** The virtual milliseconds that pass in this many real ones. */
async function passedIn(page: DomPage, ms: number): Promise<number> {
  const before = await page.lab.now();
  await page.wait(ms);
  return (await page.lab.now()) - before;
}

test('an idle cluster runs at a tenth of real speed, without hurrying between heartbeats', async () => {
  const page = await openView('regions', 'wait 1s', 'run');
  const passed = await passedIn(page, 4000);
  expect(passed).toBeGreaterThan(360);
  expect(passed).toBeLessThanOrEqual(410);
});

test('time hurries while the headline waits for an election, and not afterward', async () => {
  const page = await openView('regions', 'speed 40ms', 'kill s1', 'run');
  expect(await passedIn(page, 1000)).toBeGreaterThan(200);

  await page.run('stop', 'wait 4s', 'run');
  expect(await passedIn(page, 4000)).toBeLessThanOrEqual(165);
});
