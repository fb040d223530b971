// Tests what the page shows in unusual session states, instead of or next to the picture. It must never be blank or a
// dead end.

import { expect, test, type Page } from './support/test.ts';
import { ringFixture } from '../src/testing/fixtures/ring-fixture.ts';
import { axeFindings, smallTexts, sendStaticPage } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { noticeBar } from './support/bench.ts';

const { records } = ringFixture();
const at = 13_705_000;

/** Shows a static picture with the given session state. */
async function open(page: Page, state: Record<string, unknown>): Promise<void> {
  await sendStaticPage(page, { records, at, state });
}

const PHASES = [
  {
    phase: { name: 'elsewhere' },
    says: 'This cluster is open in another tab',
    first: 'New cluster',
    then: 'Reload the page',
  },
  {
    phase: { name: 'newer', where: 'loom/c1/session' },
    says: 'A newer version of Loom wrote this data',
    first: 'Reload the page',
    then: 'New cluster',
  },
  {
    phase: { name: 'failed', why: 'bug', reason: 'TypeError: network.latency: 30.5' },
    says: 'Loom stopped because of a bug',
    first: 'Reload the page',
    then: 'New cluster',
  },
  {
    phase: { name: 'failed', why: 'storage-full', reason: 'QuotaExceededError' },
    says: 'The browser’s storage is full',
    first: 'Reload the page',
    then: 'New cluster',
  },
];

for (const { phase, says, first, then } of PHASES)
  test(`shows a message instead of a blank page: ${says}`, async ({ page }) => {
    await open(page, { phase });
    await expect(page.getByRole('heading', { name: says })).toBeVisible();
    // The most likely next action comes first, and other clusters are always offered.
    await expect(page.locator('.page-actions .button').first()).toHaveText(first);
    await expect(page.locator('.page-actions .button').nth(1)).toHaveText(then);
    await expect(page.getByRole('heading', { name: 'Or open one of these' })).toBeVisible();
    await shootThemes(page, says);
    expect(await smallTexts(page)).toEqual([]);
    expect(await axeFindings(page)).toEqual([]);
  });

test('notices appear next to the picture without covering it', async ({ page }) => {
  await open(page, {
    phase: { name: 'rerunning', whose: 'own', done: 3_000_000, of: 9_000_000 },
    storage: { kind: 'memory', reason: 'A private window.' },
    playing: true,
    behind: 4,
    notices: [{ id: 1, kind: 'node-died', node: 's2', reason: 'gone' }],
  });
  await expect(page.getByText('4× slower than asked')).toBeVisible();
  await expect(page.getByRole('progressbar', { name: 'Replayed' })).toBeVisible();
  const stage = await page.locator('.stage').boundingBox();
  const notices = await noticeBar(page).boundingBox();
  expect((stage?.y ?? 0) + (stage?.height ?? 0)).toBeLessThanOrEqual((notices?.y ?? 0) + 1);
  await noticeBar(page).getByRole('button', { name: '3 notices' }).click();
  await expect(page.getByText('This cluster is only in memory.')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Restart Store 2' })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test('records that cannot be processed lead to an error page', async ({ page }) => {
  await sendStaticPage(page, { records: records.slice(3), at });
  await expect(page.getByRole('heading', { name: 'This screen could not be shown' })).toBeVisible();
  await page.getByText('Details for a bug report').click();
  await expect(page.getByText(/record \d+ is folded where/)).toBeVisible();
});
