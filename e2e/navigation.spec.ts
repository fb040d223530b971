// Tests URLs, Back, Forward and reloading across the screens.

import { rangeButton, showView, noticeBar } from './support/bench.ts';
import { BLANK, complete, openStopped, run, waitForPhase } from './support/live-page.ts';
import { expect, test, type Page } from './support/test.ts';
import { itemRow, openCourse, openItem } from './support/road.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first();

const expectAddress = (page: Page, address: string): Promise<void> =>
  expect.poll(() => page.url().replace(/^[^?#]*/, '')).toBe(address);

const powerCuts = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const { commands } = JSON.parse(await window.lab.export()) as {
      commands: { command: { type: string } }[];
    };
    return commands.filter(({ command }) => command.type === 'power-cut').length;
  });

const hash = (page: Page): Promise<string> => page.evaluate(() => window.lab.hash());

test('Back, Forward and reload work across the first screen, the course, a lesson and Help', async ({
  page,
}) => {
  const screens = [
    { address: '?host=one', shows: page.locator('.first-visit') },
    { address: '?course&host=one', shows: page.locator('.road') },
    { address: '?scene=one-map&step=1&host=one', shows: page.locator('.scene-next') },
    {
      address: '?scene=one-map&step=1&help=course%23lessons&host=one',
      shows: page.locator('.help-page'),
    },
  ];
  const expectScreen = async (index: number): Promise<void> => {
    for (const [each, { address, shows }] of screens.entries()) {
      if (each === index) await expectAddress(page, address);
      // Help opens on top of the lesson.
      await expect(shows).toBeVisible({ visible: each === index || (each === 2 && index === 3) });
    }
  };
  const walk = async (afterEach: (index: number) => Promise<void>): Promise<void> => {
    for (const [move, index] of [2, 1, 0, 1, 2, 3].entries()) {
      await (move < 3 ? page.goBack() : page.goForward());
      await expectScreen(index);
      await afterEach(index);
    }
  };
  const scrolled = () => page.locator('.road').evaluate((list) => list.scrollTop);

  // Use a short window, so that the course map scrolls.
  await page.setViewportSize({ width: 1440, height: 580 });
  await openStopped(page, '?host=one');
  await run(page, 'kill s3');
  const own = await hash(page);
  await openCourse(page);
  await expectScreen(1);
  const lesson = itemRow(page, 'Where is a key kept?');
  await lesson.evaluate((first) => first.closest('.road')?.scrollTo(0, 60));
  expect(await scrolled()).toBe(60);
  await lesson.click();
  await expectScreen(2);
  await run(page, 'kill s1');
  await page.evaluate(() => window.lab.stop());
  const lessons = await hash(page);
  await button(page, 'Help').click();
  await expectScreen(3);

  await walk(async (index) => {
    expect(await hash(page)).toBe(index < 2 ? own : lessons);
    expect(await powerCuts(page)).toBe(0);
    if (index === 1) expect(await scrolled()).toBe(60);
  });
  await walk(async (index) => {
    await page.reload();
    await expectScreen(index);
    if (index === 1) expect(await scrolled()).toBe(60);
  });

  // Closing Help pops its history entry, so a single Back exits the lesson.
  await page.keyboard.press('Escape');
  await expectScreen(2);
  await page.goBack();
  await expectScreen(1);
});

test('a challenge keeps its progress and goal checks while another scene is played', async ({
  page,
}) => {
  await page.goto('/?scene=two-leaders&storage=memory&host=one');
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await run(page, 'pause s3');
  await expect(page.getByText('1 of 4 actions')).toBeVisible();
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  await openItem(page, 'one-map');
  const distance = (await entries()) - before;
  // Navigate away from the lesson in the middle of a step.
  await page.locator('.scene-next').click();
  await page.evaluate((by) => history.go(-by), distance);
  await expect(page.getByText('1 of 4 actions')).toBeVisible();
  await run(page, 'pause s2');
  await expect(page.getByText('2 of 4 actions')).toBeVisible();
  await page.evaluate((by) => history.go(by), distance);
  await expect(page.locator('.challenge')).toBeHidden();
  await expect(page).toHaveURL(/scene=one-map&step=2/);
});

test('the workbench has URLs for its views, Why, What if and the bank', async ({ page }) => {
  await openStopped(page, '?bench=keys&host=one&seed=7');
  const rest = '&host=one&seed=7';
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  await expect(button(page, 'Keys')).toHaveAttribute('aria-current', /./);
  await showView(page, 'Cluster');
  await expectAddress(page, `?bench${rest}`);
  await page.keyboard.press('Alt+1');
  await expectAddress(page, `?bench=region${rest}`);
  expect(await entries()).toBe(before);
  await complete(page, 'put a 1');
  for (const line of ['split m', 'wait 3s']) await run(page, line);
  const range = rangeButton(page, 'from m on');
  await range.click();
  await expectAddress(page, `?bench=regions${rest}`);
  await expect(range).toHaveAttribute('aria-expanded', 'false');
  await page.goBack();
  await expect(range).toHaveAttribute('aria-expanded', 'true');

  await page.locator('body').press('i');
  await expectAddress(page, `?bench=region&what-if=2${rest}`);
  await page.reload();
  await expect(page.locator('.what-if')).toBeVisible();
  await page.goBack();
  await expect(page.locator('.what-if')).toBeHidden();

  await page.goto(`/?bench&why=op-1${rest}`);
  await expect(page.getByRole('region', { name: 'Why' })).toContainText('Why did this write take');
  for (const [layer, said] of [
    ['why=op-99', 'no operation 99'],
    ['what-if=99', 'no command 99'],
  ] as const) {
    await page.goto(`/?bench&${layer}${rest}`);
    await expect(noticeBar(page)).toContainText(said);
    await expectAddress(page, `?bench${rest}`);
  }

  await openItem(page, 'bank', 'experiment');
  await expectAddress(page, `?bank${rest}`);
  await expect.poll(() => page.evaluate(() => window.lab.export())).toContain('"key":"bob"');
  await page.goBack();
  await page.goForward();
  await page.reload();
  await waitForPhase(page, 'running');
  await expectAddress(page, `?bank${rest}`);
  expect((await page.evaluate(() => window.lab.clusters.list())).clusters).toHaveLength(2);
});

test('the editor keeps its text through Back and a reload', async ({ page }) => {
  await page.goto('/?teachers&storage=memory&host=one');
  await button(page, /^Write a lesson/).click();
  const editor = page.getByRole('textbox', { name: 'Lesson' });
  await editor.fill('title: Half a thought');
  await page.goBack();
  await expect(editor).toBeHidden();
  await page.goForward();
  await expect(editor).toContainText('title: Half a thought');
  await page.reload();
  await expect(editor).toContainText('title: Half a thought');
});

test('an iframe adds no entries to its parent page’s history', async ({ page }) => {
  await page.route('**/around.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<iframe src="/?storage=memory&host=one" width="1200" height="760"></iframe>',
    }),
  );
  await page.goto('/around.html');
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Course' }).click();
  await frame.getByRole('button', { name: 'Help', exact: true }).click();
  await frame.getByRole('button', { name: 'Close help' }).click();
  await expect(frame.locator('.road')).toBeVisible();
  await page.goBack();
  expect(page.url()).toContain(BLANK);
});
