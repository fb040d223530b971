// Tests the road (the course map), its progress marks, and its pages for teachers and operators.

import { openStopped } from './support/live-page.ts';
import { itemRow, openCourse, openAudiencePage, openItem } from './support/road.ts';
import { axeFindings, smallTexts } from './support/screen-page.ts';
import { expect, test, type Page } from './support/test.ts';
import { playUntil } from './support/lesson.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const FAST = 'host=one&storage=memory';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

const overflow = (page: Page): Promise<number> =>
  page.locator('main').evaluate((main) => main.scrollHeight - main.clientHeight);

test('the course map fits its window with few controls, and its sections and subpages have URLs @ci', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openStopped(page, `?${FAST}`);
  await openCourse(page);
  await expect(page).toHaveTitle('Course · Loom');
  await expect(button(page, /^Start: break a simple design/)).toBeVisible();
  const controls = page.locator('button, a[href], input, select, summary, [tabindex="0"]');
  await expect(page.locator('[data-bookend] button')).toHaveCount(14);
  expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(27 + 14);
  await expect(page.locator('.road-disc-name').filter({ visible: true })).toHaveCount(14);
  expect([await overflow(page), await smallTexts(page)]).toEqual([0, []]);
  await page.setViewportSize({ width: 900, height: 720 });
  const search = (await page.locator('.palette-field').boundingBox())!;
  const workbench = (await button(page, 'Workbench').boundingBox())!;
  expect(search.x + search.width).toBeLessThanOrEqual(workbench.x);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(() => overflow(page)).toBe(0);
  await page.setViewportSize({ width: 1366, height: 660 });
  await expect.poll(() => overflow(page)).toBe(0);

  await button(page, /^Go deeper/).click();
  await expect(itemRow(page, 'Can a returning store cause trouble?')).toContainText('After stop 4');
  expect([await axeFindings(page), await smallTexts(page)]).toEqual([[], []]);
  await button(page, 'All or nothing').click();
  await expect(page).toHaveURL(/\?course=transactions&/);
  await expect(itemRow(page, 'Move money')).toBeVisible();
  await page.goBack();
  await expect(page).toHaveURL(/\?course=lesson&/);

  await openItem(page, 'lock', 'rule');
  await expect(page).toHaveTitle('Must a reader stop at this lock? · Loom');
  await button(page, 'Course').click();
  await expect(page).toHaveURL(/\?course=rule&/);
  await openAudiencePage(page, 'operators');
  await expect(page.locator('.road-item')).toHaveCount(9);
  await openAudiencePage(page, 'teachers');
  expect(await axeFindings(page)).toEqual([]);
  await button(page, /^Gradebook/).click();
  await expect(page).toHaveTitle('Gradebook · Loom');
  await button(page, 'For teachers').click();
  await button(page, /^Write a lesson/).click();
  await button(page, 'Close the editor').click();
  await expect(page).toHaveURL(/\?teachers&/);
});

test('a wrong first answer marks a lesson only as seen, even after a reload, and a retake completes it', async ({
  page,
}) => {
  const title = 'Why are two stores not enough?';
  const RIGHT = '.answer:has(strong:text-is("No"))';
  const WRONG = '.answer:has(strong:text-is("Yes"))';
  const END = 'button:has-text("Next lesson")';
  const answer = async (option: string): Promise<void> => {
    await playUntil(page, page.locator(option));
    await page.locator(option).click();
    await playUntil(page, page.locator(END));
  };
  await page.goto(`/?scene=two-stores&step=9&${FAST}`);
  await expect(page.locator(END)).toBeVisible();
  await expect(page.locator('.learn-title')).toHaveText(`Stop 5 · ${title}`);
  await openCourse(page);
  await expect(page.getByText('No stop seen yet')).toBeVisible();

  await itemRow(page, title).click();
  await playUntil(page, page.locator(WRONG));
  const question = page.url();
  await answer(WRONG);
  // Point the current history entry back at the question, and reload it.
  await page.evaluate((address) => history.replaceState(history.state, '', address), question);
  await page.reload();
  await answer(RIGHT);
  await openCourse(page);
  await expect(itemRow(page, title)).toContainText('Seen, 1 missed');
  await expect(page.getByText('1 seen, 0 with every answer right')).toBeVisible();

  await itemRow(page, title).click();
  await answer(RIGHT);
  await page.locator(END).click();
  await expect(page).toHaveTitle('What if the network splits in two? · Loom');
  await openCourse(page);
  await expect(itemRow(page, title)).toContainText('All correct');
  await expect(button(page, /^Continue with stop 6/)).toBeVisible();
});

test('on a phone, the course map opens at the next lesson, and a lesson shows its title', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openStopped(page, `?${FAST}`);
  await page.evaluate(() => {
    const early = 'elect lose-the-leader write-done power-cut two-stores partition one-map';
    for (const id of early.split(' ')) localStorage.setItem(`loom.progress.done.${id}`, '');
  });
  await openStopped(page, `?course&${FAST}`);
  const next = button(page, /^What happens when a Region grows.*Continue/);
  await expect(next).toBeInViewport({ ratio: 1 });
  expect([await axeFindings(page), await smallTexts(page)]).toEqual([[], []]);
  await next.click();
  await expect(page.locator('.learn-title')).toHaveText(/^Stop 8 · What happens/);
  await expect(page.locator('.learn-title')).toBeInViewport({ ratio: 1 });
  expect((await button(page, 'Help').boundingBox())?.x).toBeGreaterThan(330);
});

test('the course map leads through a chapter’s opening, lessons and closing, and remembers a skip', async ({
  page,
}) => {
  const leadsTo = async (words: string | RegExp, id: string): Promise<void> => {
    await button(page, words).click();
    await expect(page).toHaveURL(RegExp(`scene=${id}&`));
  };
  await page.goto(`/?course&${FAST}`);
  await leadsTo(/^Start: break/, 'leaders-opening');
  await playUntil(page, button(page, 'See what TiKV does'));
  await leadsTo('See what TiKV does', 'elect');
  await page.goto(`/?scene=lose-the-leader&step=99&${FAST}`);
  await leadsTo('Try to break TiKV', 'leaders-closing');
  await leadsTo('Skip this part', 'log-opening');
  await openCourse(page);
  await expect(page.getByText('No stop seen yet')).toBeVisible();
  await expect(button(page, /^Continue with stop 1/)).toBeVisible();
  await page.evaluate(() => {
    for (const id of ['elect', 'lose-the-leader'])
      localStorage.setItem(`loom.progress.done.${id}`, '');
  });
  await page.reload();
  await leadsTo(/^Continue: break/, 'log-opening');

  // Completing one step of a lesson marks its chapter as started.
  await openItem(page, 'write-done');
  await playUntil(page, page.locator('.lesson:not([data-step="1"])'));
  await openCourse(page);
  await expect(button(page, /^Continue with stop 3/)).toBeVisible();
});

/** Progress data saved by release 6949fdee after three lessons. The steps of those lessons have since changed. */
const RELEASED_PROGRESS =
  '{"lessons":{"elect":{"answered":["runs-out","leads"],"done":true},"lose-the-leader":{"answered":["elected","read"],"done":true},"power-cut":{"answered":["dark"],"done":true}},"challenges":{},"missed":{"elect":1,"lose-the-leader":1,"power-cut":1},"last":"power-cut"}';

test('a returning student keeps all progress, and continues in the chapter that they started', async ({
  page,
}) => {
  await openStopped(page, `?course&${FAST}`);
  await page.evaluate((text) => localStorage.setItem('loom.progress', text), RELEASED_PROGRESS);
  await page.reload();
  await expect(page.getByText('3 seen, 0 with every answer right')).toBeVisible();
  await expect(itemRow(page, 'Seen, 1 missed').locator('.road-disc')).toHaveText(['1', '2', '4']);
  await button(page, /^Continue with stop 3/).click();
  await expect(page).toHaveURL(/scene=write-done&/);
  expect(await page.evaluate(() => localStorage.getItem('loom.progress'))).toBe(RELEASED_PROGRESS);
});
