// Tests the Transactions tab with real workers and disks, by mouse, keyboard and touch, and its table on other screens.

import { Demo } from '../src/package/demo.ts';
import { menuEntry, showView, sidePanel } from './support/bench.ts';
import { playUntil } from './support/lesson.ts';
import {
  BLANK,
  framesInHalfASecond,
  openLoom,
  openStopped,
  reload,
  run,
} from './support/live-page.ts';
import { axeFindings, scrolls } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { shoot } from './support/shots.ts';
import { clickSteps, stepButton, stepsTab } from './support/steps.ts';
import { faultsAtEverySize } from './support/sweep.ts';
import { expect, freshTest, test, type Locator, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1366, height: 660 } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const lastRow = (page: Page) => page.locator('.step-row').last();
const WRITE = ['Write', 'ann', 'Write'];
const COMMITTED = [['c1', ...WRITE, 'Commit']];
const CONFLICT = [
  ['c1', ...WRITE],
  ['c2', ...WRITE, 'Commit'],
  ['c1', 'Commit'],
];

/**
 * Commits a transaction and then causes a conflict. Including the two clicks that open the tab, the commit comes after 6
 * clicks and the conflict after 14.
 */
async function commitThenConflict(
  page: Page,
  turn: (client: string, names: string[]) => Promise<void>,
): Promise<void> {
  for (const [client = '', ...names] of COMMITTED) await turn(client, names);
  await expect(lastRow(page)).toHaveAttribute('data-tone', 'commit');
  for (const [client = '', ...names] of CONFLICT) await turn(client, names);
  await expect(lastRow(page)).toContainText(/conflict/i);
  await expect(lastRow(page)).toBeInViewport({ ratio: 1 });
}

test('from the first screen, six clicks commit a transaction, and 14 cause a conflict @ci', async ({
  page,
}) => {
  await openLoom(page, '?seed=7');
  await button(page, 'Workbench').click();
  await button(page, 'Transactions').click();
  await commitThenConflict(page, (client, names) => clickSteps(page, client, ...names));
  await expect(page.getByRole('img', { name: /^ann: 100 @\d+, 70 @\d+, 50 @\d+$/ })).toBeVisible();
  await shoot(page, 'steps-conflict');
});

test('a commit and a conflict work by keyboard, and the focus stays in its column', async ({
  page,
}) => {
  const key = async (name: string): Promise<void> => {
    await page.keyboard.press(name);
    await settled(page);
  };
  const enter = async (target: Locator): Promise<void> => {
    for (let tabs = 0; tabs < 60; tabs++) {
      const way = await target.evaluate((wanted) =>
        wanted.compareDocumentPosition(document.activeElement ?? document.body),
      );
      if (way === 0) break;
      // 4 is `DOCUMENT_POSITION_FOLLOWING`: the focused element comes after the target, so tab backward.
      await page.keyboard.press(way === 4 ? 'Shift+Tab' : 'Tab');
    }
    await expect(target).toBeFocused();
    await key('Enter');
  };
  const own = (name: string) => stepButton(page, 'c1', name);
  await openStopped(page, '?seed=7');
  await enter(button(page, 'Workbench'));
  await key('Alt+7');
  await commitThenConflict(page, async (client, names) => {
    for (const name of names) {
      await enter(stepButton(page, client, name));
      await expect(page.getByLabel(`Next step of ${client}`).locator(':focus')).toBeVisible();
    }
  });

  await enter(own('More'));
  await key('ArrowDown');
  await expect(menuEntry(page, 'Delete')).toBeFocused();
  await key('Enter');
  await expect(own('ann')).toBeFocused();
  expect.soft(await axeFindings(page)).toEqual([]);
  await key('Enter');
  await enter(own('Other ways to commit'));
  await key('Enter');
  await expect(own('Next step')).toBeFocused();
  await key('Space');
  await expect(own('Next step')).toBeFocused();
  await expect(page.locator('.key-lock small')).toBeVisible();
  await page.emulateMedia({ colorScheme: 'dark' });
  expect.soft(await axeFindings(page)).toEqual([]);
  await enter(own('Finish the commit'));
  for (const name of ['Enter', 'Escape']) await key(name);
  await expect(own('Read')).toBeFocused();
  await enter(button(page, '+ Key'));
  await key('Enter');
  await expect(button(page, '+ Key')).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 375, height: 664 }, hasTouch: true, isMobile: true });

  test('a commit and a conflict work by touch', async ({ page }) => {
    const tap = async (target: Locator): Promise<void> => {
      await expect(target).toBeInViewport({ ratio: 1 });
      await target.tap();
      await settled(page);
    };
    await openStopped(page, '?seed=7');
    await tap(button(page, 'Workbench'));
    await tap(page.locator('.view-menu'));
    await tap(menuEntry(page, 'Transactions'));
    await commitThenConflict(page, async (client, names) => {
      await tap(button(page, client));
      for (const name of names) await tap(stepButton(page, client, name));
    });
    await shoot(page, 'steps-phone');
    await page.setViewportSize({ width: 360, height: 664 });
    await run(page, 'kill s2');
    await expect(button(page, '1 fault')).toBeVisible();
    const title = page.locator('.view-menu .ellipsis');
    expect(await title.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
    expect(await scrolls(page)).toBe(false);
    expect(await axeFindings(page)).toEqual([]);
  });
});

const LOST_UPDATE = [
  'try step read ann --mode none',
  'c2: try step write ann +20 --mode pessimistic',
  'c2: try step commit',
  'try step write ann +10',
  'try step commit',
];

freshTest(
  'an idle Transactions tab draws no frames, and its table survives a reload and a link',
  async ({ page }) => {
    await openLoom(page, '?seed=7&bench=transactions');
    for (const line of ['wait 3s', ...LOST_UPDATE]) await run(page, line);
    await clickSteps(page, 'c2', ...WRITE);
    await expect.poll(() => framesInHalfASecond(page)).toBe(0);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
    const labels = stepsTab(page).locator('.step-label');
    const rows = await labels.allTextContents();
    expect(rows.join()).toMatch(/100\s\+\s10/);
    const shared = await page.evaluate(() => window.lab.run('share'));

    await page.keyboard.press('i');
    await expect(page.getByRole('dialog')).toContainText(
      'What if you had not asked c2 to write ann',
    );
    await settled(page);
    await shoot(page, 'steps-what-if');
    await button(page, 'Close What if').click();
    await settled(page);
    await reload(page);
    await expect(labels).toContainText(rows);

    await page.goto(BLANK);
    await openLoom(page, `?bench${shared.ok && shared.kind === 'link' ? shared.fragment : ''}`);
    await page.waitForFunction(() => window.lab.status().cluster?.name === 'From a link');
    await showView(page, 'Transactions');
    await expect(labels).toHaveText(rows);
    await clickSteps(page, 'c2', 'Commit');
    await expect(sidePanel(page)).toContainText('committed');
  },
);

const LESSON = JSON.stringify({
  format: 'loom/1',
  id: 'turns',
  title: 'Two deposits',
  seed: 7,
  cluster: { stores: 3, clients: 2 },
  picture: 'steps',
  script: [
    { id: 'both', do: LOST_UPDATE, say: 'Both clients add to ann.' },
    {
      id: 'order',
      ask: {
        question: 'Could they have run one after the other?',
        options: [
          { id: 'yes', text: 'Yes', why: 'Both read 100.' },
          { id: 'no', text: 'No' },
        ],
        answer: "'no'",
      },
      until: '100ms',
      say: 'One deposit is gone.',
    },
  ],
});

for (const screen of ['lesson', 'embed', 'present'])
  test(`the picture fits, and does not reveal a question’s answer: ${screen}`, async ({ page }) => {
    await page.route('**/lessons/turns.yaml', (route) => route.fulfill({ body: LESSON }));
    const query = `?host=one&storage=memory&scene=lessons/turns.yaml&step=1`;
    await page.goto(screen === 'lesson' ? `/${query}` : `/${query}&${screen}`);
    await expect(lastRow(page)).toContainText('Commit');
    await settled(page);
    await expect(lastRow(page)).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator('.key-stack').first()).toHaveCSS('position', 'absolute');
    await shoot(page, `steps-${screen}`);
    expect.soft(await page.locator('.step-mark, .step-buttons').count()).toBe(0);
    expect.soft(await page.locator('body').innerText()).not.toMatch(/lost|serial/i);
    expect.soft(await faultsAtEverySize(page, { hasCluster: screen !== 'present' })).toEqual([]);
    await shoot(page, `steps-${screen}-small`);
    if (screen !== 'lesson') return;
    await playUntil(page, page.getByText('One deposit is gone.').first());
    await expect(page.locator('.step-mark')).not.toHaveCount(0);
  });

freshTest('a demo shows the table with its verdict', async ({ page, baseURL }) => {
  const demo = new Demo(page, baseURL ?? '', Infinity);
  await demo.open('?seed=7', { exact: true });
  await demo.view('steps');
  for (const line of LOST_UPDATE) await demo.run(line);
  await expect(demo.loom.locator('.step-row').last()).toBeInViewport({ ratio: 0.9 });
  const clipped = await demo.loom
    .locator('.steps-view, .key-version b')
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).length);
  expect(clipped).toBe(0);
  await shoot(page, 'steps-demo');
  await expect(demo.sentence).toContainText(/lost/i);
});

test('a handout lists the steps, without the verdict', async ({ page }) => {
  await page.evaluate((lesson) => localStorage.setItem('loom.scene.1', lesson), LESSON);
  await page.goto('/?host=one&storage=memory&teachers=handouts');
  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('turns');
  await expect(page.getByRole('article')).toContainText('A: Write ann = 100 + 10');
  await expect(page.getByRole('article')).not.toContainText(/lost|serial/i);
  await shoot(page, 'steps-handout');
});

test('each key’s value stays readable under wrapped headings in a scrolled table', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openStopped(page, '?seed=7&bench=transactions&host=one&storage=memory');
  const writes = ['ann', 'bob', 'cat', 'dan'].map((key) => `try step write ${key} 12000`);
  const reads = Array<string>(20).fill('try step read ann');
  const lines = [
    'wait 3s',
    ...writes,
    'try step commit',
    'try step read ann',
    'kill s1',
    'wait 5s',
  ];
  for (const line of [...lines, 'restart s1', 'kill s2', 'wait 5s', ...reads])
    await run(page, line);
  await settled(page);
  await shoot(page, 'steps-scrolled');
  const values = await page
    .locator('.key-version:not([data-missing])[data-new] b')
    .evaluateAll((all) =>
      all.map((value) => ({
        isWhole: value.scrollWidth <= value.clientWidth,
        isBelowHeadings:
          value.getBoundingClientRect().top + 2 >=
          document.querySelector('.steps-heads')!.getBoundingClientRect().bottom,
      })),
    );
  expect(values).toEqual(
    Array.from({ length: 4 }, () => ({ isWhole: true, isBelowHeadings: true })),
  );
});
