// Checks that the bars, sheets and notices around the cluster picture leave it whole on a phone, upright or on its side.

import { fromShareMenu, noticeBar } from './support/bench.ts';
import { openBench, SLOW_WRITE } from './support/bench-runs.ts';
import { openLoom, openStopped, run } from './support/live-page.ts';
import { openMoment } from './support/moments.ts';
import { settled } from './support/settled.ts';
import { faultsNow } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';

const TALL = { width: 390, height: 844 };
const SHORT = { width: 360, height: 640 };
const SIDEWAYS = { width: 844, height: 390 };
const PHONES = [TALL, SHORT, SIDEWAYS];

/** Names the cards that cannot be seen whole without scrolling. It runs in the page. */
function cutCards(): string[] {
  const cards = [...document.querySelectorAll('.replica-card')];
  if (cards.length === 0) return ['There are no cards'];
  return cards
    .filter((card) => {
      const { left, width, top, bottom } = card.getBoundingClientRect();
      return [top + 2, bottom - 2].some(
        (y) => !document.elementFromPoint(left + width / 2, y)?.closest('.cluster-scroll'),
      );
    })
    .map((card) => `${card.getAttribute('aria-label')} is cut`);
}

async function expectWholePicture(page: Page, state: string, sizes = PHONES): Promise<void> {
  await page.mouse.move(-1, -1);
  for (const size of sizes) {
    await page.setViewportSize(size);
    const faults = (await faultsNow(page)).map(({ what }) => what);
    const found = [...(await page.evaluate(cutCards)), ...faults];
    expect.soft(found, `${state} at ${size.width}×${size.height}`).toEqual([]);
  }
  await page.setViewportSize(TALL);
  await settled(page);
}

test('the workbench shows every replica under a headline, with Why, and from a link', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openBench(page, 3, SLOW_WRITE);
  await expectWholePicture(page, 'A slow write');
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  await expectWholePicture(page, 'Why');
  await page.getByRole('button', { name: 'Close Why' }).click();

  await fromShareMenu(page, /link/i);
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  await openStopped(page, `?bench&host=one${hash}`);
  await expect(noticeBar(page)).toContainText('This is a shared run.');
  await expectWholePicture(page, 'A shared run');
});

test('a long headline leaves the picture whole', async ({ page }) => {
  await openBench(page, 3, []);
  await page.getByRole('button', { name: 'Move money' }).click();
  await settled(page);
  await run(page, 'wait 4s');
  await expectWholePicture(page, 'A transfer');
});

test('Traffic shows its replicas beside a notice', async ({ page }) => {
  await openLoom(page, '?traffic&host=one&storage=memory&seed=1');
  await page.evaluate(() => window.lab.stop());
  await run(page, 'wait 5s');
  await expect(noticeBar(page)).toContainText('only in memory');
  await expectWholePicture(page, 'Traffic');
});

test('a lesson’s timeline leaves the picture whole', async ({ page }) => {
  await openMoment(page, { scene: 'wrong-total', place: 'step=1' });
  await page.getByRole('button', { name: 'Timeline' }).click();
  await expectWholePicture(page, 'A lesson', [TALL, SIDEWAYS]);
});

test('the bank challenge shows its task and its picture with the timeline', async ({ page }) => {
  await openMoment(page, { scene: 'wrong-total', place: 'step=99' });
  for (const size of PHONES) {
    await page.setViewportSize(size);
    const toggle = page.getByRole('button', { name: 'Timeline' });
    await toggle.click();
    await settled(page);
    const task = page.locator('.challenge .lesson-head + *');
    for (const part of [task, page.locator('.deck'), page.locator('.replica-card').first()])
      await expect.soft(part, `at ${size.width}`).toBeInViewport({ ratio: 0.98 });
    await toggle.click();
  }
});

test.describe('by touch', () => {
  test.use({ hasTouch: true, viewport: TALL });

  test('a replica leads to its log entries, whose cells are too small for a finger', async ({
    page,
  }) => {
    await openBench(page, 3, ['put ann 1', 'wait 1s', 'put bob 2', 'wait 1s']);
    await page.locator('[data-cell="s2 1"] .role-disc').tap();
    await page.getByRole('button', { name: /Entry 8/ }).tap();
    await expect(page.getByText('bob = 2').last()).toBeVisible();
    await page.getByRole('button', { name: /Entry 7/ }).tap();
    await expect(page.getByRole('heading', { name: /Entry 7/ })).toBeVisible();
  });
});

test('a notice with several buttons stays clear of the actions, although the screen has to scroll', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await openStopped(page, '?bench&seed=7&host=one&storage=memory');
  for (const line of ['wait 3s', 'requests transfers', 'wait 3s', 'tune region-size 12', 'wait 1s'])
    await run(page, line);
  await page.keyboard.press('ControlOrMeta+z');
  const button = await noticeBar(page).getByRole('button', { name: 'Redo' }).boundingBox();
  const actions = await page.getByRole('region', { name: 'Try' }).boundingBox();
  expect(button!.y + button!.height).toBeLessThanOrEqual(actions!.y);
});

test.describe('on a phone of 390×780', () => {
  test.use({ viewport: { width: 390, height: 780 } });

  test('Tune leaves Play on the screen, and an arrow points to the stores that do not fit', async ({
    page,
  }) => {
    await openBench(page, 3, ['put ann 1', 'wait 1s', 'tune replicas 5', 'wait 5s']);
    await page.locator('.tune-button').click();
    await expect.soft(page.locator('.deck .transport')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.cluster-more')).toBeVisible();
    await page.locator('.cluster-scroll').evaluate((box) => box.scrollTo(0, box.scrollHeight));
    await expect(page.locator('.cluster-more')).toBeHidden();
  });

  test('a transaction’s mode is whole beside four clients', async ({ page }) => {
    await openBench(page, 3, ['requests transfers', 'wait 5s']);
    await page.locator('.view-menu').click();
    await page.getByRole('menuitemradio', { name: /^Transactions/ }).click();
    await page.locator('.steps-turn').getByRole('button', { name: 'c2', exact: true }).click();
    const mode = page.locator('.step-mode .ellipsis');
    await expect(mode).toContainText('c2');
    expect(await mode.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
  });

  test('a long notice has its buttons below its text', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await openBench(
      page,
      3,
      Array.from({ length: 60 }, (_, i) => `put key${i * 7919} ${i * 104729}`),
    );
    await fromShareMenu(page, /link/i);
    await expect(noticeBar(page)).toContainText('Copied a link');
    // Shorter labels, as in Chinese, fit beside the text on a narrower phone.
    for (const width of [390, 430, 470, 510]) {
      await page.setViewportSize({ width, height: 780 });
      const words = await noticeBar(page).locator('.notice-words').boundingBox();
      expect(words!.width).toBeGreaterThanOrEqual(220);
    }
  });
});
