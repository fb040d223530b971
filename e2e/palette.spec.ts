// Tests the command palette, which combines actions, console commands and search: completion, history, output and error
// positions.

import * as fc from 'fast-check';
import { chooseMode, clickSteps } from './support/steps.ts';
import { expect, test, type Page } from './support/test.ts';
import { mutated } from '../src/testing/fixtures/mutated.ts';
import { SAME_LINES } from '../src/testing/fixtures/same-line.ts';
import { fromBar, nodeOf, sidePanel, story } from './support/bench.ts';
import {
  answers,
  commands,
  palette,
  pressWhileComposing,
  promptOf,
  type,
} from './support/gestures.ts';
import { openLoom, openStopped, reload, run } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { shoot, shootThemes } from './support/shots.ts';

const rowsOf = (page: Page, section: string) =>
  palette(page).getByRole('group', { name: section, exact: true }).getByRole('option');
const highlighted = (page: Page) => palette(page).getByRole('option', { selected: true });
const newest = (page: Page) => answers(page).locator('.palette-entry').last();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openBench(page: Page, more = ''): Promise<void> {
  await openStopped(page, `?seed=7&host=one${more}`);
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
}

/** Runs a line, and keeps the palette open. */
async function enter(page: Page, line: string): Promise<void> {
  await promptOf(page).fill(line);
  await page.keyboard.press('Shift+Enter');
}

test('typing a word lists actions, lessons and manual pages, Tab completes, and Enter runs and closes @ci', async ({
  page,
}) => {
  await openBench(page);
  const field = page.getByRole('button', { name: 'Search or type a command' });
  await field.click();
  await expect(sidePanel(page)).toBeHidden();
  await expect(rowsOf(page, 'Cluster').first()).toBeVisible();
  await expect(highlighted(page)).toHaveCount(0);
  await page.keyboard.type('all regions');
  await expect(highlighted(page)).toContainText('Cluster: all Regions');
  await pressWhileComposing(promptOf(page));
  await expect(promptOf(page)).toHaveValue('all regions');
  await expect(highlighted(page)).toContainText('Cluster: all Regions');
  await page.keyboard.press('Escape');
  await expect(field).toBeFocused();

  await page.keyboard.press('Control+k');
  await page.keyboard.type('kil');
  await page.keyboard.press('Tab');
  await expect(promptOf(page)).toHaveValue('kill ');
  await expect(palette(page)).toContainText('NODE [at STEP]');
  await expect(highlighted(page)).toHaveText(/^Kill S\d, the leader.*kill s\d/);
  await expect(rowsOf(page, 'Next word')).toHaveText(
    ['s1', 's2', 's3', 'pd1', 'c1', 'leader'].map((word) => RegExp(`^${word}`)),
  );
  await expect(rowsOf(page, 'Learn').first()).toHaveText(/the leader fails\? Stop 2/);
  await expect(rowsOf(page, 'Look up').first()).toHaveText(/^kill Cuts a node’s power/);
  await shootThemes(page, 'palette');
  expect(await axeFindings(page, palette(page))).toEqual([]);
  expect(await smallTexts(page)).toEqual([]);
  await rowsOf(page, 'Next word').nth(1).click();
  await expect(promptOf(page)).toHaveValue('kill s2 ');
  await page.keyboard.press('Enter');
  await expect(palette(page)).toBeHidden();
  await expect(story(page)).toContainText('You killed S2');

  // Commands issued by buttons also appear in the palette's history, and actions for the selected item are listed first.
  await fromBar(nodeOf(page, 's1'), 'Pause node');
  await nodeOf(page, 's1').click();
  await page.keyboard.press('/');
  await expect(answers(page)).toHaveText(/kill s2 You killed S2.*pause s1 You paused S1/);
  await expect(rowsOf(page, 'For the selection').first()).toContainText('S1');
  await page.keyboard.type('restart ');
  await expect(rowsOf(page, 'Next word')).toHaveText([/^s2/]);
  await promptOf(page).fill('safe point');
  await rowsOf(page, 'Look up').first().click();
  await expect(page.getByRole('heading', { name: 'Safe point' })).toBeInViewport();
});

test('no keystroke is lost on the first screen, results appear as they arrive, and history survives a reload', async ({
  page,
}) => {
  await openLoom(page, '?seed=7&clients=2&host=one');
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  await button(page, 'Loom').click();
  await page.keyboard.type('/put ann 43');
  await page.keyboard.press('Shift+Enter');
  await page.keyboard.type('c2: get ann');
  await expect(page).toHaveURL(/bench/);
  await expect(answers(page)).toContainText('c1 wrote ann = 43');
  await expect(promptOf(page)).toHaveValue('c2: get ann');
  await page.keyboard.press('Shift+Enter');
  await expect(answers(page)).toContainText('c2 read ann = 43');
  await enter(page, 'speed 500ms');
  await expect(answers(page)).toContainText('One real second is 500');
  await enter(page, 'stop');
  await expect(answers(page)).toContainText('Time is stopped.');
  expect(await page.evaluate(() => window.lab.status().playing)).toBe(false);
  await enter(page, 'get ann &');
  await expect(answers(page)).toContainText('get ann &');
  await page.evaluate(() => window.lab.until('op(3).ended'));
  await expect(answers(page)).not.toContainText('c1 read ann');

  await reload(page);
  await page.keyboard.type('/dra');
  await expect(promptOf(page)).toHaveValue('dra');
  await promptOf(page).fill('');
  for (const line of ['get ann &', 'stop']) {
    await page.keyboard.press('ArrowUp');
    await expect(promptOf(page)).toHaveValue(line);
  }
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(promptOf(page)).toHaveValue('');
  await promptOf(page).evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', 'put ann  \r\n   44');
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await expect(promptOf(page)).toHaveValue('put ann 44');
});

test('Show all lists each command’s original output, and keeps it after switching histories', async ({
  page,
}) => {
  await openBench(page);
  await run(page, 'wait 3s');
  await type(page, 'campaign s2');
  await page.keyboard.press('/');
  await button(page, 'Show all').click();
  const told = newest(page).locator('.palette-result');
  await expect(told).toHaveText([/You made S2 start an election$/, /S2 started a pre-vote$/]);
  await run(page, 'wait 1s');
  const ignores = /S\d ignored S2's vote request: .* \d ticks? ago$/;
  await expect(told).toHaveText([/election$/, /pre-vote$/, ignores, ignores]);
  await enter(page, 'kill s1');
  await expect(newest(page)).toContainText('You killed S1');
  await enter(page, 'put ann 43');
  await expect(newest(page)).toContainText('is asking PD');
  await page.evaluate(() => window.lab.until('op(1).ended'));
  await expect(told).toHaveText([
    'c1 wrote ann = 43.',
    /c1 got timestamp \d+ for its write/,
    /S1 was lost: S1 is down/,
    /checked ann for c1’s write/,
  ]);
  await shoot(page, 'palette-caused');
  expect(await axeFindings(page, palette(page))).toEqual([]);
  // After starting over, operation ids restart at 1. The new operation 1 must not change the old one's output.
  const before = await answers(page).innerText();
  await page.evaluate(() => window.lab.clusters.startOver());
  await page.evaluate(() => window.lab.stop());
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  await run(page, 'get bob');
  await page.evaluate(() => window.lab.until('op(1).ended'));
  await expect(page.getByRole('button', { name: /^S1, (follower|leader)/ })).toBeVisible();
  await page.keyboard.press('/');
  await button(page, 'Show all').click();
  expect(await answers(page).innerText()).toBe(before);
  await button(page, 'Clear').click();
  await expect(answers(page)).toBeHidden();
  await expect(promptOf(page)).toBeFocused();
});

test('a finished wait does not close a palette that was reopened in the meantime', async ({
  page,
}) => {
  await openBench(page, '&storage=memory');
  await page.keyboard.press('Control+k');
  await promptOf(page).fill('wait 1s');
  await expect(highlighted(page)).toContainText('wait 1s');
  const field = await page
    .getByRole('button', { name: 'Search or type a command' })
    .elementHandle();
  // Press Enter and click in the same task, so that the `wait` command cannot finish between them.
  await promptOf(page).evaluate((prompt, opener) => {
    prompt.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    opener?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  }, field);
  await settled(page);
  await expect(answers(page)).toContainText('wait 1s');
  await expect(promptOf(page)).toBeFocused();
});

test.describe('while the palette is loading', () => {
  /** Holds back the palette's code while `act` runs. */
  async function whileLoading(page: Page, act: () => Promise<void>): Promise<void> {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route(/palette.*\.js$/, (route) => held.then(() => route.continue()));
    await openBench(page);
    await act();
    release();
    await settled(page);
  }

  for (const first of ['kill s3', 'write a key'])
    test(`a slash after “${first}” keeps it open for the next line`, async ({ page }) => {
      await whileLoading(page, () => page.keyboard.type(`/${first}\n/`));
      await page.keyboard.type('get ann');
      await expect(promptOf(page)).toHaveValue('get ann');
    });

  test('an action does not close it over the next line', async ({ page }) => {
    await whileLoading(page, () => page.keyboard.type('/write a key\nget'));
    await page.keyboard.type(' ann');
    await expect(promptOf(page)).toHaveValue('get ann');
  });

  test('letters reach it after a click elsewhere', async ({ page }) => {
    await whileLoading(page, async () => {
      await page.keyboard.type('/get');
      await page.getByTestId('clock').click();
      await page.keyboard.type(' ann');
    });
    await expect(promptOf(page)).toHaveValue('get ann');
  });
});

test('an error is highlighted and runs nothing, and help and why stay open and are clickable', async ({
  page,
}) => {
  await openBench(page);
  const hash = await page.evaluate(() => window.lab.hash());
  await type(page, 'partition s1|s9');
  await expect(page.locator('.palette-wrong')).toHaveText('s9');
  await expect(answers(page)).toContainText('There is no store s9. Stores: s1 to s3.');
  await expect(promptOf(page)).toBeVisible();
  await type(page, 'kil s1');
  await expect(answers(page)).toContainText('Did you mean kill?');
  await type(page, 'put a');
  await expect(page.locator('.palette-missing')).toBeVisible();
  await page.keyboard.type(' 1');
  await expect(page.locator('.palette-missing')).toBeHidden();
  expect(await commands(page)).toEqual([]);
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);

  await type(page, 'help');
  await expect(answers(page).getByRole('heading', { name: 'Network' })).toBeAttached();
  await shootThemes(page, 'palette-help');
  expect(await axeFindings(page, palette(page))).toEqual([]);
  expect(await smallTexts(page)).toEqual([]);
  expect(await scrolls(page)).toBe(false);
  await button(page, 'partition').click();
  await expect(promptOf(page)).toHaveValue('partition s1|s2,s3');
  await page.keyboard.press('Shift+Enter');
  await expect(answers(page)).toContainText('You cut S1 off from S2 and S3');
  await type(page, 'help partition');
  await expect(answers(page)).toContainText('With --oneway');
  await type(page, 'why link s1 s2');
  await expect(answers(page)).toContainText('You cut S1 off from S2 and S3');
  await expect(answers(page).getByRole('button').first()).toBeVisible();
});

test('in the course, the palette finds a term and its lessons, and an action opens the workbench', async ({
  page,
}) => {
  await openBench(page);
  await button(page, 'Course').click();
  await page.locator('.palette-field').click();
  await page.keyboard.type('pessimistic');
  // The manual's index loads after the lessons. Once it does, its definition of the term ranks above them.
  await expect(highlighted(page)).toContainText('A transaction that can lock a key');
  await expect(palette(page)).toContainText('Lock first, or check at the end?');
  await shoot(page, 'palette-course');
  expect(await axeFindings(page, palette(page))).toEqual([]);
  await page.getByRole('combobox', { name: 'Search' }).fill('pause s1');
  await page.keyboard.press('Enter');
  await expect(story(page)).toContainText('You paused S1');
  await expect(palette(page)).toBeHidden();

  // Help opens at the page for the current screen, and does not give away the rule behind a story's mystery.
  await page.keyboard.type('/the witness who forgot\n');
  await expect(page).toHaveURL(/scene=story-witness/);
  await page.locator('.lesson[data-phase=standing]').waitFor();
  await button(page, 'Help').click();
  await expect(page.getByRole('heading', { name: 'True stories' })).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await type(page, 'what-if');
  await expect(answers(page)).toContainText('mutate ??? on');
  await type(page, 'rules');
  await expect(answers(page)).toContainText('It is named once you have answered.');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the palette opens from the top bar, and a destructive action takes two taps', async ({
    page,
  }) => {
    await openBench(page);
    await page.getByRole('button', { name: 'Search or type a command' }).tap();
    await expect(promptOf(page)).toBeFocused();
    await enter(page, 'kill s1');
    await expect(answers(page)).toContainText('You killed S1');
    await promptOf(page).fill('kill');
    const harmful = rowsOf(page, 'Do').filter({ hasText: 'would stop' }).first();
    await harmful.tap();
    await expect(harmful).toContainText('Tap again');
    await shoot(page, 'palette-phone');
    expect(await scrolls(page)).toBe(false);
    expect(await axeFindings(page, palette(page))).toEqual([]);
    expect(await commands(page)).toHaveLength(1);
    await harmful.tap();
    await expect(palette(page)).toBeHidden();
    await expect.poll(() => commands(page)).toHaveLength(2);
  });
});

test('malformed commands and links show an error without breaking the page', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  await type(page, 'health');
  await button(page, 'Show all').click();
  const lines = SAME_LINES.map(({ line }) => line.replace('MESSAGE', 's1#42'));
  const samples = await fc.sample(mutated(lines), { numRuns: 20, seed: 5 });
  // Use only samples that contain a number, because the palette treats plain words as a search rather than a command.
  for (const line of samples.filter((each) => /\S\s.*\d/.test(each))) {
    await enter(page, line.replaceAll(/\p{Cc}|\p{Cs}/gu, ' ').trim());
    await expect(newest(page).locator('.palette-result').first()).not.toHaveText('…');
  }
  const made = await page.evaluate(() => window.lab.run('share'));
  if (!made.ok || made.kind !== 'link') throw new Error('a link');
  const before = await page.evaluate(() => window.lab.hash());
  for (const link of await fc.sample(mutated([made.fragment]), { numRuns: 10, seed: 5 })) {
    await page.evaluate((to) => (location.hash = to), link);
    await expect(page.locator('[data-node]').first()).toBeVisible();
  }
  expect(await page.evaluate(() => window.lab.hash())).toBe(before);
  expect(await page.evaluate(() => window.lab.status().phase.name)).toBe('running');
});

test('the palette and the clients’ buttons can create a deadlock without a console command', async ({
  page,
}) => {
  await openBench(page);
  await page.keyboard.press('Control+k');
  await promptOf(page).fill('deadlock');
  await rowsOf(page, 'Do').filter({ hasText: 'Begin a transaction' }).click();
  for (const client of ['c1', 'c2']) await chooseMode(page, client, 'pessimistic');
  const [first = '', second = ''] = await page.locator('.step-key-head code').allTextContents();
  await clickSteps(page, 'c1', 'Write', first, 'Write');
  await clickSteps(page, 'c2', 'Write', second, 'Write');
  await clickSteps(page, 'c1', 'Write', second, 'Write');
  await clickSteps(page, 'c2', 'Write', first, 'Write');
  await expect(sidePanel(page)).toContainText(/deadlock/i);
});
