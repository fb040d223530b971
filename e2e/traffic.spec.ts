// Tests the Traffic view with real workers and disks: entering and leaving it, and the clicks that take a lightly loaded
// cluster to a hot Region.

import type { Locator } from 'playwright/test';
import {
  byPalette,
  fromClusterMenu,
  noticeBar,
  showView,
  sidePanel,
  story,
} from './support/bench.ts';
import { openLoom, openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { faultsAtEverySize, SIZES } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';

test.use({ viewport: SIZES[1] });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const action = (page: Page, name: string) =>
  page.getByRole('region', { name: 'Try' }).getByRole('button', { name });

/** Expects this cluster to be open with these clock settings, and then pauses it. */
async function expectCluster(
  page: Page,
  name: string,
  clock: Record<string, unknown>,
): Promise<void> {
  await expect(page.locator('.cluster-name')).toHaveText(name);
  await settled(page);
  expect(await page.evaluate(() => window.lab.status())).toMatchObject(clock);
  await page.evaluate(() => window.lab.stop());
  // The only link in these tests shares a run of Traffic.
  const isTraffic = name === 'Traffic' || name === 'From a link';
  await expect(page.locator('.requests-traffic')).toHaveText(
    isTraffic ? 'Leave Traffic' : 'Traffic',
  );
  expect(new URL(page.url()).searchParams.has('traffic')).toBe(isTraffic);
}

const REAL_TIME = { speed: 1_000_000, autoPace: false };
const OWN_CLOCK = { speed: 40_000, autoPace: true, playing: false };

test('Traffic and the user’s cluster each keep their state and speed, however the user switches between them', async ({
  page,
}) => {
  const recording = () => page.evaluate(() => window.lab.export());
  await openStopped(page, '?bench&seed=7');
  for (const line of ['put mine 1', 'begin', 'put open 1', 'speed 40ms']) await run(page, line);
  const hash = () => page.evaluate(() => window.lab.hash());
  const left = await hash();
  await page.locator('.requests-traffic').click();
  await expectCluster(page, 'Traffic', { ...REAL_TIME, playing: true, cluster: { seed: 7 } });
  await expect(page).toHaveTitle('Traffic · Loom');
  await action(page, 'Add a store').click();
  await page.goBack();
  await expectCluster(page, 'Cluster 1', OWN_CLOCK);
  await page.goForward();
  await expectCluster(page, 'Traffic', REAL_TIME);
  await expect(noticeBar(page)).toContainText('from your last visit');
  expect(await recording()).not.toContain('power-cut');
  await button(page, 'Leave Traffic').click();
  await expectCluster(page, 'Cluster 1', OWN_CLOCK);
  expect(await hash()).toBe(left);
  expect(await page.evaluate(() => window.lab.run('commit'))).toMatchObject({ ok: true });
  await byPalette(page, 'Open Traffic');
  await expectCluster(page, 'Traffic', REAL_TIME);
  await showView(page, 'Keys');
  await reload(page);
  await showView(page, 'Cluster');
  await expectCluster(page, 'Traffic', REAL_TIME);
  expect(await recording()).toContain('"s4"');
  const load = () => page.evaluate(async () => (await window.lab.state()).clients['c1']?.load);
  expect(await load()).not.toBeNull();
  await fromClusterMenu(page, 'Start over');
  expect(await recording()).not.toContain('"s4"');
  expect((await page.evaluate(() => window.lab.clusters.list())).clusters).toHaveLength(2);

  await test.step('Traffic stops after five idle minutes', async () => {
    await page.evaluate(() => {
      const now = performance.now.bind(performance);
      let ahead = 0;
      const timer = setInterval(() => (ahead += 301_000), 500);
      addEventListener('pointerdown', () => clearInterval(timer), true);
      performance.now = () => now() + ahead;
      return window.lab.play();
    });
    await expect(noticeBar(page)).toContainText('Time stopped by itself');
    await expect(story(page)).not.toContainText('You stopped');
    await button(page, 'Go on').click();
    await expectCluster(page, 'Traffic', { playing: true });
  });

  await test.step('a new user who opens a link gets the workbench at real-time speed', async () => {
    const link = JSON.stringify(await page.evaluate(() => window.lab.run('link')));
    await page.evaluate(() => [localStorage, sessionStorage].forEach((each) => each.clear()));
    await openLoom(page, `?host=one${/#m=[^"\\ ]+/.exec(link)?.[0]}`);
    await expectCluster(page, 'From a link', REAL_TIME);
  });
});

test('four clicks show a cluster scaling and then failing to, and the other tools work in Traffic', async ({
  page,
}) => {
  const headline = sidePanel(page).getByRole('heading').first();
  const click = async (target: Locator, seconds: number): Promise<void> => {
    await target.click();
    await settled(page);
    await run(page, `wait ${seconds}s`);
    await settled(page);
  };
  const status = () => page.evaluate(() => window.lab.status());
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openStopped(page, '?traffic');
  expect(await status()).toMatchObject({ ...REAL_TIME, otherClusters: 0 });
  await expect(story(page)).toContainText('You started the traffic');
  await run(page, 'wait 7s');
  await expect(headline).toHaveText('The cluster keeps up.');
  await click(button(page, 'More traffic'), 8);
  await expect(headline).toHaveText('One leader cannot keep up.');
  expect.soft(await axeFindings(page)).toEqual([]);
  // The network link to the leader is drawn across the leader's queue, and must not intercept this click.
  await page.getByRole('button', { name: /^S\d: \d\d wait.*where does the time go/ }).click();
  await expect(sidePanel(page).getByRole('img', { name: /goes: S\d’s queue/ })).toBeVisible();
  await button(page, 'Close Why').click();
  // The layout check ends at phone size, where the next step's button must be visible too.
  expect.soft(await faultsAtEverySize(page)).toEqual([]);
  await click(button(page, 'Split the data'), 15);
  await page.setViewportSize(SIZES[1]);
  await expect(headline).toHaveText('Every store copies every write.');
  await click(button(page, 'Add three stores'), 30);
  await expect(headline).toHaveText('Six stores share the work.');
  expect.soft(await faultsAtEverySize(page)).toEqual([]);
  await page.setViewportSize(SIZES[1]);
  await click(button(page, 'Try growing keys'), 8);
  await expect(headline).toHaveText('Every new key lands in the last Region.');
  await button(page, 'Kind of requests: writes · growing keys').click();
  await click(page.getByRole('menuitemradio', { name: 'all keys' }), 3);
  await click(action(page, 'Kill a leader'), 1);
  await expect(headline).toHaveText(/^S\d is down/);
  await click(story(page).getByRole('button', { name: /^Undo/ }), 1);
  await expect(story(page)).not.toContainText('You killed');
  for (const name of ['Write a key', 'Split a Region', 'Move money', 'Two at once']) {
    await click(action(page, name), 3);
    await expect.soft(page.getByText(/^Not possible/), name).toHaveCount(0);
  }
  // Switch back to the cluster, because the “Two at once” action opened the Transactions tab.
  await showView(page, 'Cluster');
  expect(await page.evaluate(() => window.lab.export())).not.toContain('"convert"');
  expect(await status()).toMatchObject({ ...REAL_TIME, violations: [] });
  await button(page, 'Course').click();
  await settled(page);
  await page.goBack();
  await button(page, 'Present').click();
  await expect(page.locator('.present .traffic-card')).toBeVisible();
  await page.keyboard.press('Escape');
  await button(page, 'Loom').click();
  await expect(page.getByRole('button', { name: /^Kill the leader/ })).toBeVisible();
});

test('a phone names the Regions’ columns', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openStopped(page, '?host=one&storage=memory&traffic');
  for (const line of ['wait 3s', 'try divide', 'wait 7s']) await run(page, line);
  await expect(page.locator('.column-keys').filter({ hasText: /\w/ })).toHaveCount(6);
});
