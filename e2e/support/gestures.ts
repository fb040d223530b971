// Simulates user input, such as opening a menu or pressing keys, and reads the commands that it adds to the recording.

import { expect, type Locator, type Page } from 'playwright/test';
import { printCommand } from '../../src/lab/commands/print-command.ts';
import type { Command } from '../../src/sim/command.ts';
import type { Point } from '../../src/ui/drawing/geometry.ts';
import { findEntry, chooseEntry, menuEntry } from './bench.ts';
import { settled } from './settled.ts';

export async function commands(page: Page): Promise<readonly Command[]> {
  const text = await page.evaluate(() => window.lab.export());
  return (JSON.parse(text) as { commands: { command: Command }[] }).commands.map(
    ({ command }) => command,
  );
}

/** Returns the recorded commands from index `before` on, as console lines. Waits until there are at least `count`. */
export async function linesSince(page: Page, before: number, count = 1): Promise<string[]> {
  let all: readonly Command[] = [];
  await expect
    .poll(async () => (all = await commands(page)).length)
    .toBeGreaterThanOrEqual(before + count);
  return all.slice(before).map(printCommand);
}

/** Opens the list of messages and returns the id of a heartbeat, letting time run until there is one. */
export async function messageInList(
  page: Page,
  state: 'flying' | 'held' = 'flying',
): Promise<string> {
  await page.evaluate(() =>
    window.lab.until("messages().some(m => m.kind == 'heartbeat')", { within: '5s' }),
  );
  const list = page.getByRole('list', { name: 'Choose a message' });
  if (!(await list.isVisible())) await press(page, 'v');
  const row = list.locator(`[data-state=${state}]`).filter({ hasText: 'MsgHeartbeat' }).first();
  await expect(row).toBeVisible();
  return (await row.getAttribute('data-message')) ?? '';
}

export const messageRowOf = (page: Page, message: string) =>
  page.locator(`.message-row[data-message="${message}"]`);

/** Blurs the focused element, and then presses the keys. */
export async function press(page: Page, keys: string): Promise<void> {
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  for (const key of keys.split(' ')) {
    await page.keyboard.press(key);
    await settled(page);
  }
}

/** Returns helpers for touch gestures, because Playwright's touchscreen can only tap. `timestamp` is in seconds. */
export async function fingerOn(page: Page) {
  const devtools = await page.context().newCDPSession(page);
  const touch =
    (type: 'touchStart' | 'touchMove' | 'touchEnd') => (at?: Point, timestamp?: number) =>
      devtools.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: at ? [at] : [],
        ...(timestamp && { timestamp }),
      });
  return { down: touch('touchStart'), move: touch('touchMove'), up: touch('touchEnd') };
}

export const card = (page: Page, node: string) => page.locator(`main [data-node=${node}]`).first();
export const lane = (page: Page, pair: string) =>
  page.locator(`[data-names~="link:${pair}"] .wire-hit`);
export const square = (page: Page, way: string) => page.locator(`.link-square[data-way="${way}"]`);

/** Chooses an item from an entity's context menu. */
export async function fromContextMenu(
  page: Page,
  target: ReturnType<Page['locator']>,
  entry: RegExp | string,
): Promise<void> {
  await target.first().dispatchEvent('contextmenu', { clientX: 500, clientY: 300, bubbles: true });
  await chooseEntry(page, entry);
}

/** Chooses a context menu item using only the keyboard. */
export async function chooseByKey(
  page: Page,
  target: ReturnType<Page['locator']>,
  entry: string,
): Promise<void> {
  await target.first().focus();
  await page.keyboard.press('Shift+F10');
  await findEntry(page, entry);
  const wanted = menuEntry(page, entry);
  await expect(wanted).toBeVisible();
  for (let i = 0; i < 40; i++) {
    if (await wanted.evaluate((item) => item === document.activeElement)) break;
    await page.keyboard.press('ArrowDown');
    // Wait for Radix to move the focus. It does so in a zero-delay timer, which fires before this one.
    await page.evaluate(() => new Promise((done) => setTimeout(done)));
  }
  await page.keyboard.press('Enter');
  await settled(page);
}

export const palette = (page: Page) => page.getByRole('dialog', { name: 'Palette' });
export const promptOf = (page: Page) => page.getByRole('combobox', { name: 'Command' });
export const answers = (page: Page) => page.getByRole('log', { name: 'Answers' });

/** Runs a console line in the command palette. The palette then closes, unless it has an error or output to show. */
export async function type(page: Page, line: string): Promise<void> {
  await press(page, '/');
  await promptOf(page).fill(line);
  await page.keyboard.press('Enter');
  await settled(page);
}

/** Simulates a browser that denies pages access to the clipboard. */
export const closeClipboard = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const writeText = () => Promise.reject(new Error('closed'));
    Object.defineProperty(navigator, 'clipboard', { value: { writeText } });
  });

/** Sends the key events of an IME composition, as Chrome and Safari report them, and expects the page to ignore them. */
export async function pressWhileComposing(field: Locator): Promise<void> {
  const taken = await field.evaluate((element) =>
    ['ArrowDown', 'Enter', 'Escape'].flatMap((key) =>
      [{ isComposing: true }, { keyCode: 229 }].flatMap((mark) => {
        const init = { key, bubbles: true, cancelable: true, ...mark };
        return element.dispatchEvent(new KeyboardEvent('keydown', init)) ? [] : [key];
      }),
    ),
  );
  expect(taken).toEqual([]);
  await expect(field).toBeFocused();
}
