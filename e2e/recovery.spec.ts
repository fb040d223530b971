// Tests unsafe recovery in the page: it shows what will be lost, asks for confirmation, and tracks PD's stages.

import { expect, test } from './support/test.ts';
import { card, chooseByKey, promptOf, type } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';

const BEHIND =
  'wait 3s; split f; wait 2s; split p; wait 3s; put ann 100; put joe 30; put zoe 5; wait 1s; isolate s1; wait 4s; put ann 60; wait 1s; put kim 40; wait 2s; kill s2; kill s3; heal; wait 1s';

test('the page asks for confirmation before a recovery that loses writes', async ({ page }) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  await run(page, 'config set schedule.max-merge-region-keys 0');
  for (const line of BEHIND.split('; ')) await run(page, line);
  const view = page.getByRole('dialog');
  const button = (name: string | RegExp) => view.getByRole('button', { name });

  await type(page, 'unsafe remove-failed-stores 2,3');
  await expect(view).toHaveAccessibleName(
    'S2 and S3 still have their disks. Restart them instead.',
  );
  await expect(button('Not now')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(view).toBeHidden();
  expect(await page.evaluate(async () => (await window.lab.state()).recovery.run)).toBeNull();

  for (const line of ['destroy s2', 'destroy s3']) await run(page, line);
  await page.getByRole('button', { name: 'Recover…' }).click();
  await run(page, 'kill pd1');
  await expect(view).toContainText('PD is not available');
  await shoot(page, 'recovery-without-pd');
  await button('Restart PD').click();
  await run(page, 'wait 5s');
  await page.locator('.try-next').getByText('Recover the Regions').click();
  await expect(view).toHaveAccessibleName('Recovery will lose two confirmed writes.');
  await expect(view.getByRole('heading', { level: 4 })).toHaveText([
    'ann goes back to 100',
    'kim disappears',
    'Nothing is lost',
  ]);
  await expect(view.getByText('survives', { exact: true })).toHaveCount(3);
  await expect(view.getByRole('gridcell', { name: /was on disk/ })).toHaveCount(6);
  await expect(button(/^ann, /)).toHaveText([/100/, /60/, /60/]);
  await expect(view.getByText('lost', { exact: true })).toHaveCount(4);
  // The “lost” label must appear below its key. Above the key, it would cover the card's header.
  const [tag, key] = await Promise.all(
    [view.getByText('lost', { exact: true }).first(), button(/^ann, /).nth(1)].map((it) =>
      it.boundingBox(),
    ),
  );
  expect(tag?.y).toBeGreaterThan(key?.y ?? Infinity);
  await expect(button('Show when ann = 60 was confirmed')).toBeVisible();
  expect(await axeFindings(page, view)).toEqual([]);
  await shoot(page, 'recovery');

  // A paused survivor blocks the recovery, no matter how fast time runs.
  await run(page, 'pause s1');
  await expect(view).toContainText('S1 cannot answer PD');
  await button('Recover and lose two writes').click();
  await button('Abort the recovery').press('Enter');
  await expect(view).toContainText('because you aborted it');
  await run(page, 'resume s1');
  await expect(view).toHaveAccessibleName('The cluster has not recovered.');
  await run(page, 'cut s1 pd1');
  await button('Recover and lose two writes').click();
  await expect(view).toContainText('PD asks the surviving stores');
  await button('Heal the network').click();
  await run(page, 'wait 3s');
  await expect(view).toHaveAccessibleName('S1 is serving again. Two confirmed writes are lost.');
  await expect(view).toContainText('Three Regions have a majority again.');
  await expect(view).not.toContainText(/no leader|no majority/);
  await button('Add two stores').click();
  await expect
    .poll(() => page.evaluate(async () => 's5' in (await window.lab.state()).nodes))
    .toBe(true);
  expect(await page.evaluate(() => window.lab.status().violations)).toEqual([]);
  await page.keyboard.press('/');
  await promptOf(page).fill('recover');
  const show = page.getByRole('option', { name: 'Show the recovery' });
  await expect(show).toHaveCount(1);
  await show.click();
  await expect(page.locator('.recovery-shown')).toContainText(/The recovery lost .*ann = 60/);
});

/**
 * Leaves the last copy on S3, which has been removed from the Region. Neither S3 nor PD knows, because S2's message is
 * held back.
 */
const AT_RISK = [
  'config set schedule.replica-schedule-limit 0; config set schedule.region-schedule-limit 0',
  'config set schedule.leader-schedule-limit 0; wait 3s; transfer-leader r1 s1; join s4; join s5; put ann 1; wait 1s',
  'kill s3; hold region-heartbeat; add-peer r1 s4; wait 1s; remove-peer r1 s3; wait 1s',
  'add-peer r1 s5; wait 1s; remove-peer r1 s2; wait 1s; destroy s1; destroy s4; destroy s5',
  'hold all from s2 to s3; restart s3; wait 4s',
].flatMap((lines) => lines.split('; '));

test('the page makes no promise that a delayed message could break', async ({ page }) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  for (const line of AT_RISK) await run(page, line);
  await expect(page.getByText('your replica was removed').first()).toBeAttached();
  const recording = await page.evaluate(() => window.lab.export());
  const view = page.getByRole('dialog');
  const press = (name: string) => page.getByRole('button', { name }).click();

  await type(page, 'unsafe remove-failed-stores 1,4,5');
  await expect(view).toHaveAccessibleName('What recovery will lose is not certain yet.');
  await shootThemes(page, 'recovery-uncertain');
  await expect(view.getByRole('heading', { level: 4 })).toHaveText('These keys may be lost');
  await expect(view).toContainText('1 of 3 replicas');
  for (const line of ['release all from s2 to s3', 'wait 1s']) await run(page, line);
  await press('Recover anyway');
  await expect(view.getByRole('alert')).toContainText('The forecast has changed');
  await expect(view).toHaveAccessibleName('Recovery will lose one confirmed write.');
  await shoot(page, 'recovery-changed');
  await press('Not now');

  await page.evaluate((text) => window.lab.import(text), recording);
  await type(page, 'unsafe remove-failed-stores 1,4,5');
  await press('Recover anyway');
  await expect(view).toContainText('PD asks the surviving stores');
  await run(page, 'wait 5s');
  await expect(view).toHaveAccessibleName(/serving again. No/);
});

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  test('a recovery started by a script is shown, and can be aborted', async ({ page }) => {
    await openStopped(page, '?seed=2&host=one&storage=memory');
    // A paused survivor never reports, so the recovery stays at its first stage.
    const lines =
      'wait 3s; destroy s2; destroy s3; wait 5s; pause s1; unsafe remove-failed-stores 2,3; wait 100ms';
    for (const line of lines.split('; ')) await run(page, line);
    const view = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Show the recovery' }).tap();
    await expect(view).toContainText('PD asks the surviving stores');
    expect(await axeFindings(page, view)).toEqual([]);
    await shoot(page, 'recovery-stages');
    await view.getByRole('button', { name: 'Abort the recovery' }).tap();
    await expect(view).toContainText('because you aborted it');
    await view.getByRole('button', { name: 'Close' }).tap();
    for (const line of ['resume s1', 'wait 3s']) await run(page, line);
    await chooseByKey(page, card(page, 's1'), 'Show the recovery');
    await expect(view).toHaveAccessibleName('The last unsafe recovery');
    await expect(view).toContainText('Unsafe recovery failed');
  });
});
