// Tests the “When was it decided?” screen: opening it from “Why?”, the palette or a link, its result, and the runs behind
// that result.

import { readFileSync } from 'node:fs';
import type { ClusterLab } from '../src/lab/lab.ts';
import { measureOdds } from '../src/package/odds.ts';
import { played, SPLIT_VOTE } from '../src/testing/fixtures/odds-runs.ts';
import { fromBar, nodeOf } from './support/bench.ts';
import { commands, palette, press, promptOf } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings, scrolls } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';

test.describe.configure({ timeout: 400_000 });

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const headline = (page: Page): Locator => page.getByRole('heading', { level: 1 });
const waitUntilDone = (page: Page): Promise<void> =>
  page.locator('[data-stage=done]').waitFor({ timeout: 300_000 });

function fragmentOf(lab: ClusterLab): string {
  const link = lab.link();
  if (!link.ok) throw new Error(link.reason);
  return link.fragment;
}

test('Why links to the odds of a split vote, which link to both runs and back', async ({
  page,
}) => {
  const lab = await played(SPLIT_VOTE, { seed: 7 });
  const hash = lab.hash();
  await openStopped(page, `?bench&host=one${fragmentOf(lab)}`);
  await fromBar(nodeOf(page, 's1'), 'Why?');
  await expect(button(page, 'When was it decided?')).toBeInViewport({ ratio: 1 });
  await shoot(page, 'odds-why');
  await button(page, 'When was it decided?').click();
  await expect(page).toHaveURL(/\?odds=split-vote.*#m=/);
  await page.locator('[data-points]:not([data-points="0"])').waitFor({ timeout: 60_000 });
  await shoot(page, 'odds-running');
  await button(page, 'Cancel').press('Enter');
  await expect(headline(page)).toBeFocused();
  await button(page, 'Continue').press('Enter');
  await waitUntilDone(page);
  await expect(headline(page)).toHaveText('The odds jumped 2.1 s before you killed S3.');
  const chart = page.getByRole('img', { name: /^Odds of a split vote/ });
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(chart).toContainText('Biggest step: S1 draws a timeout of 11 ticks');
    expect(await axeFindings(page)).toEqual([]);
    expect(await scrolls(page)).toBe(false);
    await shootThemes(page, `odds-${width}`);
  }

  await button(page, /^Watch from 1\.91/).click();
  await expect(page.getByTestId('clock')).toContainText('1.91');
  await expect(page.getByRole('region', { name: 'This run' })).toContainText('S1 drew');
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
  await page.goBack();
  await button(page, 'Watch a run without a split').click();
  await expect(page.getByTestId('clock')).toContainText('1.90');
  expect((await commands(page)).map(({ type }) => type)).toEqual(['reseed', 'kill']);
  await shoot(page, 'odds-other-way');
  await page.goBack();
  await button(page, 'Show as a table').click();
  await expect(page.getByRole('row', { name: /too slow/ })).toContainText('100%');
  expect(await axeFindings(page)).toEqual([]);
  await button(page, 'Back to your run').click();
  await expect(page).toHaveURL(/\?bench/);
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
});

test('the palette measures the odds of any condition, and one that does not depend on chance links to What if', async ({
  page,
}) => {
  await openStopped(page, '?bench&host=one&seed=7');
  for (const line of ['wait 10ms', 'kill s1', 'wait 10ms']) await run(page, line);
  await press(page, '/');
  await promptOf(page).fill('decided');
  await expect(palette(page).getByRole('option', { selected: true })).toContainText('the odds');
  await promptOf(page).press('Enter');
  await expect(page.getByRole('main')).toContainText('This run has no election');
  const condition = page.getByRole('textbox', { name: 'Condition' });
  await condition.fill("stor('s1').up");
  await condition.press('Enter');
  await expect(condition).toHaveAccessibleDescription(/store/);
  await shoot(page, 'odds-refused');
  await condition.fill("!store('s1').up");
  await condition.press('Enter');
  await waitUntilDone(page);
  await expect(headline(page)).toContainText('Chance played no part');
  await button(page, 'Run 400 more each').click();
  await waitUntilDone(page);
  await expect(page.getByRole('main')).toContainText('all 800 runs');
  await shoot(page, 'odds-no-chance');
  await button(page, 'Ask “What if”').click();
  await expect(page.getByRole('dialog', { name: /^What if you had not killed S1/ })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a link gives the same odds as the library, and can be shared again', async ({ page }) => {
    const lab = await played(['wait 2500ms']);
    const fragment = fragmentOf(lab);
    await page.goto(`/?odds=failed-op&host=one${fragment}`);
    await expect(page.getByRole('main')).toContainText('no such operation');
    await page.getByRole('combobox', { name: 'Outcome' }).tap();
    await shoot(page, 'odds-chooser');
    await page.getByRole('option', { name: /wins the election/ }).tap();
    await waitUntilDone(page);
    await shoot(page, 'odds-elected');
    const measured = await measureOdds(lab.export(), { outcome: 'elected' });
    for (const kind of ['csv', 'svg'] as const) {
      const download = page.waitForEvent('download');
      await button(page, kind).tap();
      expect(readFileSync(await (await download).path(), 'utf8')).toBe(measured[kind]);
    }
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await button(page, 'Share').tap();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toContain(`?odds=elected%3Ar1%3A6${fragment}`);
    await page.goto(`/?odds${fragment.slice(0, -20)}`);
    await expect(page.getByRole('main')).toContainText('The end of this link is missing.');
  });
});
