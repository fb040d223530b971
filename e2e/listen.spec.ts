// Tests that a screen reader user can follow an election through the announcements and the status lists.

import { expect, test, type Page } from './support/test.ts';
import { openStopped } from './support/live-page.ts';
import { sidePanel, noticeBar } from './support/bench.ts';
import { settled } from './support/settled.ts';
import { axeFindings } from './support/screen-page.ts';

/** Collects every announcement from now on. */
async function collectAnnouncements(page: Page): Promise<() => Promise<string[]>> {
  await page.getByRole('status', { name: 'Latest events' }).evaluate((status) => {
    const heard: string[] = [];
    Object.assign(window, { heard });
    new MutationObserver(() => heard.push(status.textContent ?? '')).observe(status, {
      childList: true,
      characterData: true,
      subtree: true,
    });
  });
  return () => page.evaluate(() => (window as unknown as { heard: string[] }).heard);
}

test('the headline is announced once, and the cluster can be read one item at a time', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&storage=memory');
  const status = page.getByRole('status', { name: 'Latest events' });
  await expect(status).toHaveAttribute('aria-live', 'polite');
  const heard = await collectAnnouncements(page);
  await page.evaluate(() => window.lab.run('wait 3s'));
  await settled(page);
  await expect(status).toContainText(await sidePanel(page).getByRole('heading').innerText());

  // The current state can be read at any time, one entity at a time.
  const twin = page.getByRole('region', { name: 'The cluster in words' });
  const stores = twin.getByRole('list', { name: 'Stores' }).getByRole('listitem');
  await expect(stores).toHaveCount(3);
  await expect(stores.filter({ hasText: /^S3, leader.*term 6/ })).toHaveCount(1);
  await expect(stores.filter({ hasText: /^S[12], follower/ })).toHaveCount(2);
  await expect(twin.getByRole('list', { name: 'Messages in flight' })).toBeAttached();

  // Events are also announced while another panel is open, and no other live region repeats them.
  await page.keyboard.press('g');
  await page.evaluate(() => window.lab.run('kill s3'));
  await expect(status).toContainText('S3, the leader, is down.');
  await expect(page.getByRole('status').filter({ hasText: 'S3' })).toHaveCount(1);
  expect(await heard()).toHaveLength(2);
});

test('going back in time is announced, and the log can be read row by row', async ({ page }) => {
  await openStopped(page, '?seed=7&storage=memory');
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  const status = page.getByRole('status', { name: 'Latest events' });
  await expect(status).not.toBeEmpty();
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
  await settled(page);
  await expect(status).toContainText(await sidePanel(page).getByRole('heading').innerText());
  await page.keyboard.press('End');

  await page.keyboard.press('l');
  const log = page.getByRole('grid', { name: /^Events, oldest first/ });
  await log.focus();
  const active = () =>
    log.evaluate((grid) => {
      const id = grid.getAttribute('aria-activedescendant');
      return id === null ? null : (document.getElementById(id)?.textContent ?? null);
    });
  await page.keyboard.press('End');
  expect(await active()).toContain('S3 sent entry 6 to S1 and S2');
  await page.keyboard.press('ArrowLeft');
  expect(await active()).toContain('S3 became the leader of term 6');
  await page.keyboard.press('ArrowLeft');
  expect(await active()).toContain('voted for S3');
  await page.keyboard.press('ArrowRight');
  expect(await active()).toContain('S3 became the leader of term 6');
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
  expect(await axeFindings(page, page.getByRole('region', { name: 'Event log' }))).toEqual([]);

  // Filter by a node, using its column header, and by text.
  await page.getByRole('button', { name: 'Only S1' }).click();
  await expect(log.getByRole('row', { name: /S2 voted for S3/ })).toHaveCount(0);
  await page.getByRole('button', { name: 'Only S1' }).click();
  await page.getByRole('searchbox', { name: /Filter events/ }).fill('voted for');
  await expect(log.getByRole('row')).toHaveCount(2);
});

test('a long log renders only a few rows, and follows new ones only at its end', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&storage=memory');
  await page.evaluate(async () => {
    for (let key = 0; key < 40; key++) await window.lab.run(`put k${key} 1`);
    await window.lab.run('wait 8s');
  });
  await page.keyboard.press('l');
  const log = page.getByRole('grid', { name: /^Events, oldest first/ });
  await expect(log).toBeVisible();
  const total = Number(await log.getAttribute('aria-rowcount'));
  expect(total).toBeGreaterThan(100);
  expect(await log.getByRole('row').count()).toBeLessThan(60);

  const newest = async () =>
    log.locator(`[aria-rowindex="${await log.getAttribute('aria-rowcount')}"]`);
  const addRows = async (): Promise<void> => {
    await page.evaluate(async () => {
      for (let key = 0; key < 5; key++) await window.lab.run(`put k${key} 2`);
      await window.lab.run('wait 2s');
    });
    await settled(page);
  };
  await page.setViewportSize({ width: 1366, height: 560 });
  await settled(page);
  await expect(await newest()).toBeInViewport();
  // New rows must be there as soon as the log has grown, or a frame would show an empty box.
  const misses = await log.evaluateHandle((grid) => {
    const counts: (string | null)[] = [];
    new MutationObserver(() => {
      const count = grid.getAttribute('aria-rowcount');
      if (grid.querySelector(`[aria-rowindex="${count}"]`) === null) counts.push(count);
    }).observe(grid, { attributeFilter: ['aria-rowcount'] });
    return counts;
  });
  await addRows();
  await expect(await newest()).toBeInViewport();
  expect(await misses.jsonValue()).toEqual([]);

  await log.evaluate((grid) => grid.scrollTo(0, 50 * 26));
  await settled(page);
  await addRows();
  await expect(log.locator('[aria-rowindex="51"]')).toBeInViewport();
});
