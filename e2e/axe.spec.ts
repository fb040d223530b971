// No serious finding of axe, in both themes, on every part of the screen that opens.

import { expect, test, type Page } from './support/test.ts';
import { ringFixture } from '../src/testing/fixtures/ring-fixture.ts';
import { openStand } from './support/action-table.ts';
import { card, press } from './support/gestures.ts';
import { run } from './support/live-page.ts';
import { axeFindings, showStaticPage } from './support/screen-page.ts';

const still = { records: ringFixture().records, at: 13_705_000 };

interface State {
  readonly name: string;
  readonly open: (page: Page) => Promise<void>;
  /** A selector for what differs from the screen at rest. The default is the dialog. */
  readonly part?: string;
}

const STATES: readonly State[] = [
  { name: 'at rest', open: async () => {}, part: 'html' },
  {
    name: 'a store inspected',
    part: '.right-panel, .card[data-node=s3]',
    open: async (page) => {
      await page.getByRole('button', { name: /^S3, follower/ }).click();
    },
  },
  {
    name: 'an entry inspected',
    part: '.right-panel, .logs',
    open: async (page) => {
      await page.locator('[data-log=s2] [data-state=disk]').click();
    },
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
      await page.getByRole('button', { name: 'First steps' }).click();
      await page.getByRole('menuitem', { name: 'New cluster' }).click();
      await page.getByRole('dialog', { name: 'New cluster' }).waitFor();
    },
  },
  {
    name: 'the whole log',
    open: async (page) => {
      await page.getByRole('button', { name: /^Logs:/ }).click();
      await page.getByRole('table').waitFor();
    },
  },
  {
    name: 'the settings',
    open: async (page) => {
      await page.getByRole('button', { name: 'First steps' }).click();
      await page.getByRole('menuitem', { name: 'Settings' }).click();
      await page.getByRole('dialog', { name: 'Settings of this cluster' }).waitFor();
    },
  },
  {
    name: 'the rules',
    open: async (page) => {
      await page.locator('.invariants-chip').click();
      await page.getByRole('dialog', { name: 'Watched rules' }).waitFor();
    },
  },
  {
    name: 'the console',
    part: '.console-place',
    open: async (page) => {
      await page.keyboard.press('/');
      await page.getByRole('textbox', { name: 'Command' }).waitFor();
    },
  },
];

test('axe: whatever opens', async ({ page }) => {
  await showStaticPage(page, still);
  for (const { name, open, part = '[role=dialog]' } of STATES) {
    await open(page);
    expect.soft(await axeFindings(page, page.locator(part)), name).toEqual([]);
    await page.keyboard.press('Escape');
    // The first Esc only ends the search.
    if (name === 'a search in the manual') await page.keyboard.press('Escape');
  }
});

test('axe: the phone, with a sheet', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await showStaticPage(page, still);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Faults' }).click();
  expect(await axeFindings(page)).toEqual([]);
});

test('axe: menu, settings of a link, messages, strip', async ({ page }) => {
  await openStand(page);
  for (const line of ['kill s2', 'cut s1 s3', 'hold MsgAppend', 'put a 1', 'wait 100ms'])
    await run(page, line);
  await press(page, 'v');
  await expect(page.getByRole('list', { name: 'Choose a message' })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await press(page, 'Escape k');
  expect(await axeFindings(page, page.locator('[data-testid=broken], .acting, .ring'))).toEqual([]);
  await press(page, 'Escape');
  await card(page, 's1').click({ button: 'right' });
  await expect(page.getByRole('menu', { name: 'Store 1' })).toBeVisible();
  expect(await axeFindings(page, page.getByRole('menu'))).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Set S/ }).click();
  await expect(page.getByRole('slider', { name: 'Latency' })).toBeVisible();
  expect(await axeFindings(page, page.getByRole('dialog'))).toEqual([]);
});
