// Tests using Loom without a mouse: time, a write, a kill, a restart, a cut, a heal, the console and help. The focus must
// always be visible.

import { expect, freshTest, test, type Page } from './support/test.ts';
import { printCommand } from '../src/lab/commands/print-command.ts';
import {
  menuEntry,
  nodeOf,
  showView,
  fromPanels,
  selection,
  noticeBar,
  entityToolbar,
} from './support/bench.ts';
import { card, commands, pressWhileComposing, promptOf } from './support/gestures.ts';
import { openLoom, openStopped } from './support/live-page.ts';
import { settled } from './support/settled.ts';

const until = (page: Page, expression: string) =>
  page.evaluate((text) => window.lab.until(text, { within: '20s' }), expression);

/** Waits until the recording ends with these commands. */
const expectLastCommands = (page: Page, ...lines: (string | RegExp)[]): Promise<void> =>
  expect
    .poll(async () => (await commands(page)).slice(-lines.length).map(printCommand))
    .toEqual(lines.map((line) => (typeof line === 'string' ? line : expect.stringMatching(line))));

async function tabTo(page: Page, selector: string): Promise<void> {
  for (let i = 0; i < 80 && !(await focusIsIn(page, selector)); i++)
    await page.keyboard.press('Tab');
}

test('a whole session works with the keyboard alone', async ({ page }) => {
  await openLoom(page, '?seed=7&host=one');
  // Use the time controls: stop, step once, slow down and speed up.
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Run time' })).toBeVisible();
  const before = await page.evaluate(() => window.lab.now());
  await page.keyboard.press('.');
  await expect.poll(() => page.evaluate(() => window.lab.now())).toBeGreaterThan(before);
  const speed = () => page.evaluate(() => window.lab.status().speed);
  expect(await speed()).toBe(100_000);
  await page.keyboard.press('-');
  await expect.poll(speed).toBe(40_000);
  await page.keyboard.press('+');

  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });

  // W focuses the key field for a write, and Enter sends it.
  await page.keyboard.press('w');
  await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('bob');
  await page.keyboard.press('Enter');
  await expectLastCommands(page, 'put bob 50 --txn');
  expect(await until(page, 'op(1).ended')).toMatchObject({ met: true });
  await page.keyboard.press('Escape');
  await expect(card(page, 'c1')).toBeFocused();

  // A number key selects a store, K kills it, and R restarts it.
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('2');
  await expect(entityToolbar(page)).toHaveAccessibleName('Actions for S2');
  await page.keyboard.press('Tab');
  await expect(entityToolbar(page).getByRole('button', { name: 'Kill' })).toBeFocused();
  await expect(selection(page)).toContainText('If you kill S2');
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: /^S2, down/ })).toBeVisible();
  await page.keyboard.press('r');
  await expect(page.getByRole('button', { name: /^S2, (follower|leader|starting)/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(entityToolbar(page)).toBeHidden();

  // With no store selected, R kills the leader, and a second R restarts it.
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  await page.keyboard.press('r');
  await expectLastCommands(page, /kill s\d/);
  await expect(page.getByRole('button', { name: /^S\d, down/ })).toHaveCount(1);
  await page.keyboard.press('r');
  await expectLastCommands(page, /restart s\d/);
  await expect(page.getByRole('button', { name: /^S\d, down/ })).toHaveCount(0);

  // E expires the selected store's election timeout, and L opens the event log.
  await page.keyboard.press('1');
  await page.keyboard.press('e');
  await expectLastCommands(page, 'campaign s1 r1');
  await page.keyboard.press('l');
  await expect(page.getByRole('region', { name: 'Event log' })).toBeVisible();
  await page.keyboard.press('l');
  await expect(page.getByRole('region', { name: 'Event log' })).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(entityToolbar(page)).toBeHidden();

  // With a tool active, a number key chooses its target. Esc would deselect the tool.
  await page.keyboard.press('x');
  await expect(noticeBar(page)).toContainText('Cut:');
  await page.keyboard.press('3');
  await expectLastCommands(page, 'isolate s3');
  await page.keyboard.press('h');
  await expectLastCommands(page, 'heal');
  await page.keyboard.press('f');
  await expect(noticeBar(page)).toContainText('Pause node:');
  await page.keyboard.press('Escape');
  await expect(noticeBar(page)).not.toContainText('Pause node:');

  // Open the console, and then Help.
  await page.keyboard.press('/');
  await promptOf(page).fill('pause s1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^S1, .*paused/ })).toBeVisible();
  await expect(promptOf(page)).toBeHidden();
  await page.keyboard.press('?');
  const heading = (name: string) => page.getByRole('heading', { name, exact: true });
  await expect(heading('Keyboard')).toBeFocused();
  // Help's search field is many Tab presses away, so it shows its keyboard shortcut until it is focused.
  const searchKey = page.locator('.help-search[aria-keyshortcuts="/"] + kbd');
  await expect(searchKey).toBeVisible();
  await page.keyboard.press('/');
  await expect(searchKey).toBeHidden();
  await page.keyboard.insertText('<b>nowhere');
  await expect(page.getByText('Nothing in the manual matches “<b>nowhere”')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.insertText('partition');
  for (const key of ['ArrowDown', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  await expect(heading('partition')).toBeInViewport();
  // Backspace returns to the search results, and Escape then returns to the help page.
  await page.keyboard.press('Backspace');
  await expect(page.getByRole('combobox', { name: 'Search the manual' })).toBeFocused();
  await pressWhileComposing(page.getByRole('combobox', { name: 'Search the manual' }));
  await page.keyboard.press('Escape');
  await expect(heading('Keyboard')).toBeInViewport();
  // Choosing a result scrolls to the matching row, even in a long table.
  await page.keyboard.insertText('right-derive-when-split');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('row', { name: /^raftstore.right-derive/ })).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('killing, dropping and healing work without a mouse', async ({ page }) => {
  await openLoom(page, '?seed=7&host=one');
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  await page.keyboard.press('Space');

  // With the Kill tool active, choose the leader by its number.
  const leader = await page.evaluate(() => window.lab.run('get a'));
  expect(leader).toMatchObject({ ok: true });
  await page.keyboard.press('k');
  await expect(noticeBar(page)).toContainText('Kill:');
  await page.keyboard.press('1');
  await expectLastCommands(page, 'kill s1');

  // The Drop tool opens the list, and Enter drops the focused row.
  await page.keyboard.press('d');
  const list = page.getByRole('list', { name: 'Choose a message' });
  const rows = list.locator('.message-row:not([data-state=lost])');
  if ((await rows.count()) === 0) await until(page, 'messages().length > 0');
  await expect(rows.first()).toBeVisible();
  await tabTo(page, '.message-row');
  const dropped = await page.evaluate(
    () => (document.activeElement as HTMLElement).dataset['message'],
  );
  await page.keyboard.press('Enter');
  await expectLastCommands(page, `drop ${dropped}`);
  await expect(list.locator('[data-state=lost]').first()).toContainText('dropped');
  await page.keyboard.press('v');
  await expect(list).toBeHidden();

  // Enter selects a store, Tab moves to its toolbar, and the arrow keys move along the toolbar.
  await tabTo(page, 'main [data-node=s2]');
  await page.keyboard.press('Enter');
  await expect(entityToolbar(page)).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(entityToolbar(page).getByRole('button', { name: 'Kill' })).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(entityToolbar(page).getByRole('button', { name: 'Pause node' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expectLastCommands(page, 'pause s2');
  await page.keyboard.press('Escape');
  await expect(card(page, 's2')).toBeFocused();
  await page.keyboard.press('Shift+F10');
  await expect(page.getByRole('menuitem', { name: /^Resume/ })).toBeVisible();
  await page.keyboard.press('Escape');

  // Links in the picture cannot be reached with Tab, so the Cut tool's hint points to the Links panel.
  await page.keyboard.press('Escape');
  await page.keyboard.press('x');
  await expect(noticeBar(page)).toContainText('open a store’s Links');
  await page.keyboard.press('Escape');

  // In the Links panel's grid, the arrow keys move, Enter selects a link, and X cuts it.
  await fromPanels(page, 'Links');
  await tabTo(page, '.link-square');
  const place = () => page.evaluate(() => (document.activeElement as HTMLElement).dataset['way']);
  await page.locator('.link-square[data-way="s1>s2"]').focus();
  await page.keyboard.press('ArrowDown');
  expect(await place()).toBe('s3>s2');
  await page.keyboard.press('Enter');
  // Shift+Tab returns from the toolbar, by way of the back button, to the selected item. Further presses reach the top bar.
  const square = page.locator('.link-square[data-way="s3>s2"]');
  await expect(entityToolbar(page)).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(entityToolbar(page).getByRole('button').first()).toBeFocused();
  for (let presses = 0; presses < 2; presses++) await page.keyboard.press('Shift+Tab');
  await expect(square).toBeFocused();
  for (let presses = 0; presses < 60 && !(await focusIsIn(page, '.top-bar *')); presses++)
    await page.keyboard.press('Shift+Tab');
  expect(await focusIsIn(page, '.top-bar *')).toBe(true);
  await square.focus();
  await page.keyboard.press('x');
  await expectLastCommands(page, 'cut s3 s2');
  await expect(page.getByRole('gridcell', { name: 'S3 to S2, cut' })).toBeFocused();
  await expect(page.locator('[aria-live]').getByRole('list', { name: 'Links' })).toContainText(
    'cut',
  );

  // One key press heals every fault.
  await page.keyboard.press('Shift+H');
  await expectLastCommands(page, 'heal', 'restart s1', 'resume s2');

  // Step back in time, and then return to the present.
  const back = noticeBar(page).getByRole('button', { name: 'Back to now' });
  await page.keyboard.press(',');
  await back.press('Enter');
  await expect(back).toBeHidden();

  // In the Keys view, a replica's accessible name includes its store and Region.
  await showView(page, 'Keys');
  await expect(page.locator('[data-cell="s1 1"]')).toHaveAccessibleName('Store 1, Region 1');

  // If the clipboard is unavailable, Share shows the link in a dialog.
  await page.evaluate(() =>
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: () => Promise.reject(new Error('closed')) },
    }),
  );
  await page.keyboard.press('c');
  const dialog = page.getByRole('dialog', { name: /^Link to \d/ });
  await expect(dialog.getByRole('textbox', { name: 'The link' })).toHaveValue(/#m=1\./);
});

const focusIsIn = (page: Page, selector: string): Promise<boolean> =>
  page.evaluate((wanted) => document.activeElement?.matches(wanted) === true, selector);

test('focus moves to a heading when the focused control disappears', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await until(page, 'leader() != null');
  const words = page.getByRole('region', { name: 'The cluster in words' });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).press('Enter');
  await page.keyboard.press('Tab');
  await press('Course');
  await expect(page.getByRole('heading', { name: /^Learn TiKV in/ })).toBeFocused();
  await expect(words).toHaveCount(0);
  await press('Workbench');
  await expect(page.locator('.job-headline')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Stop time' })).toBeVisible();
  await page.keyboard.press('2');
  await expect(words.getByText('S2 is selected.')).toHaveAttribute('aria-live', 'polite');
});

for (const [action, heading] of [
  ['Course', 'h1:has-text("Learn TiKV in")'],
  ['New cluster', '.job-headline'],
] as const)
  test(`focus moves to a heading after ${action}, even if Tab was never pressed`, async ({
    page,
  }) => {
    await openStopped(page, '?seed=7&host=one&storage=memory');
    await page.keyboard.press('Control+k');
    await page.keyboard.type(action);
    await expect(page.getByRole('option', { selected: true })).toContainText(action);
    await page.keyboard.press('Enter');
    if (action === 'New cluster') await page.getByRole('button', { name: 'Create' }).press('Enter');
    await expect(page.locator(heading)).toBeFocused();
  });

test('shortcuts do not fire while typing in a field', async ({ page }) => {
  await openLoom(page, '?seed=7&host=one');
  await page.keyboard.press('w');
  await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
  await page.getByRole('textbox', { name: 'value' }).fill('');
  await page.keyboard.type('k. h/');
  await expect(page.getByRole('textbox', { name: 'value' })).toHaveValue('k. h/');
  await expect(page.getByRole('button', { name: 'Stop time' })).toBeVisible();
});

test('every tab stop is visible', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  const seen = new Set<string>();
  for (let i = 0; i < 200; i++) {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(() => {
      const element = document.activeElement;
      if (element === null || element === document.body) return null;
      const style = getComputedStyle(element);
      const visible =
        (style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) >= 2) ||
        style.boxShadow !== 'none';
      const name = element.getAttribute('aria-label') ?? element.textContent?.trim() ?? '';
      return { name: `${element.tagName} ${name.slice(0, 40)}`, visible };
    });
    if (stop === null) break;
    expect(stop, stop.name).toMatchObject({ visible: true });
    seen.add(stop.name);
  }
  expect(seen.size).toBeGreaterThan(15);
  expect([...seen].some((name) => name.includes('S1'))).toBe(true);
});

test('Space toggles time after a click, but activates a control that was focused by keyboard', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await until(page, 'leader() != null');
  const isPlaying = () => page.evaluate(() => window.lab.status().playing);
  const spaceTogglesTime = async (): Promise<void> => {
    await settled(page);
    const before = await commands(page);
    const was = await isPlaying();
    for (const wanted of [!was, was]) {
      await page.keyboard.press('Space');
      await expect.poll(isPlaying).toBe(wanted);
    }
    expect(await commands(page)).toEqual(before);
    await expect(page.getByRole('menu')).toBeHidden();
  };
  await page.getByRole('button', { name: 'Kill a leader' }).click();
  await spaceTogglesTime();
  await page.keyboard.press('Control+k');
  await promptOf(page).press('Escape');
  await spaceTogglesTime();
  await showView(page, 'Cluster');
  await spaceTogglesTime();
  await nodeOf(page, 's1').click();
  await entityToolbar(page).getByRole('button', { name: 'More' }).click();
  await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 1 });
  await menuEntry(page, 'Disk').click();
  await page.keyboard.press('ArrowLeft');
  await expect(menuEntry(page, 'Disk')).toBeFocused();
  await page.keyboard.press('Escape');
  await spaceTogglesTime();
  await page.getByRole('button', { name: 'Add a store' }).click();
  for (const key of ['Shift+Tab', 'Tab', 'Space']) await page.keyboard.press(key);
  await expectLastCommands(page, 'join s4', 'join s5');
});

freshTest(
  'Help keeps a search typed while it loads, and its focus outlines do not touch the text',
  async ({ page }) => {
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route(/\/manual-[^/]*\.js$/, (route) => released.then(() => route.continue()));
    await openStopped(page, '?host=one&storage=memory');
    await page.keyboard.press('?');
    await expect(page.getByText('Loading the manual')).toBeVisible();
    await page.keyboard.type('/parti');
    release();
    await settled(page);
    await page.keyboard.type('tion');
    const search = page.getByRole('combobox', { name: 'Search the manual' });
    await expect.soft(search).toHaveValue('partition');

    await search.clear();
    const heading = page.getByRole('heading', { name: 'Keyboard', exact: true });
    await heading.focus();
    const back = page.getByRole('dialog').getByRole('button', { name: 'Back' });
    for (const [part, side, least] of [
      [page.getByRole('article'), 'paddingLeft', 8],
      [heading, 'paddingLeft', 8],
      [back, 'paddingRight', 12],
    ] as const) {
      const padding = await part.evaluate((element, name) => getComputedStyle(element)[name], side);
      expect.soft(Number.parseFloat(padding)).toBeGreaterThanOrEqual(least);
    }
  },
);
