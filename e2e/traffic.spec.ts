// Traffic with real workers and disks: the way in and back, and the clicks that lead from a calm cluster to a hot Region.

import { byPalette, fromClusterMenu, noticeBar, showView, story } from './support/bench.ts';
import { openLoom, openStopped, reload, run } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 660 } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const action = (page: Page, name: string) =>
  page.getByRole('region', { name: 'Try' }).getByRole('button', { name });

/** It leaves time stopped. */
async function expectCluster(
  page: Page,
  name: string,
  clock: Record<string, unknown>,
): Promise<void> {
  await expect(page.locator('.cluster-name')).toHaveText(name);
  await settled(page);
  expect(await page.evaluate(() => window.lab.status())).toMatchObject(clock);
  await page.evaluate(() => window.lab.stop());
  await expect(action(page, 'Traffic')).toHaveAttribute('aria-pressed', `${name === 'Traffic'}`);
  expect(new URL(page.url()).searchParams.has('traffic')).toBe(name === 'Traffic');
}

const REAL = { speed: 1_000_000, autoPace: false };
const OWN = { speed: 40_000, autoPace: true, playing: false };

test('Traffic and your own cluster each keep their state and speed, on every way between them', async ({
  page,
}) => {
  const recording = () => page.evaluate(() => window.lab.export());
  await openStopped(page, '?bench&seed=7');
  for (const line of ['put mine 1', 'speed 40ms']) await run(page, line);
  await action(page, 'Traffic').click();
  await expectCluster(page, 'Traffic', { ...REAL, playing: true, cluster: { seed: 7 } });
  await expect(page).toHaveTitle('Traffic · Loom');
  await action(page, 'Add a store').click();
  await page.goBack();
  await expectCluster(page, 'Cluster 1', OWN);
  await page.goForward();
  await expectCluster(page, 'Traffic', REAL);
  await expect(noticeBar(page)).toContainText('from your last visit');
  await action(page, 'Traffic').click();
  await expectCluster(page, 'Cluster 1', OWN);
  expect(await recording()).toContain('mine');
  await byPalette(page, 'Traffic');
  await expectCluster(page, 'Traffic', REAL);
  await showView(page, 'Keys');
  await reload(page);
  await expectCluster(page, 'Traffic', REAL);
  expect(await recording()).toContain('"s4"');
  const load = () => page.evaluate(async () => (await window.lab.state()).clients['c1']?.load);
  expect(await load()).not.toBeNull();
  await showView(page, 'Cluster');
  await fromClusterMenu(page, 'Start over');
  expect(await recording()).not.toContain('"s4"');
  expect((await page.evaluate(() => window.lab.clusters.list())).clusters).toHaveLength(2);

  await test.step('five minutes without a touch stop it', async () => {
    await page.evaluate(() => {
      const now = performance.now.bind(performance);
      let ahead = 0;
      const timer = setInterval(() => (ahead += 301_000), 500);
      addEventListener('pointerdown', () => clearInterval(timer), true);
      performance.now = () => now() + ahead;
      return window.lab.play();
    });
    await expect(noticeBar(page)).toContainText('Traffic stopped by itself');
    await expect(story(page)).not.toContainText('You stopped');
    await button(page, 'Go on').click();
    await expectCluster(page, 'Traffic', { playing: true });
  });

  await test.step('a newcomer gets a link’s workbench at real speed', async () => {
    const link = JSON.stringify(await page.evaluate(() => window.lab.run('link')));
    await page.evaluate(() => [localStorage, sessionStorage].forEach((each) => each.clear()));
    await openLoom(page, `?host=one${/#m=[^"\\ ]+/.exec(link)?.[0]}`);
    await expectCluster(page, 'From a link', REAL);
  });
});
