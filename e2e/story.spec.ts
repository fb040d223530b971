// Tests the workbench's headline and Story panel (the activity log) on a laptop screen.

import { fromPanels, sidePanel, noticeBar, story } from './support/bench.ts';
import { openStopped } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { expect, test } from './support/test.ts';

const LAPTOPS = [
  { width: 1440, height: 800 },
  { width: 1280, height: 720 },
  { width: 1366, height: 660 },
];

test('the headline, its action and five rows are fully visible, and a row links to its moment and its Why', async ({
  page,
}) => {
  await openStopped(page, '?seed=5&host=one');
  const run = (...lines: string[]) =>
    page.evaluate(async (all) => {
      for (const line of all) await window.lab.run(line);
    }, lines);
  const side = sidePanel(page);
  const rows = story(page).getByRole('listitem');
  await run('wait 3s', 'try write', 'wait 1s', 'try split', 'wait 2s');
  for (const lines of [
    ['try move', 'wait 350ms', 'try kill'],
    ['wait 10s', 'try conflict', 'wait 4s'],
    ['try kill', 'wait 2s'],
  ]) {
    await run(...lines);
    for (const size of LAPTOPS) {
      await page.setViewportSize(size);
      await settled(page);
      for (const part of [side.getByRole('heading'), side.locator('.try-next'), rows.nth(4)])
        await expect(part).toBeInViewport({ ratio: 1 });
    }
  }
  await expect(story(page).getByRole('button', { name: 'Undo' })).toHaveCount(1);
  await expect(noticeBar(page)).toHaveText('');

  const picture = await page.getByRole('main').boundingBox();
  const split = rows.filter({ hasText: /Region\s\d+ split/ });
  await split.getByRole('button').click();
  await expect(page.getByTestId('clock')).toContainText(await split.locator('time').innerText());
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
  expect(await page.getByRole('main').boundingBox()).toEqual(picture);
  const notice = await noticeBar(page).boundingBox();
  expect(notice!.y).toBeGreaterThanOrEqual(picture!.y + picture!.height);
  await expect(story(page)).toContainText(/Loom (wrote|made)/);
  await split.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText(/You asked PD to split/i);
  await page.keyboard.press('Escape');
  await noticeBar(page).getByRole('button', { name: 'Back to now' }).click();

  // An error notice stays until the next action.
  await page.getByRole('button', { name: 'Move money' }).click();
  await expect(noticeBar(page)).toContainText('Not possible');
  await side.locator('.try-next').click();
  await expect(noticeBar(page)).toHaveText('');
  await side.getByRole('button', { name: 'All events' }).click();
  await expect(side.getByRole('heading', { name: 'Events' })).toBeVisible();
});

test('the suggested actions lead to key moments, and the links close a figure and open Why', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await openStopped(page, '?seed=5&host=one&storage=memory');
  const side = sidePanel(page);
  const headline = side.getByRole('heading');
  const links = side.locator('.headline-links');
  const take = async (name: string | RegExp, ending: RegExp): Promise<void> => {
    await page.getByRole('button', { name }).first().click();
    await settled(page);
    await page.evaluate(() => window.lab.run('wait 5s'));
    await expect(headline).toHaveText(ending);
  };
  await page.evaluate(() => window.lab.run('wait 3s'));
  await take('Write a key', /A write counts/);
  await take('Cut off the leader mid-write', /^c1 wrote bob\s=\s470/);
  await take('Heal the network', /discarded its write/);
  await fromPanels(page, 'Figure: each replica’s log');
  await expect(page.locator('.figure')).toBeVisible();
  await links.getByRole('button', { name: 'Back to the cluster' }).click();
  await expect(page.locator('.figure')).toHaveCount(0);
  await take('Move money', /Both changed/);
  await take('Kill the client mid-transfer', /c1 died/);
  await take('Send a reader', /undid what \w+ left behind/);
  await links.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText('lock');
});

test('a row that is chosen by keyboard stays in view when the headline grows', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await openStopped(page, '?seed=1&host=one&storage=memory');
  await page.evaluate(async () => {
    const writes = [1, 2, 3, 4, 5, 6].flatMap((value) => [`put ann ${value}`, 'wait 1s']);
    for (const line of ['wait 3s', 'isolate leader', 'wait 4s', 'heal', 'wait 3s', ...writes])
      await window.lab.run(line);
  });
  await settled(page);
  const row = story(page).getByRole('button', { name: /You (?:cut|isolated)/ });
  await story(page).getByRole('button').first().focus();
  await page.keyboard.press('ArrowDown');
  await row.evaluate((element) => {
    element.focus();
    element.scrollIntoView({ block: 'end' });
  });
  // Scroll anchoring would keep the row in place, but it does nothing in a list that has not been scrolled.
  await page.addStyleTag({ content: '.job-body { overflow-anchor: none }' });
  await page.keyboard.press('Enter');
  await settled(page);
  await expect(row).toBeInViewport({ ratio: 1 });
  await expect(row).not.toHaveAttribute('data-covered');
});

test('Space runs time after a store is selected and killed from a row', async ({ page }) => {
  await openStopped(page, '?seed=1&host=one&storage=memory');
  await page.evaluate(() => window.lab.run('wait 3s'));
  await settled(page);
  await page.keyboard.press('Tab');
  await story(page).getByRole('button').first().focus();
  await page.keyboard.press('1');
  await expect(sidePanel(page).getByRole('heading').first()).toBeFocused();
  await page.keyboard.press('k');
  await settled(page);
  await page.keyboard.press('Space');
  await expect.poll(() => page.evaluate(() => window.lab.status().playing)).toBe(true);
});
