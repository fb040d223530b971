// Tests that the URL catches up after the browser has refused to change its history, and that no write is wasted.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../testing/dom/dom-page.ts';
import { openPage } from '../../testing/dom/open-page.ts';

/** Counts the page's writes to the history, and hands them to `refuse` instead while that is set. */
function watchWrites({ window: { history } }: DomPage) {
  const browser = { writes: 0, refuse: null as (() => void) | null };
  for (const how of ['pushState', 'replaceState'] as const) {
    const write = history[how].bind(history);
    history[how] = (...args) => {
      browser.writes += 1;
      (browser.refuse ?? write)(...args);
    };
  }
  return browser;
}

const REFUSALS = {
  throws: (): void => {
    throw new Error('Too many writes.');
  },
  ignores: (): void => undefined,
};

test.each(['throws', 'ignores'] as const)(
  'the URL catches up with a browser that %s',
  async (how) => {
    const page = await openPage('?bench&seed=1&storage=memory');
    const { location, history } = page.window;
    const entries = history.length;
    const browser = watchWrites(page);
    browser.refuse = REFUSALS[how];
    await page.click('Keys');
    await page.fromPalette('Look inside');
    await page.click('Messages');
    await page.wait(1500, 500);
    expect(location.search).toMatch(/^\?bench&/);

    browser.refuse = null;
    await page.wait(1500, 500);
    expect(location.search).toMatch(/^\?bench=messages&seed=1/);
    expect(history.length).toBe(entries + 1);
  },
);

test('a key that is typed into a schedule writes the history once', async () => {
  const page = await openPage('?schedule=r1(x)+w1(x)&storage=memory');
  await page.click(page.css('.schedule-words textarea'));
  const browser = watchWrites(page);
  await page.press('{End}   ');
  expect(browser.writes).toBe(3);
});
