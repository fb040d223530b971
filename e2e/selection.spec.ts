// Tests that selecting something shows its details in the side panel, and that deselecting restores the panel.

import type { Locator, Page } from 'playwright/test';
import {
  fromBar,
  fromPanels,
  nodeOf,
  selection,
  sidePanel,
  story,
  entityToolbar,
} from './support/bench.ts';
import { messageInList, press, messageRowOf, square } from './support/gestures.ts';
import { openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { clickSteps } from './support/steps.ts';
import { expect, test } from './support/test.ts';

/** Opens a cluster in which S1 leads Region 1 and S2 leads Region 1001. */
async function openTwoRegions(page: Page): Promise<void> {
  await openStopped(page, '?bench&seed=7&host=one');
  const lines =
    'wait 3s; try split; wait 2s; transfer-leader r1 s1; transfer-leader r1001 s2; wait 2s';
  for (const line of lines.split('; ')) await run(page, line);
  await settled(page);
}

const button = (page: Page, name: string | RegExp): Locator =>
  selection(page).getByRole('button', { name, exact: true }).first();

const LAPTOPS = [
  { width: 1280, height: 720 },
  { width: 1440, height: 800 },
  { width: 1366, height: 660 },
];

const FACTS = '.field-pair, tbody tr, .step-row, .dying-place, .quorum-row';

async function expectFullyVisible(page: Page, kind: string, title: string | RegExp): Promise<void> {
  await expect(selection(page).getByRole('heading', { level: 2 })).toHaveText(title);
  for (const size of LAPTOPS) {
    await page.setViewportSize(size);
    await settled(page);
    const cut = await selection(page)
      .locator('.job-body')
      .evaluate((body, selector) => {
        const facts = [...body.querySelectorAll(selector)].slice(0, 3);
        const edge = body.getBoundingClientRect().bottom;
        const below = [
          ...body.querySelectorAll('form, .entity-tools, .selection-links'),
          ...facts,
        ].filter((part) => part.getBoundingClientRect().bottom > edge);
        return {
          hasFacts: facts.length > 0,
          below: below.map((part) => part.textContent),
          isWide: body.scrollWidth > body.clientWidth,
        };
      }, FACTS);
    expect
      .soft(cut, `${kind} at ${size.width}`)
      .toEqual({ hasFacts: true, below: [], isWide: false });
  }
  await shoot(page, `selection-${kind}`);
}

test('the first details of every kind of selection are fully visible on a laptop', async ({
  page,
}) => {
  test.slow();
  await openTwoRegions(page);
  await run(page, 'try move');
  await run(page, 'wait 400ms');
  await page.locator('main [data-txn]').first().click();
  await expectFullyVisible(page, 'transaction', /^Transaction/);
  await expect.soft(button(page, 'Kill c1 at a step')).toBeInViewport({ ratio: 1 });
  await page.locator('main [data-key=ann]').first().click();
  await expectFullyVisible(page, 'key', 'Key ann');
  await button(page, 'Region 1001').click();
  await expectFullyVisible(page, 'region', 'Region 1001');
  expect.soft(await axeFindings(page, selection(page))).toEqual([]);
  await button(page, 'S2').click();
  await expectFullyVisible(page, 'store', 'Store 2');
  await shootThemes(page, 'selection-store');
  await button(page, 'Links').click();
  await button(page, /^Entry/).click();
  await expectFullyVisible(page, 'entry', /^Entry/);
  await square(page, 's1>s2').click();
  await expectFullyVisible(page, 'link', 'The link from S1 to S2');
  await button(page, 'Links').click();
  await page.locator('main [data-txn]').first().click();
  await button(page, 'Kill c1 at a step').click();
  await expectFullyVisible(page, 'dying', 'Kill c1 at a step');
  await nodeOf(page, 'pd1').click();
  await expectFullyVisible(page, 'pd', 'Placement driver');
  await nodeOf(page, 'c1').click();
  await expectFullyVisible(page, 'client', 'Client c1');
  await button(page, /^move/).click();
  await expectFullyVisible(page, 'operation', /^Operation/);
  await messageRowOf(page, await messageInList(page)).click();
  await sidePanel(page).getByRole('button', { name: 'Details' }).click();
  await expectFullyVisible(page, 'message', /^Heartbeat/);
});

test('Esc or a command restores the previous panel, and a list keeps its position', async ({
  page,
}) => {
  await openTwoRegions(page);
  await press(page, '2 Tab');
  await expect(button(page, 'Kill')).toBeFocused();
  await expect(selection(page)).toContainText(/Region 1001.*leaderRegion 1.*follower/);
  await page.keyboard.press('Escape');
  await expect(story(page)).toBeVisible();
  await expect(nodeOf(page, 's2')).toBeFocused();

  await fromBar(nodeOf(page, 's3'), 'Kill');
  await expect(story(page)).toContainText('You killed S3');

  await nodeOf(page, 'c1').click();
  // The client's form stays open while its transaction is open, and closes on commit.
  for (const steps of [['Read', 'ann'], ['Commit']]) {
    await clickSteps(page, 'c1', ...steps);
    await button(page, 'Send').click();
    await run(page, 'wait 1s');
    await settled(page);
    await expect(selection(page)).toBeVisible({ visible: !steps.includes('Commit') });
  }

  await fromPanels(page, 'Events');
  const line = sidePanel(page).locator('.event-button').first();
  await line.click();
  await expect(selection(page)).toBeHidden();
  await nodeOf(page, 's1').click();
  await expect(line).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(line).toBeVisible();

  await fromBar(nodeOf(page, 's2'), 'Look inside');
  const inside = page.getByRole('region', { name: 'Inside S2' });
  for (const [region, role] of [
    [1, 'follower'],
    [1001, 'leader'],
  ] as const) {
    await inside.getByRole('combobox', { name: 'Region' }).click();
    await page.getByRole('option', { name: `Region ${region} ·` }).click();
    await expect(inside.locator('.inside-memory')).toContainText(role, { ignoreCase: true });
    await expect(page).toHaveURL(RegExp(`s2-r${region}\\b`));
  }
  await shoot(page, 'selection-inside');
});

test('a PD panel setting saved by an earlier release selects PD', async ({ page }) => {
  await openStopped(page, '?bench&seed=7&host=one');
  await fromPanels(page, 'Events');
  await page.evaluate(() => {
    const stored = localStorage.getItem('loom.panels') ?? '';
    localStorage.setItem('loom.panels', stored.replace('"events"', '"pd"'));
  });
  await reload(page);
  await expect(selection(page)).toContainText('Placement driver');
});

test('on a phone, the sheet waits for a double tap, and closes after an action', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 760 });
  await openTwoRegions(page);
  const store = nodeOf(page, 's2');
  const before = await store.boundingBox();
  // Dispatch all events in one task, so that a slow machine cannot turn the double tap into two single taps.
  await store.evaluate((element) => {
    for (const type of ['pointerdown', 'pointerup', 'click', 'pointerdown'])
      element.dispatchEvent(new PointerEvent(type, { bubbles: true }));
  });
  await settled(page);
  expect(await store.boundingBox()).toEqual(before);
  await store.dispatchEvent('pointerup');
  await expect(selection(page)).toContainText('2 replicas, 1 leader');
  await settled(page);
  await shootThemes(page, 'selection-phone');
  await button(page, 'Kill').click();
  await expect(selection(page).getByText('Tap again to confirm.')).toBeInViewport();
  await entityToolbar(page).getByRole('button', { name: 'Tap again: Kill' }).click();
  await expect(selection(page)).toBeHidden();
  await expect(page.getByText('You killed S2').first()).toBeVisible();

  // At this size, the scroll indicator covers the client's “Cut off” button.
  await page.setViewportSize({ width: 360, height: 680 });
  await nodeOf(page, 'c1').click();
  const arrow = selection(page).locator('.whole-lines-more');
  await expect(arrow).toBeVisible();
  await settled(page);
  const { x, y, width, height } = (await arrow.boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect(button(page, 'Cut off')).toBeInViewport({ ratio: 1 });

  await button(page, 'Now').click();
  await run(page, 'put ann 1');
  await nodeOf(page, 'c1').click();
  await expect(button(page, 'Kill')).toBeInViewport({ ratio: 1 });
});
