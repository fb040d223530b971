// Checks that axe reports no serious findings in either theme, on every part of the screen that can be opened.

import { expect, test, type Page } from './support/test.ts';
import { ringFixture } from '../src/testing/fixtures/ring-fixture.ts';
import { openTableCluster } from './support/action-table.ts';
import { fromClusterMenu, fromPanels, nodeOf, sidePanel, entityToolbar } from './support/bench.ts';
import { press, promptOf } from './support/gestures.ts';
import { run } from './support/live-page.ts';
import { axeFindings, showStaticPage } from './support/screen-page.ts';

const still = { records: ringFixture().records, at: 13_705_000 };

interface State {
  readonly name: string;
  readonly open: (page: Page) => Promise<void>;
  /** A selector for the part of the page to scan. Defaults to the dialog. */
  readonly part?: string;
}

const STATES: readonly State[] = [
  { name: 'at rest', open: async () => {}, part: 'html' },
  {
    name: 'a store selected, with its details and a cost',
    part: 'aside, main',
    open: async (page) => {
      await nodeOf(page, 's3').click();
      await entityToolbar(page).getByRole('button', { name: 'Kill' }).hover();
    },
  },
  {
    name: 'the speed menu',
    part: '[role=menu]',
    open: (page) => page.getByRole('button', { name: /speed/ }).click(),
  },
  {
    name: 'help',
    open: async (page) => {
      await page.getByRole('button', { name: 'Help' }).click();
      await page.getByRole('article').waitFor();
    },
  },
  {
    name: 'a search in the manual',
    part: '[role=dialog] :is([role=combobox], [role=listbox])',
    open: async (page) => {
      await page.getByRole('button', { name: 'Help' }).click();
      await page.getByRole('combobox', { name: 'Search the manual' }).fill('iframe');
      await page.getByRole('option', { name: /^In an iframe/ }).waitFor();
    },
  },
  {
    name: 'the guide for authors',
    open: async (page) => {
      await page.getByRole('button', { name: 'Help' }).click();
      await page.getByRole('navigation').getByRole('link', { name: 'Writing lessons' }).click();
      await page.getByText('Can a healthy leader lose its place?').waitFor();
    },
  },
  {
    name: 'new cluster',
    open: async (page) => {
      await fromClusterMenu(page, 'New cluster');
      await page.getByRole('dialog', { name: 'New cluster' }).waitFor();
    },
  },
  {
    name: 'a log entry',
    part: '.selection',
    open: async (page) => {
      await nodeOf(page, 's2').click();
      await page
        .locator('.selection')
        .getByRole('button', { name: /^Entry/ })
        .click();
      await page.locator('.selection .job-answer').waitFor();
    },
  },
  {
    name: 'the settings',
    open: async (page) => {
      await fromClusterMenu(page, 'Settings');
      await page.getByRole('dialog', { name: 'Settings of this cluster' }).waitFor();
    },
  },
  { name: 'the rules', part: 'aside', open: (page) => page.locator('.invariants-chip').click() },
  {
    name: 'the palette',
    open: async (page) => {
      await press(page, '/');
      await promptOf(page).fill('kill');
      await page.getByRole('option', { name: /Stop 2/ }).waitFor();
    },
  },
];

test('axe finds no problems in any menu, panel or dialog', async ({ page }) => {
  await showStaticPage(page, still);
  for (const { name, open, part = '[role=dialog]' } of STATES) {
    await open(page);
    expect.soft(await axeFindings(page, page.locator(part)), name).toEqual([]);
    await page.keyboard.press('Escape');
    // Press Escape an extra time, because the first press only closes the search.
    if (name === 'a search in the manual') await page.keyboard.press('Escape');
  }
});

test('axe finds no problems on a phone with a sheet open', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await showStaticPage(page, still);
  expect(await axeFindings(page)).toEqual([]);
  await sidePanel(page).getByRole('button', { expanded: false }).click();
  expect(await axeFindings(page)).toEqual([]);
});

test('axe finds no problems in the context menu, link settings, message list and notices', async ({
  page,
}) => {
  await openTableCluster(page);
  for (const line of ['kill s2', 'cut s1 s3', 'hold MsgAppend', 'put a 1', 'wait 100ms'])
    await run(page, line);
  await press(page, 'v');
  await expect(page.getByRole('list', { name: 'Choose a message' })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await press(page, 'Escape k');
  expect(await axeFindings(page, page.locator('.notice-bar, .cluster-picture'))).toEqual([]);
  await press(page, 'Escape');
  await nodeOf(page, 's1').click({ button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
  expect(await axeFindings(page, page.getByRole('menu'))).toEqual([]);
  await page.keyboard.press('Escape');
  await fromPanels(page, 'Links');
  await page.getByRole('button', { name: /^Change/ }).click();
  await expect(page.getByRole('slider', { name: 'Latency' })).toBeVisible();
  expect(await axeFindings(page, page.getByRole('dialog'))).toEqual([]);
});
