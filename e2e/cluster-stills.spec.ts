// Checks that pictures of a cluster with several Regions, drawn from journals, are complete, readable and keyboard
// accessible at every size.

import { expect, test, type Page } from './support/test.ts';
import {
  bigFixture,
  deadlockFixture,
  partitionFixture,
  splitFixture,
  txnFixture,
  deadStoreFixture,
} from '../src/testing/fixtures/cluster-fixtures.ts';
import { must } from '../src/base/assert.ts';
import { hasChineseFont } from '../src/scripts/system-tools.mjs';
import type { HandJournal } from '../src/testing/fixtures/hand-journal.ts';
import {
  axeFindings,
  fitsEverySize,
  showStaticPage,
  truncatedTexts,
} from './support/screen-page.ts';
import { fromPanels, menuEntry, rangeButton, sidePanel, entityToolbar } from './support/bench.ts';
import { press } from './support/gestures.ts';
import { settled } from './support/settled.ts';
import { shoot } from './support/shots.ts';
import { faultsNow, SIZES } from './support/sweep.ts';

async function show(
  page: Page,
  fixture: HandJournal | Promise<HandJournal>,
  language?: string,
): Promise<void> {
  const { records, at } = await fixture;
  await showStaticPage(page, { records, at, language });
}

async function resizeToDesktop(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 900 });
  await settled(page);
}

async function expectAccessibleWithDetails(page: Page): Promise<void> {
  expect(await axeFindings(page)).toEqual([]);
  await page.locator('[data-cell]').first().dispatchEvent('click');
  await expect(entityToolbar(page)).toBeVisible();
  await page.getByRole('region', { name: 'Selection' }).waitFor();
  expect(await axeFindings(page, sidePanel(page))).toEqual([]);
}

test('a dead store fits every size, and passes axe', async ({ page }) => {
  await show(page, deadStoreFixture());
  await fitsEverySize(page, 'a dead store');
  // The window is still at the last size, so this scans the phone layout.
  expect(await axeFindings(page)).toEqual([]);
  await resizeToDesktop(page);
  await expectAccessibleWithDetails(page);
});

test('300 Regions fit every size, and pass axe', async ({ page }) => {
  await show(page, bigFixture());
  await fitsEverySize(page, '300 Regions');
  await resizeToDesktop(page);
  // Every column is a stripe until one is in focus.
  await press(page, ']');
  await expectAccessibleWithDetails(page);
});

test('every replica has an accessible name, and the arrow keys move between replicas', async ({
  page,
}) => {
  await show(page, deadStoreFixture());
  const grid = page.getByRole('grid', { name: /^Replicas/ });
  const replica = (name: RegExp) => grid.getByRole('gridcell', { name });
  await expect(grid.getByRole('rowheader')).toHaveCount(5);
  await expect(grid.getByRole('columnheader', { name: /Region/ })).toHaveCount(8);
  await expect(replica(/^Store \d, Region \d+, \w/)).toHaveCount(24);
  await expect(replica(/^Store 1, Region 1013, candidate/)).toHaveAccessibleName(
    /needs 1 more vote/,
  );
  await grid.getByRole('button', { name: /^S1,/ }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(grid.getByRole('switch', { name: 'Power of S1' })).toBeFocused();
  // A row's stops are its replicas, each followed by its keys.
  const stops = grid.getByRole('row').nth(1).locator('.replica-card, .replica-card button');
  for (const stop of await stops.all()) {
    await page.keyboard.press('ArrowRight');
    await expect(stop).toBeFocused();
  }
  await replica(/^Store 1, Region 1021, leader/).focus();
  await page.keyboard.press('ArrowDown');
  await expect(replica(/^Store 2, Region 1021, follower/)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(entityToolbar(page)).toHaveAccessibleName(/S2/);
  const inspector = page.getByRole('region', { name: 'Selection' });
  await expect(inspector.getByRole('heading', { name: 'Its part in Region 1021' })).toBeVisible();
});

test('a Region can be inspected, opened and closed again @ci', async ({ page }) => {
  await show(page, deadStoreFixture());
  const range = rangeButton(page, 'd until h');
  await range.click();
  await expect(range).toHaveAttribute('aria-expanded', 'true');
  await page.getByRole('button', { name: 'Region 1009', exact: true }).click();
  await expect(sidePanel(page)).toContainText(/start_keyd\s*end_keyh/);
  await expect(sidePanel(page)).toContainText('S2leader7');
  await range.click();
  await expect(range).toHaveAttribute('aria-expanded', 'false');
  await expect(page.locator('.picture-title')).toHaveText('8 Regions');
  await page.keyboard.press(']');
  await expect(rangeButton(page, 'before b')).toHaveAttribute('aria-expanded', 'true');
});

test('with 300 Regions, those that need attention are labeled, and a click on a stripe opens it', async ({
  page,
}) => {
  await show(page, bigFixture());
  const label = page.locator('.column-callout', { hasText: 'electing' });
  const pointer = must(await label.locator('i').boundingBox(), 'a pointer');
  const row = must(await page.locator('.store-frame').first().boundingBox(), 'a row');
  await page.mouse.click(pointer.x + pointer.width / 2, row.y + row.height / 2);
  await expect(page.getByRole('gridcell', { name: /Region 117,/ })).toHaveCount(3);
  expect(await page.evaluate(() => document.querySelectorAll('*').length)).toBeLessThan(1500);
});

test('a network partition fits every size, and shows which side can write', async ({ page }) => {
  await show(page, partitionFixture());
  await fitsEverySize(page, 'partition');
  await resizeToDesktop(page);
  await expect(page.locator('.group-caption')).toHaveText([
    /a majority in 2 of 8 Regions/,
    /a majority in 6 of 8 Regions/,
  ]);
  await fromPanels(page, 'Links');
  await page.getByRole('gridcell', { name: /^S1 to S2.* cut/ }).click();
  await expect(entityToolbar(page)).toHaveAccessibleName(/S1.*S2/);
});

test('a split shows which stores have applied it, and fits every size', async ({ page }) => {
  await show(page, splitFixture());
  await expect(page.getByText(/not split yet/).first()).toBeVisible();
  await fitsEverySize(page, 'split');
});

test('clients and PD can be selected', async ({ page }) => {
  await show(page, deadStoreFixture());
  const sides = page.getByRole('group', { name: 'Clients and the placement driver' });
  await expect(sides.locator('[data-node]')).toHaveCount(2);
  await sides.getByRole('button', { name: /^Placement driver/ }).click();
  await expect(page.getByRole('region', { name: 'Selection' })).toContainText('Placement driver');
  await sides.getByRole('button', { name: /^Client/ }).click();
  await expect(page.getByRole('button', { name: 'Send' })).toBeInViewport({ ratio: 1 });
  // The timeline covers all Regions until the user focuses on one.
  await expect(page.locator('.deck')).toContainText('Elections');
  await press(page, 'Escape ]');
  await expect(page.locator('.deck')).not.toContainText('Elections');
});

test('transactions can be selected by pointer or keyboard, and one key opens the Race view', async ({
  page,
}) => {
  await show(page, txnFixture());
  await fitsEverySize(page, 'transactions');
  await resizeToDesktop(page);
  const transactions = page.getByRole('button', { name: /^Its transaction/ });
  await expect(transactions).toHaveCount(3);
  await expect(page.getByRole('button', { name: /^max, .*locked by B/ })).toHaveCount(3);
  expect(await axeFindings(page)).toEqual([]);

  // The inspector links to the blocking transaction, and the timeline shows the selected transaction among the others.
  await transactions.last().click();
  const inspector = page.getByRole('region', { name: 'Selection' });
  await inspector.getByRole('button', { name: 'Transaction B', exact: true }).click();
  await expect(inspector.getByRole('heading', { name: 'Transaction B' })).toBeVisible();
  await expect(page.locator('.timeline-txn-name')).toHaveText(['A', 'B', 'C']);
  await transactions.first().press('Enter');
  await expect(inspector.getByRole('heading', { name: 'Transaction A' })).toBeVisible();
  await expect(page.getByText('A’s commit point')).toBeVisible();

  await transactions.last().click({ button: 'right' });
  for (const entry of ['Kill c3', 'Roll back', 'Show its snapshot'])
    await expect(menuEntry(page, entry)).toBeVisible();
  await page.keyboard.press('Escape');

  await page.keyboard.press('Shift+T');
  await expect(page.locator('[data-view=race]')).toBeVisible();
  await page.keyboard.press('Shift+T');
  await expect(transactions).toHaveCount(3);
});

test('two transactions that wait for each other are shown as a cycle', async ({ page }) => {
  await show(page, deadlockFixture());
  await expect(page.getByRole('heading', { name: /deadlock, so B has to give way/ })).toBeVisible();
  await fitsEverySize(page, 'deadlock');
});

const CROWDED = {
  'a dead store': deadStoreFixture,
  'a partition': partitionFixture,
  'the middle of a split': splitFixture,
  'three transactions': txnFixture,
  'a deadlock': deadlockFixture,
  '300 Regions': bigFixture,
};
const [WIDE, LAPTOP, , , , PHONE] = SIZES;

for (const [name, fixture] of Object.entries(CROWDED))
  test(`no text overlaps or is cut, in either theme and language: ${name}`, async ({ page }) => {
    expect(hasChineseFont(), 'This test needs a Chinese font.').toBe(true);
    const found: string[] = [];
    for (const language of ['en', 'zh']) {
      await show(page, fixture(), language);
      await expect(page.locator('html')).toHaveAttribute('lang', RegExp(`^${language}`));
      for (const size of [WIDE, LAPTOP, PHONE]) {
        await page.setViewportSize(size);
        for (const theme of ['light', 'dark']) {
          await page.evaluate((it) => (document.documentElement.dataset['theme'] = it), theme);
          const place = `${language} ${size.width} ${theme}`;
          const faults = (await faultsNow(page)).map(({ what }) => what);
          for (const fault of [...faults, ...(await truncatedTexts(page))])
            found.push(`${place}: ${fault}`);
          await shoot(page, `${name} ${place}`);
        }
      }
    }
    expect(found).toEqual([]);
  });
