// Tests watching, selecting and killing by touch on a phone, and reading what happened. Every touch target must be large
// enough.

import { devices, expect, test, type Page } from './support/test.ts';
import {
  fromPanels,
  menuEntry,
  nodeOf,
  sidePanel,
  noticeBar,
  story,
  entityToolbar,
} from './support/bench.ts';
import { fingerOn, promptOf, square } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts, overlappingTexts } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { openCourse } from './support/road.ts';

const { defaultBrowserType: _, ...pixel } = devices['Pixel 7'];
test.use(pixel);

const SMALL_PHONES = [
  { width: 390, height: 760 },
  { width: 360, height: 640 },
] as const;

/** Lists the controls that are too small to tap. It waits for animations to end, because new tiles grow as they appear. */
async function smallTargets(page: Page): Promise<string[]> {
  const small = await page
    .locator('button, input, [role^=menuitem], [role=combobox], .replica-card')
    .filter({ visible: true })
    .evaluateAll((all) => {
      if (document.querySelector('[data-gliding]') !== null) return null;
      return all.flatMap((element) => {
        const { width, height } = element.getBoundingClientRect();
        const name = element.getAttribute('aria-label') ?? element.textContent;
        const isSmall = element.closest('.unseen') === null && Math.min(width, height) < 43.5;
        return isSmall ? `${name}: ${width.toFixed(0)} × ${height.toFixed(0)}` : [];
      });
    });
  return small ?? smallTargets(page);
}

test('killing, writing, asking why and repairing work by touch, and every target is large enough @ci', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one');
  await run(page, 'wait 3s');
  expect(await scrolls(page)).toBe(false);
  await expect.poll(() => smallTexts(page)).toEqual([]);
  expect(await overlappingTexts(page)).toEqual([]);

  // The first tap only previews the effect of the kill.
  const down = page.getByRole('button', { name: /^S\d, down/ });
  await page.getByRole('button', { name: /^S\d, leader/ }).tap();
  const kill = entityToolbar(page).getByRole('button', { name: 'Kill' });
  await kill.tap();
  await expect(page.getByText(/^If you kill S\d/)).toBeVisible();
  await expect(down).toBeHidden();
  await expect(kill).toHaveAccessibleName('Tap again: Kill');
  expect.soft(await smallTargets(page), 'the bar').toEqual([]);
  await kill.tap();
  await expect(down).toBeVisible();
  await expect(story(page)).toContainText(/You killed S\d/);

  await nodeOf(page, 'c1').tap();
  const send = page.getByRole('button', { name: 'Send', exact: true });
  await expect(send).toBeVisible();
  expect.soft(await smallTargets(page), 'the client').toEqual([]);
  await shoot(page, 'screen-phone-client');
  await send.tap();
  await expect(send).toBeHidden();
  await run(page, 'wait 4s');
  await expect(nodeOf(page, 'c1')).toContainText('write: eve = 50');

  await page.getByRole('button', { name: /Why so slow/ }).tap();
  await expect(sidePanel(page)).toContainText(/You killed S\d, the leader/);
  expect.soft(await smallTargets(page), 'Why').toEqual([]);
  await noticeBar(page).getByRole('button', { name: 'Back to now' }).tap();
  await page.getByRole('button', { name: 'Close Why' }).tap();
  await page.getByRole('button', { name: 'Menu', exact: true }).tap();
  expect.soft(await smallTargets(page), 'the menu').toEqual([]);
  await page.keyboard.press('Escape');

  await sidePanel(page)
    .getByRole('button', { name: /^A write counts/ })
    .tap();
  expect.soft(await smallTargets(page), 'Now').toEqual([]);
  await sidePanel(page)
    .getByRole('button', { name: /^Bring S\d back/ })
    .tap();
  await expect(down).toBeHidden();
});

test('the opened headline shows what happened without scrolling', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&bench');
  for (const line of ['wait 3s', 'put zoe 100', 'wait 1s']) await run(page, line);
  await page.locator('.bench-headline').tap();
  for (const size of SMALL_PHONES) {
    await page.setViewportSize(size);
    await expect(page.locator('.story-rows li').nth(1)).toBeInViewport({ ratio: 0.7 });
  }
});

test('Look inside shows a key at once, and leaves no panel open on the first screen', async ({
  page,
}) => {
  await page.setViewportSize(SMALL_PHONES[0]);
  await openStopped(page, '?seed=7&host=one');
  for (const line of ['wait 3s', 'put zoe 100', 'wait 1s']) await run(page, line);
  await page.getByRole('button', { name: /^S\d, leader/ }).tap();
  await page.getByRole('button', { name: /^Look inside/ }).tap();
  await expect.soft(page.locator('.inside-row > button').first()).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Loom', exact: true }).tap();
  await expect(page.locator('.first-visit')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'What happened' })).toBeHidden();
});

test('the timeline can be scrubbed by touch', async ({ page }) => {
  await openStopped(page, '?seed=7&storage=memory');
  await page.evaluate(() => window.lab.until("leader('r1') != null", { within: '10s' }));
  const timeline = await page.getByTestId('timeline').boundingBox();
  if (timeline === null) throw new Error('a timeline');
  const finger = await fingerOn(page);
  const y = timeline.y + timeline.height / 2;
  await finger.down({ x: timeline.x + 120, y });
  for (let x = 115; x >= 60; x -= 5) await finger.move({ x: timeline.x + x, y });
  await finger.up();
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
  const shown = Number((await page.getByTestId('clock').textContent())?.replace(/[^\d.]/g, ''));
  expect(shown).toBeGreaterThan(0.3);
  expect(shown).toBeLessThan(1.7);
  await expect(page.getByRole('button', { name: /^S\d, leader/ })).toHaveCount(0);
  expect(await scrolls(page)).toBe(false);
  await shoot(page, 'screen-phone-past');
  await page.getByRole('button', { name: 'Back to now' }).tap();
  await expect(page.getByRole('button', { name: /^S\d, leader/ })).toBeVisible();
});

test('a long press opens a menu, a grid cell cuts a link, and the fault counter heals both faults', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one');
  await run(page, 'wait 3s');
  const card = nodeOf(page, 's1');
  const box = await card.boundingBox();
  const at = { clientX: (box?.x ?? 0) + 20, clientY: (box?.y ?? 0) + 20 };
  await card.dispatchEvent('pointerdown', { pointerType: 'touch', ...at });
  await menuEntry(page, 'More').waitFor();
  // The click that ends a long press must not select anything.
  await card.dispatchEvent('click', at);
  for (const entry of ['More', 'Clock', 'Skew']) await menuEntry(page, entry).tap();

  await fromPanels(page, 'Links');
  await square(page, 's2>s3').tap();
  await entityToolbar(page).getByRole('button', { name: 'Cut', exact: true }).tap();
  await expect(page.getByRole('gridcell', { name: 'S2 to S3, cut' })).toBeVisible();
  const faults = page.getByRole('button', { name: '2 faults' });
  await faults.tap();
  await menuEntry(page, 'Heal everything').tap();
  await expect(faults).toBeHidden();
});

test('the event log is a single list that shows each event’s node and cause, and links to its moment', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&storage=memory');
  await page.evaluate(() => window.lab.until("leader('r1') != null", { within: '10s' }));
  await page.evaluate(() => window.lab.run('put ann 43'));
  await page.evaluate(() => window.lab.until('op(1).ended', { within: '10s' }));
  await fromPanels(page, 'Events');
  await sidePanel(page).getByRole('button', { name: 'Causes' }).tap();
  const log = page.getByRole('region', { name: 'Event log' });
  const rows = log.getByRole('listitem');
  await expect(rows.filter({ hasText: /c1 wrote ann = 43/ })).toBeVisible();
  expect(
    await log
      .getByRole('button')
      .evaluateAll((all) =>
        all.map(({ clientHeight }) => clientHeight).filter((high) => high > 0 && high < 40),
      ),
  ).toEqual([]);
  await log.getByRole('searchbox').fill('the leader of term');
  await expect(rows).toHaveCount(1);
  await log.getByRole('button', { name: 'Show all' }).tap();
  await log.getByRole('button', { name: 'Only PD' }).tap();
  await expect(rows.filter({ hasText: /c1 wrote/ })).toHaveCount(0);
  await log.getByRole('button', { name: 'Only PD' }).tap();
  await rows
    .filter({ hasText: /c1's command as entry 7/ })
    .getByRole('button')
    .tap();
  await expect(log.getByText('led to it')).toBeVisible();
  await expect(log.getByText('follows').first()).toBeAttached();
  await shootThemes(page, 'log-phone');
  expect(await axeFindings(page)).toEqual([]);
  expect(await scrolls(page)).toBe(false);
  await expect.poll(() => smallTexts(page)).toEqual([]);
  await log.getByRole('button', { name: /^Look at / }).tap();
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
});

test('commands can be typed and a scene played by touch', async ({ page }) => {
  await openStopped(page, '?seed=7&storage=memory');
  await page.evaluate(() => window.lab.until("leader('r1') != null", { within: '10s' }));
  await page.getByRole('button', { name: 'Search or type a command' }).tap();
  await promptOf(page).fill('campaign s2');
  await shoot(page, 'console-phone-answers');
  expect(await scrolls(page)).toBe(false);
  await expect.poll(() => smallTexts(page)).toEqual([]);
  await page.getByRole('option').first().tap();
  await expect(story(page)).toContainText('You made S2 start an election');

  await openCourse(page);
  await page
    .getByRole('button', { name: /How do three stores agree/ })
    .first()
    .tap();
  await page.locator('.scene-next, .lesson-show').first().tap();
  await shoot(page, 'scene-phone');
  expect(await scrolls(page)).toBe(false);
  await expect.poll(() => smallTexts(page)).toEqual([]);
});
