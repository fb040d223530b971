// Tests the topic overlays on the cluster and Logs pictures: their highlights, the delays between zones, and a store's
// power switch.

import { openMoment } from './support/moments.ts';
import { truncatedTexts } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

const openStep = (page: Page, scene: string, step: number) =>
  openMoment(page, { scene, place: `step=${step}` });

const MARKED = [
  ['first-split', 2, 'mark:cut', ['cut before dee']],
  ['txn-async', 5, 'mark:checks', ['c2 found the lock', 'c2 found the lock']],
  ['txn-async', 1, 'mark:records', ['commit_ts 3', 'commit_ts 3']],
  ['txn-async-recovery', 7, 'lock:eve', ['no lock']],
  ['follower-read', 3, 'mark:read-index', ['read index']],
  ['follower-read', 4, 'mark:read', ['waits for entry 8']],
  ['new-leader-read', 2, 'mark:data', ['ann2', 'ann1', 'ann1']],
] as const;

test('each highlight shows its label', async ({ page }) => {
  for (const [scene, step, ref, texts] of MARKED) {
    await openStep(page, scene, step);
    const targets = page.locator(`.stage :is([data-names~="${ref}"], [data-ref~="${ref}"])`);
    await expect(targets.filter({ visible: true }), `${scene}: ${ref}`).toContainText(texts);
  }
});

test('each zone has a frame and a delay, and a store can be switched off and on', async ({
  page,
}) => {
  await openStep(page, 'three-zones', 7);
  await expect(page.locator('.zone-name')).toHaveText([/z1/, /z2.*20\sms/, /z3.*80\sms/]);
  await expect(page.locator('.group-frame')).toHaveCount(3);
  await expect(page.locator('.lesson-try')).toContainText('Click a store');
  const verdict = page.locator('.picture-verdict');
  const store = page.locator('.store-head[data-node=s3]');
  await store.click();
  await expect(verdict).toContainText('S1 and S5');
  await store.press('Enter');
  await expect(verdict).toContainText('S1 and S3');

  await page.setViewportSize({ width: 390, height: 760 });
  await settled(page);
  await expect(page.locator('.replica-card')).toHaveCount(3);
  expect(await truncatedTexts(page)).toEqual([]);
});

test('the highlight of a dead client has the color of its border', async ({ page }) => {
  await openStep(page, 'txn-two-keys', 5);
  const client = page.locator('.actor[data-mark=down]');
  const border = await client.evaluate((card) => getComputedStyle(card).borderColor);
  await expect(client).toHaveCSS('outline-color', border);
});
