// Tests the operator challenges through the page alone: the briefing, the command line and the pass or fail verdict.

import { expect, test, type Page } from './support/test.ts';
import { openLoom } from './support/live-page.ts';
import { backToCluster } from './support/road.ts';
import { axeFindings, scrolls } from './support/screen-page.ts';
import { settled } from './support/settled.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const answer = (page: Page) => page.getByRole('status', { name: 'Answer' });

async function pick(page: Page, line: string): Promise<void> {
  await page.getByLabel('Pick a command').selectOption(line);
  await page.getByRole('button', { name: 'Send' }).click();
}

test('a dead store can be replaced with commands that are picked or typed', async ({ page }) => {
  await openLoom(page, '?host=one&storage=memory&scene=replace-store&step=2');
  await expect(page.locator('.challenge')).toContainText('S3’s disk is destroyed');
  await pick(page, 'store delete s3');
  await expect(page.locator('.challenge-tools')).toContainText('S3 cannot be removed');
  await expect(page.locator('.challenge-tools')).not.toContainText('max-replicas');
  await page.getByLabel('Command', { exact: true }).fill('config set max-replicas 2');
  await page.getByRole('button', { name: 'Send' }).click();
  await expect(page.locator('.challenge-line')).toHaveText(
    'This config command is not allowed here. Use: join, store.',
  );
  await expect(page.getByText('is not allowed here')).toHaveCount(1);
  await pick(page, 'join s4');
  await page.evaluate(() => window.lab.until("stores().some(s => s.id == 's4' && s.pd == 'Up')"));
  await pick(page, 'store');
  await expect(answer(page)).toContainText('s4 Up');
  expect([await axeFindings(page), await scrolls(page)]).toEqual([[], false]);
  await page.getByLabel('Command', { exact: true }).fill('store delete 3');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Every Region has three replicas again.').first()).toBeVisible({
    timeout: 120_000,
  });
  await expect(page.getByText('This is the winning moment.')).toBeVisible();
  await page.keyboard.type('region\nstore 3\n');
  await expect(answer(page)).toContainText('s3 Tombstone');
  await page.keyboard.press('ArrowUp');
  await expect(page.getByLabel('Command', { exact: true })).toHaveValue('region');
  await page.getByLabel('Command', { exact: true }).fill('oper');
  for (const key of ['ArrowUp', 'ArrowDown']) await page.keyboard.press(key);
  await expect(page.getByLabel('Command', { exact: true })).toHaveValue('oper');
  await expect(page.locator('.big-primary')).toHaveText('Next drill: A disk hangs');
  await page.getByRole('button', { name: 'For operators' }).click();
  await expect(page.getByRole('button', { name: /^Replace a dead store.*Solved/ })).toBeVisible();
  await backToCluster(page, 'bench');
  await page.keyboard.press('Control+k');
  await settled(page);
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeVisible();
  expect(await page.getByRole('region', { name: 'Your last commands' }).count()).toBe(0);
});

test('a long response can be expanded, and killing a leader shows its cost and fails the challenge', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLoom(page, '?host=one&storage=memory&scene=rolling-restart&step=2');
  const send = async (line: string): Promise<void> => {
    await page.getByLabel('Command', { exact: true }).fill(line);
    await page.keyboard.press('Enter');
  };
  await send('config show schedule');
  await page.getByRole('button', { name: 'More', exact: true }).click();
  expect((await answer(page).boundingBox())?.height).toBeGreaterThan(300);
  await send('scheduler add shuffle');
  await expect(page.locator('.challenge-line code').first()).toHaveText('shuffle');
  await page.getByRole('button', { name: 'Kill', exact: true }).click();
  await expect(page.getByRole('button', { name: /^S1,/ })).toContainText(/\d leader/);
  await send('scheduler add evict-leader-scheduler s2');
  await expect(page.getByRole('button', { name: /^Placement driver/ })).toContainText(
    'keeps leaders off S2',
  );
  // While the Kill tool is active, each store's header shows the cost of killing that store.
  await page.getByRole('button', { name: 'Kill', exact: true }).click();
  await expect(page.getByRole('button', { name: /^S2,/ })).toContainText('evicted');
  await send('kill s1');
  await expect(page.locator('.referee')).toHaveText('Referee: this attempt failed');
  await page.getByRole('button', { name: 'For operators' }).click();
  await expect(page.getByRole('button', { name: /^Replace a dead store/ })).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Course' })).toBeInViewport();
});

test('all three cases of Keep up can be solved with the mouse alone', async ({ page }) => {
  const press = (name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).click();
  const choose = async (tool: string, name: RegExp): Promise<void> => {
    await press(tool);
    await page.getByRole('menuitem', { name }).click();
  };
  const expectSolved = (): Promise<void> =>
    expect(page.locator('.lesson-head')).toHaveText('The cluster keeps up.', { timeout: 60_000 });
  const openNextCase = async (): Promise<void> => {
    await press('Next case');
    await expect(page.locator('.challenge-tools')).toBeVisible({ timeout: 60_000 });
  };
  test.slow();
  await openLoom(page, '?host=one&storage=memory&scene=keep-up&step=2');
  await choose('Split a Region', /^ana until yuki/);
  await expectSolved();
  await openNextCase();
  for (const used of [1, 2, 3]) {
    await press('Add a store');
    await expect(page.locator('.budget')).toContainText(`${used} of 3 actions`);
  }
  await expectSolved();
  await openNextCase();
  await choose('Move a leader', /^before .*S1 → S2/);
  await choose('Move a leader', /^from .*S1 → S3/);
  await expectSolved();
});
