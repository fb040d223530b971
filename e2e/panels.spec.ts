// Tests the side panels and the drawer by mouse and keyboard, and which parts of their state the browser remembers.

import type { Locator, Page } from 'playwright/test';
import { fromPanels, showView, sidePanel, story } from './support/bench.ts';
import { linesSince, commands, square } from './support/gestures.ts';
import { openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { expect, test } from './support/test.ts';

async function openBench(page: Page, ...lines: string[]): Promise<void> {
  await openStopped(page, '?bench&seed=7&host=one');
  for (const line of ['wait 3s', ...lines]) await run(page, line);
}

const part = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

const topOf = async (element: Locator): Promise<number> => (await element.boundingBox())?.y ?? 0;

test('the side panel shows the story, PD’s stores, the events and the legend', async ({ page }) => {
  await openBench(page, 'put ann 100', 'wait 1s', 'get ann', 'wait 1s');
  const side = sidePanel(page);
  const headline = side.getByRole('heading', { level: 2 });
  const kill = page.getByRole('button', { name: 'Kill a leader' });

  await kill.click();
  await expect(headline).toHaveText(/^S\d, the leader, is down\.$/);
  await run(page, 'wait 4s');
  await expect(headline).toHaveText('Nothing is lost.');
  await expect(side.getByRole('button', { name: /^Bring S\d back$/ })).toBeVisible();
  await page.getByRole('button', { name: 'Add a store' }).click();
  const activity = story(page).getByRole('listitem');
  await expect(activity.first()).toHaveText(/^\d+\.\d\dYou added S4\.UndoWhat if$/);

  const write = activity.filter({ hasText: 'c1 wrote ann = 100.' });
  const line = await write.textContent();
  await reload(page);
  await expect(write).toHaveText(line ?? '');

  await fromPanels(page, 'PD’s stores and moves');
  await expect(side.getByRole('table').first().getByRole('row').nth(3)).toContainText('S3');
  await side.getByRole('button', { name: 'Evict slow stores' }).click();
  await run(page, 'wait 3s');
  await fromPanels(page, 'PD’s stores and moves');
  await expect(side).toContainText('evict-slow-store-scheduler');

  await fromPanels(page, 'Events');
  await side.getByRole('button', { name: 'All kinds' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Faults' }).click();
  await page.keyboard.press('Escape');
  await side.getByRole('button', { name: /You killed S\d/ }).click();
  await expect(side.getByRole('group', { name: 'The chosen event' })).toContainText('Why?');
  await side.getByRole('button', { name: 'Columns' }).click();
  const columns = await part(page, 'Event log').boundingBox();
  const picture = await page.getByRole('main').boundingBox();
  expect(columns?.width).toBeGreaterThan(500);
  expect((columns?.x ?? 0) + (columns?.width ?? 0)).toBeLessThanOrEqual(picture?.x ?? 0);

  await page.getByRole('button', { name: 'Legend' }).click();
  const marks = side.getByRole('listbox', { name: 'Marks' });
  await expect(marks).toContainText('Leader');
  await expect(marks).not.toContainText('Paused');
  await marks.getByRole('option', { name: 'Leader', exact: true }).hover();
  await expect(page.locator('main [data-mark=follower]').first()).toHaveCSS('opacity', '0.22');
  await side.getByText('All marks').click();
  await expect(side.getByText('Paused')).toBeVisible();
  expect(await axeFindings(page, side)).toEqual([]);

  await run(page, "wait until {messages().some(m => m.kind == 'heartbeat')}");
  await fromPanels(page, 'Messages in flight');
  await side
    .getByRole('button', { name: /^MsgHeartbeat/ })
    .first()
    .click();
  await expect(side.getByRole('button', { name: /^Drop/ })).toBeVisible();
  await side.getByRole('button', { name: 'Now', exact: true }).click();
  await expect(part(page, 'Now')).toBeVisible();
});

test('the drawer shows the links, and is remembered for each view', async ({ page }) => {
  await openBench(page, 'put ann 100', 'wait 3s');
  await fromPanels(page, 'Links');

  // A click only selects a link, and a drag cuts several.
  const given = (await commands(page)).length;
  await square(page, 's3>s1').click();
  await expect(square(page, 's3>s1')).toHaveAttribute('aria-selected', 'true');
  await expect(part(page, 'Links')).toContainText(/S3 to S1: 30\sms/);
  await page.keyboard.press('Escape');
  await square(page, 's3>s1').click({ modifiers: ['Shift'] });
  await expect(square(page, 's1>s3')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('Escape');
  await square(page, 's1>s2').hover();
  await page.mouse.down();
  await square(page, 's1>s3').hover();
  await page.mouse.up();
  expect(await linesSince(page, given, 2)).toEqual([
    expect.stringMatching(/^cut s1.*s2/),
    expect.stringMatching(/^cut s1.*s3/),
  ]);
  expect(await axeFindings(page)).toEqual([]);

  const edge = page.getByRole('separator', { name: 'Height of the drawer' });
  const usual = await topOf(edge);
  await edge.hover();
  await page.mouse.down();
  await page.mouse.move(800, usual + 66);
  await page.mouse.up();
  const dragged = await topOf(edge);
  expect(dragged - usual).toBeGreaterThan(50);

  await fromPanels(page, 'Events');
  await showView(page, 'Keys');
  await expect(part(page, 'Now')).toBeVisible();
  await expect(edge).toBeHidden();
  await showView(page, 'Cluster');
  await reload(page);
  await expect(part(page, 'Events')).toBeVisible();
  await expect(part(page, 'Links')).toBeVisible();
  expect(await topOf(edge)).toBe(dragged);
  await page.getByRole('button', { name: 'Close the links' }).click();
  await expect(edge).toBeHidden();
  await fromPanels(page, 'Links');

  // The panels stay open through the first split.
  await openStopped(page, '?bench&seed=7&host=one&storage=memory');
  const title = page.locator('.picture-title');
  await expect(title).toHaveText('1 Region');
  for (const line of ['wait 3s', 'split m', 'wait 1s']) await run(page, line);
  await expect(title).toHaveText('2 Regions');
  await expect(part(page, 'Events')).toBeVisible();
  await expect(part(page, 'Links')).toBeVisible();

  await page.goto('/?scene=elect&tools&host=one');
  await expect(sidePanel(page)).toHaveAttribute('data-job', 'lesson');
  await expect(edge).toBeHidden();
  await fromPanels(page, 'Events');
  await sidePanel(page).getByRole('button', { name: 'Lesson', exact: true }).click();
  await expect(sidePanel(page)).toHaveAttribute('data-job', 'lesson');
});
