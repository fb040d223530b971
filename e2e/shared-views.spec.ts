// Tests that a link shows what its sender saw. Each test copies a link, opens it as a new visitor on a phone, and compares
// the view, the moment and the headline.

import type { Browser } from 'playwright/test';
import {
  addressOfView,
  VIEW_NAMES,
  type ViewName,
} from '../src/projections/pictures/views/names.ts';
import { played, SPLIT_VOTE } from '../src/testing/fixtures/odds-runs.ts';
import { customLessonLink } from '../src/testing/fixtures/custom-lesson.ts';
import { byPalette, fromBar, nodeOf, showView } from './support/bench.ts';
import { openStopped, run, waitForPhase } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { shoot } from './support/shots.ts';
import { expect, loadOnDemand, test, type Locator, type Page } from './support/test.ts';

const QUERY = 'host=one&storage=memory&seed=1';

const STORY = [
  'wait 2s',
  'put ann 1',
  'wait 1s',
  'begin',
  'put bob 2',
  'put cal 3',
  'commit',
  'wait 1s',
  'kill s1',
  'put ann 2',
  'wait 3s',
];

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true }).first();

async function open(page: Page, address: string, lines: readonly string[] = []): Promise<void> {
  await page.addInitScript(() => {
    const writeText = (text: string) => Promise.resolve(sessionStorage.setItem('copied', text));
    Object.defineProperty(navigator, 'clipboard', { value: { writeText } });
  });
  await openStopped(page, address.replace(/#|$/, `&${QUERY}$&`));
  for (const line of lines) await run(page, line);
  await settled(page);
}

async function type(page: Page, line: string): Promise<void> {
  await page.keyboard.press('/');
  await settled(page);
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
  await settled(page);
  await page.keyboard.press('Escape');
  await settled(page);
}

/** The headline is the first of these that the page has. A phone shortens the side panel to `.bench-headline`. */
const HEADLINES = [
  '.what-if .dialog-title',
  '.why-top h2',
  '.selection h2',
  '.job-headline',
  '.bench-headline strong',
  '.lesson-head',
  'h1',
];

const screenOf = (page: Page) =>
  page.evaluate((headlines) => {
    const textOf = (selector: string) =>
      document.querySelector(selector)?.textContent.replaceAll(/\s+/g, ' ');
    return {
      view: document.querySelector<HTMLElement>('.stage')?.dataset['view'],
      moment: textOf('[data-testid=clock]'),
      headline: headlines.map(textOf).find(Boolean),
      marked: textOf('.why-step[aria-current], .crash-square[aria-current=true]'),
    };
  }, HEADLINES);

async function copied(page: Page, copy: () => Promise<void>): Promise<string> {
  await copy();
  const text = await page.waitForFunction(() => sessionStorage.getItem('copied'));
  return (await text.jsonValue()) ?? '';
}

async function openOnPhone(browser: Browser, link: string): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    storageState: { cookies: [], origins: [] },
  });
  await context.addInitScript(loadOnDemand);
  const phone = await context.newPage();
  await phone.goto(link.replace('?', '?host=one&'));
  await waitForPhase(phone, 'running');
  return phone;
}

interface FollowOptions {
  /** Copies the link. The default is the shortcut. */
  readonly copy?: () => Promise<void>;
  /** What the receiver sees differently, on purpose. */
  readonly differs?: object;
  /** A selector whose text must be the same too. */
  readonly also?: string;
}

async function expectSameScreen(
  page: Page,
  browser: Browser,
  { copy = () => page.keyboard.press('c'), differs, also }: FollowOptions = {},
): Promise<void> {
  await settled(page);
  const sent = await screenOf(page);
  expect(sent.headline).toBeTruthy();
  const more = also === undefined ? [] : await page.locator(also).allTextContents();
  const phone = await openOnPhone(browser, await copied(page, copy));
  await expect.poll(() => screenOf(phone)).toEqual({ ...sent, ...differs });
  if (also !== undefined)
    await expect(phone.locator(also).first()).toHaveText(more[0] ?? 'missing');
  await expect(phone.locator('.first-visit')).toHaveCount(0);
  await shoot(phone, `shared-${test.info().title.replaceAll(/\W+/g, '-')}`);
  await phone.context().close();
}

const fromMenu = (page: Page) => async (): Promise<void> => {
  await button(page, 'Share').click();
  await page.getByRole('menuitem', { name: 'Copy a link' }).click();
};

const OUTSIDE_READ = `outside s2 KvBatchGet '${JSON.stringify({
  type: 'txn-request',
  context: {
    regionId: 1,
    regionEpoch: { confVer: 1, version: 1 },
    peer: { id: 102, storeId: 2, role: 'Voter' },
    term: 0,
  },
  request: {
    type: 'batch-get',
    keys: ['zoe'],
    version: 1,
    isolation: 'SI',
    resolvedLocks: [],
    committedLocks: [],
    isReplicaRead: false,
  },
})}'`;

function openScheduleLesson(page: Page, show: string): Promise<void> {
  const schedule = { text: 'r1(x) r2(x) w1(x) c1 w2(x) c2', mode: 'optimistic', show };
  return open(
    page,
    `?step=1${customLessonLink({ script: [{ id: 'a', schedule, title: 'Two withdrawals.', say: 'Look.' }] })}`,
  );
}

/** How to reach the views for which an address and some history are not enough. */
const WAYS: Partial<Record<ViewName, (page: Page) => Promise<void>>> = {
  async calls(page) {
    await open(page, '?bench=calls', ['wait 3s', OUTSIDE_READ, 'wait 1s']);
    await page.getByRole('treeitem', { name: /zoe/ }).first().click();
  },
  async compare(page) {
    await open(page, '?bench', STORY);
    await type(page, 'compare move 30 ann bob');
  },
  schedule: (page) => openScheduleLesson(page, 'run'),
};

for (const view of VIEW_NAMES)
  test(`a link opens the view ${view}${view === 'map' ? ' @ci' : ''}`, async ({
    page,
    browser,
  }) => {
    await (WAYS[view]?.(page) ?? open(page, `?bench=${addressOfView(view)}`, STORY));
    await expect(page.locator('.stage').first()).toHaveAttribute('data-view', view);
    await expectSameScreen(page, browser);
  });

test('a link opens Why at its marked step', async ({ page, browser }) => {
  await open(page, '?bench', STORY);
  await button(page, 'Why so slow?').click();
  await page.locator('.why-step').nth(3).click();
  await expectSameScreen(page, browser, { also: '.why-sentence' });
});

test('a link opens a selected store, in the past', async ({ page, browser }) => {
  await open(page, '?bench', STORY);
  await button(page, /You killed S1/).click();
  await nodeOf(page, 's2').click();
  await expectSameScreen(page, browser);
});

test('a link opens a selected message', async ({ page, browser }) => {
  await open(page, '?bench=messages', STORY);
  await page.locator('.st-drawing [tabindex]').first().focus();
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.job-headline')).not.toHaveText(/slanted/);
  await expectSameScreen(page, browser);
});

test('a link opens a Seek that the sender chose', async ({ page, browser }) => {
  await open(page, '?bench=versions', STORY);
  await page.getByRole('slider', { name: /^Read at/ }).press('Home');
  await expectSameScreen(page, browser, { also: '.job-headline + p, .bench-headline span' });
});

test('a link opens a trace at its selected step', async ({ page, browser }) => {
  await open(page, '?bench', STORY);
  await button(page, 'Why so slow?').click();
  await page.locator('.trace-button').click();
  await page.getByRole('treeitem').nth(1).click();
  await expectSameScreen(page, browser, { also: '.trace-panel .job-note' });
});

test('a link opens the replica that the sender looked inside', async ({ page, browser }) => {
  await open(page, '?bench', STORY);
  await fromBar(nodeOf(page, 's3'), 'Look inside');
  await expectSameScreen(page, browser);
});

test('a link from the first screen opens its cluster on the workbench', async ({
  page,
  browser,
}) => {
  await open(page, '?bench', STORY);
  await byPalette(page, 'Show the first screen');
  // The first screen has no tabs and no clock.
  await expectSameScreen(page, browser, { differs: { view: 'ring', moment: '8.03 s' } });
});

test('a link opens the bank with its accounts', async ({ page, browser }) => {
  await open(page, '?bank');
  await page.waitForFunction(() => window.lab.status().playing);
  await run(page, 'stop');
  await expectSameScreen(page, browser);
});

test('a link opens Traffic', async ({ page, browser }) => {
  await open(page, '?traffic', ['stop', 'wait 3s']);
  await expectSameScreen(page, browser);
});

test('a link opens a lesson in another tab of its workbench', async ({ page, browser }) => {
  await open(page, '?scene=elect&step=3&tools');
  await showView(page, 'Messages');
  await expectSameScreen(page, browser);
});

test('a link opens a figure with its handle where it was dragged', async ({ page, browser }) => {
  await open(page, '?scene=elect&step=1');
  const verdict = page.locator('.figure .picture-verdict');
  const before = await verdict.textContent();
  await page.locator('[data-handle][role=slider]').first().press('End');
  await expect(verdict).not.toHaveText(before ?? '');
  await expectSameScreen(page, browser, { also: '.figure .picture-verdict' });
});

for (const scene of ['elect&step=3', 'two-leaders&step=9'])
  test(`a link opens ${scene} after the user has acted`, async ({ page, browser }) => {
    await open(page, `?scene=${scene}`);
    await type(page, 'isolate s2');
    await run(page, 'stop');
    // The link holds the cluster without its lesson, so the narrator takes over the headline.
    const differs = { headline: expect.any(String), moment: expect.any(String) };
    await expectSameScreen(page, browser, { differs });
  });

test('a link opens a schedule’s crash', async ({ page, browser }) => {
  await open(page, '?schedule=lost-update&crashes');
  await page.locator('.crash-square').nth(1).click();
  await expectSameScreen(page, browser, { copy: fromMenu(page) });
});

test('a link opens a schedule’s other order', async ({ page, browser }) => {
  await open(page, '?schedule=lost-update');
  await page.locator('.squares .square').nth(3).click();
  await expectSameScreen(page, browser, { copy: fromMenu(page) });
});

for (const show of ['crash', 'orders'])
  test(`a link opens the square that was chosen among a lesson’s ${show}`, async ({
    page,
    browser,
  }) => {
    await openScheduleLesson(page, show);
    await page.locator('.squares .square').first().click();
    await expectSameScreen(page, browser, { also: '.schedule-caption p' });
  });

test('a link opens a watched run at its Why', async ({ page, browser }) => {
  await open(page, '?schedule=lost-update');
  await page.getByRole('button', { name: /^Why/ }).first().click();
  await page.locator('.why-panel').waitFor();
  await expectSameScreen(page, browser);
});

test('a link opens a puzzle', async ({ page, browser }) => {
  await open(page, '?puzzle=last-seat');
  await expectSameScreen(page, browser, { copy: fromMenu(page) });
});

for (const address of ['?experiment=replicas', '?rule=vote'])
  test(`a link opens ${address}`, async ({ page, browser }) => {
    await open(page, address);
    await expectSameScreen(page, browser, { copy: () => button(page, 'Share').click() });
  });

test('a link opens the odds of a run', async ({ page, browser }) => {
  test.slow();
  const link = (await played(SPLIT_VOTE, { seed: 7 })).link();
  await open(page, `?odds=split-vote${link.ok ? link.fragment : ''}`);
  await page.locator('[data-stage=done]').waitFor({ timeout: 200_000 });
  await expectSameScreen(page, browser, { copy: () => button(page, 'Share').click() });
});

for (const view of ['keys', 'messages', 'transactions', 'election'])
  test(`embed code shows the view ${view}`, async ({ page, browser }) => {
    await open(page, `?bench=${view}`, STORY);
    const sent = await screenOf(page);
    const code = await copied(page, () => byPalette(page, 'Copy embed code'));
    const source = /src="([^"]*)"/.exec(code)?.[1]?.replaceAll('&amp;', '&') ?? '';
    const embed = await openOnPhone(browser, source);
    await expect(embed.locator('.stage')).toHaveAttribute('data-view', sent.view ?? '');
    await shoot(embed, `shared-embed-${view}`);
    await embed.context().close();
  });
