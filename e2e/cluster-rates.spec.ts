// Tests the cluster picture under heavy load: its controls, the details that it omits during playback, and the usual
// gestures.

import { must } from '../src/base/assert.ts';
import { rangeButton } from './support/bench.ts';
import { card, fromContextMenu, commands, linesSince } from './support/gestures.ts';
import { layoutFaults } from './support/layout-faults.ts';
import { openStopped } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

async function run(page: Page, ...lines: string[]): Promise<void> {
  for (const line of lines)
    expect(await page.evaluate((it) => window.lab.run(it), line), line).toMatchObject({ ok: true });
  await settled(page);
}

/** Performs the gesture, and returns the commands that it issued as console lines. */
async function linesOf(page: Page, gesture: () => Promise<unknown>): Promise<string[]> {
  const { length } = await commands(page);
  await gesture();
  await settled(page);
  return linesSince(page, length);
}

test.beforeEach(async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const settings = ['cpu.request-time 20', 'region-max-keys 9000', 'region-max-size 900000'];
  await run(page, 'wait 4s', ...settings.map((it) => `config set ${it}`), 'load traffic 30/s');
});

test('each change of the traffic issues one command, on a desktop and on a phone', async ({
  page,
}) => {
  const button = (name: string) =>
    page.locator('.requests-card, .requests-sheet').getByRole('button', { name });
  const click = (name: string) =>
    linesOf(page, async () => {
      await button('Kind of requests').click();
      await page.getByRole('menuitemradio', { name, exact: true }).click();
    });
  const slider = page.getByRole('slider', { name: 'Requests a second' });
  const byKeys = async (): Promise<void> => {
    await slider.focus();
    for (let i = 0; i < 3; i++) await page.keyboard.down('ArrowRight');
    await page.keyboard.up('ArrowRight');
  };
  expect(await linesOf(page, byKeys)).toEqual(['load traffic 60/s']);
  const byDrag = () => slider.dragTo(button('Kind of requests'), { steps: 8 });
  expect(await linesOf(page, byDrag)).toEqual(['load traffic 200/s']);
  expect(await click('reads')).toEqual(['load traffic 200/s --reads 100%']);
  expect(await click('all replicas')).toEqual(['load traffic 200/s --reads 100% --path any']);
  expect(await click('writes')).toEqual(['load traffic 200/s']);
  expect(await linesOf(page, () => slider.press('Home'))).toEqual(['load stop']);
  expect(await click('writes')).toEqual(['load traffic 200/s']);
  await run(page, 'load traffic 7/s --reads 30%');
  await expect(button('Kind of requests')).toContainText('30% reads');
  await expect(slider).toHaveAttribute('aria-valuetext', '7 a second');

  await page.setViewportSize({ width: 390, height: 740 });
  await button('Requests: 7 a second').click();
  expect(await click('one key')).toEqual(['load traffic 7/s --reads 30% --keys one']);
  expect(await axeFindings(page, page.getByRole('dialog'))).toEqual([]);
  await button('Close').click();
  await run(page, 'load uniform 100/s');
  await expect(card(page, 'c1')).toContainText('reads and writes of random keys, 100 a second');
  expect(await page.evaluate(layoutFaults, undefined)).toEqual([]);
});

test('cards stay in place when messages reappear, and respond to the usual gestures', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await run(page, 'config set leader-schedule-limit 0', 'config set hot-region-schedule-limit 0');
  await run(page, 'split-at-leader r1 dan gus joe max sam', 'load traffic 200/s', 'wait 4s');
  await expect(card(page, 's3')).toContainText('ServerIsBusy');
  await expect(page.locator('.store-bar[data-of=s3]')).toHaveAccessibleName(/^S3: 100% busy/);
  await expect(page.locator('.store-queue[data-of=s3]')).toHaveText(/^\d+ wait$/);
  const cell = (store: string) => page.locator(`[data-cell="${store} 1"]`);
  const messages = page.locator('.flight-mark');
  await expect(messages.first()).toBeAttached();
  const place = must(await cell('s1').boundingBox(), 'a card');
  await run(page, 'speed 1s', 'run');
  await expect(page.locator('.flight-mark, .rim, .key-tile')).toHaveCount(0);
  expect(await cell('s1').boundingBox()).toEqual(place);
  expect(await axeFindings(page, page.locator('.stage'))).toEqual([]);
  await run(page, 'stop');
  expect(await page.evaluate(layoutFaults, undefined)).toEqual([]);

  const byDrag = () => cell('s3').dragTo(cell('s1'), { steps: 4 });
  expect(await linesOf(page, byDrag)).toEqual([expect.stringContaining('transfer-leader r1 s1')]);
  expect(await linesOf(page, () => fromContextMenu(page, card(page, 's2'), /^Kill/))).toEqual([
    'kill s2',
  ]);
  await expect(page.locator('.store-bar')).toHaveCount(2);
  await card(page, 's1').focus();
  for (const key of ['PageDown', 'Home', 'Enter']) await page.keyboard.press(key);
  await expect(rangeButton(page, 'before dan')).toHaveAttribute('aria-expanded', 'true');
  await expect(page.locator('.key-tile').first()).toBeVisible();
});
