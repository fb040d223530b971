// Checks the workbench for layout problems at every window size, with small and large clusters and all panels and views.

import { sampled } from '../src/testing/harness/whole-matrix.ts';
import {
  fromPanels,
  nodeOf,
  noticeBar,
  showView,
  sidePanel,
  entityToolbar,
} from './support/bench.ts';
import { openBench, SLOW_WRITE, splits } from './support/bench-runs.ts';
import { truncatedTexts } from './support/screen-page.ts';
import { faultsAtEverySize, SIZES } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';
import { settled } from './support/settled.ts';

interface State {
  readonly name: string;
  /** Opens this state, starting from the previous one in a wide window. */
  readonly open: (page: Page) => Promise<unknown>;
  readonly shows?: string;
}

const panel = (name: string): State => ({ name, open: (page) => fromPanels(page, name) });
const view = (name: string): State => ({ name, open: (page) => showView(page, name) });

const STATES: readonly State[] = [
  { name: 'nothing selected', open: async () => {} },
  { name: 'a store selected', open: (page) => nodeOf(page, 's3').click(), shows: '[role=toolbar]' },
  ...['Messages in flight', 'PD’s stores and moves'].map(panel),
  { name: 'Legend', open: (page) => page.getByRole('button', { name: 'Legend' }).click() },
  { name: 'Rules', open: (page) => page.locator('.invariants-chip').click() },
  {
    name: 'the palette',
    open: (page) => page.getByRole('button', { name: /^Search or type/ }).click(),
    shows: '[role=listbox]',
  },
  {
    name: 'Events and Links',
    async open(page) {
      await page.keyboard.press('Escape');
      for (const name of ['Events', 'Links']) await fromPanels(page, name);
    },
  },
  {
    name: 'Why',
    async open(page) {
      await fromPanels(page, 'Close all panels');
      await page.getByRole('button', { name: 'Why so slow?' }).click();
    },
    shows: '.bench-side[data-job=why]',
  },
];

const OTHER_VIEWS: readonly State[] = [
  ...['Transactions', 'Keys', 'Messages', 'Cluster'].map(view),
  { name: 'one Region', open: (page) => page.keyboard.press('Alt+1') },
];

async function sweep(page: Page, states: readonly State[]): Promise<string[]> {
  const found: string[] = [];
  for (const { name, open, shows = '.bench .stage' } of states) {
    await page.setViewportSize(SIZES[0]);
    await settled(page);
    await open(page);
    // Move the pointer away, or it would open a tooltip for whatever ends up under it.
    await page.mouse.move(-1, -1);
    await page.locator(shows).first().waitFor();
    for (const fault of await faultsAtEverySize(page)) found.push(`With ${name} at ${fault}`);
  }
  return found;
}

for (const stores of [3, 5, 7])
  test(`${stores} stores fit every size`, async ({ page }) => {
    await openBench(page, stores, SLOW_WRITE);
    const states = sampled(stores === 3, true) ? STATES : STATES.slice(0, 2);
    expect(await sweep(page, states)).toEqual([]);
  });

test('40 Regions fit every size with every panel and in every view', async ({ page }) => {
  // This test inspects 80 layouts, each with 120 replicas.
  test.slow();
  await openBench(page, 5, [...splits(40), 'begin', 'put eve 1', 'commit', ...SLOW_WRITE]);
  expect(
    await sweep(page, [...STATES.slice(0, -1), panel('Close all panels'), ...OTHER_VIEWS]),
  ).toEqual([]);
});

/** Expects the top bar's buttons to follow each other without overlap, and to end inside the window. */
async function expectBarToFit(page: Page): Promise<void> {
  for (const width of [1240, 1280, 1400]) {
    await page.setViewportSize({ width, height: 720 });
    await settled(page);
    const edges = await page
      .locator('.bench-bar button')
      .evaluateAll((buttons) =>
        buttons
          .map((button) => button.getBoundingClientRect())
          .flatMap(({ left, right }) => [Math.round(left), Math.round(right)]),
      );
    expect([...edges, width], `at ${width} px`).toEqual(
      [...edges, width].toSorted((a, b) => a - b),
    );
  }
}

test('long names of a history and a cluster push nothing over another part of the top bar', async ({
  page,
}) => {
  await openBench(page, 3, ['back to 3s']);
  await page.evaluate(async () => {
    await window.lab.histories.rename(2, 'The leader dies before committing');
    await window.lab.clusters.rename(window.lab.status().cluster!.id, 'The cluster of week three');
  });
  await expectBarToFit(page);
});

test('the Calls tab pushes nothing out of the top bar', async ({ page }) => {
  await page.goto('/?host=one&storage=memory&scene=first-program&step=99');
  await page.getByRole('button', { name: 'Workbench' }).first().click();
  await page.locator('.view-tab', { hasText: 'Calls' }).waitFor();
  await expectBarToFit(page);
});

test('on a short phone screen, the lost-majority notice does not cover the surviving store', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openBench(page, 3, ['put ann 100', 'wait 1s', 'destroy s1', 'destroy s2', 'wait 5s']);
  await settled(page);
  await expect(noticeBar(page)).toContainText('A Region has lost its majority');
  await expect(page.locator('.replica-card')).toBeInViewport({ ratio: 1 });
});

test('on a narrow phone, the card of a store that is down has no clipped words', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openBench(page, 3, ['put ann 100', 'wait 1s', 'kill s1', 'wait 3s']);
  await settled(page);
  await expect(page.locator('.replica-card[data-mark=down]')).toContainText('1 behind');
  expect(await truncatedTexts(page)).toEqual([]);
});

test('on a short phone screen, a notice with buttons keeps its line and cuts through no store', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openBench(page, 3, ['put ann 100', 'wait 1s']);
  await page.keyboard.press('k');
  await expect(noticeBar(page)).toContainText('Kill: choose');
  await settled(page);
  expect.soft((await noticeBar(page).getByRole('status').boundingBox())?.height).toBeLessThan(45);
  for (const card of await page.locator('.replica-card').all())
    await expect(card).toBeInViewport({ ratio: 0.99 });
});

test('the idle workbench has seven actions, three switches, at most 38 other controls, and a picture that fills half the screen @ci', async ({
  page,
}) => {
  await openBench(page, 3, SLOW_WRITE);
  await expect(page.getByRole('button', { name: 'Why so slow?' })).toBeVisible();
  await expect(sidePanel(page).getByRole('button', { name: /^Bring S/ })).toBeVisible();
  await expect(page.getByRole('switch')).toHaveCount(3);
  // Exclude key tiles and log entries. They are clickable, but they represent data rather than controls.
  const controls = page
    .locator(
      'button:not(.key-tile, .log-entry, [role=switch], .story-moment, .bench-actions *), a[href], input, select, summary, [tabindex="0"]:not(.story-moment)',
    )
    .filter({
      visible: true,
    });
  const names = await controls.evaluateAll((all) =>
    all.map((each) => each.getAttribute('aria-label') ?? each.textContent),
  );
  expect(names.length, names.join('\n')).toBeLessThanOrEqual(38);
  const { width, height } = (await page.getByRole('main').boundingBox())!;
  expect((width * height) / (1440 * 900)).toBeGreaterThanOrEqual(0.5);
  await nodeOf(page, 's3').click();
  await expect(entityToolbar(page).getByRole('button')).toHaveCount(6);
  await page.keyboard.press('Escape');
  await page.setViewportSize(SIZES[5]);
  await settled(page);
  await expect(sidePanel(page).getByRole('button', { name: /^Bring S/ })).toBeInViewport();
  await page.setViewportSize(SIZES[1]);
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  await page.locator('.why-step').last().dispatchEvent('click');
  await expect(page.locator('.why-step').last()).toBeInViewport({ ratio: 1 });
});
