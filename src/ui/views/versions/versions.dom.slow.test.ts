// @ci
import { expect, test } from 'vitest';
import {
  afterKeys,
  attributes,
  clickInView,
  letFinish,
  openView,
  TRANSFERS,
} from '../../../testing/dom/view-pages.ts';

test('the read line follows keys and the pointer, and reads every key at its timestamp', async () => {
  const page = await openView('versions', ...TRANSFERS);
  const read = () => page.texts('.keys-read, .keys-plate').join(' ').replace('Read at ', '');
  expect(page.texts('.chronicle-total strong')).toEqual(['ann and bob add up to 150.']);

  expect(await afterKeys(page, 'ArrowLeft Home ArrowRight End', read)).toEqual([
    '6 70 80',
    '3 100 50',
    '4 100 50',
    '7 65 85',
  ]);
  expect(await afterKeys(page, 'PageDown ArrowUp PageUp ArrowDown', () => read()[0])).toEqual([
    '3',
    '4',
    '7',
    '6',
  ]);

  await page.drag(page.css('.keys-axis'), [400, 0]);
  expect(read()).toBe('5 70 80');

  // Timestamps are about 140 pixels apart.
  Object.defineProperty(page.css('.chronicle'), 'offsetWidth', { value: 1000 });
  await page.drag(page.css('.keys-read'), [500, 0], [780, 0]);
  expect(read()).toBe('7 65 85');

  await page.run('move 1 ann bob', 'wait 1s', 'gc to 5', 'wait 1s');
  expect(read()).toMatch(/ 64 86$/);

  await page.press('{Home}');
  expect(page.texts('.chronicle-stopped')).toEqual([]);
  await page.press('{ArrowLeft}');
  expect(read()).toBe('5 70 80');
  expect(page.text(page.css('.chronicle-stopped'))).toContain('Reads before 5');
});

test('Versions narrows to a range of timestamps, and hides the row of a selected key', async () => {
  const page = await openView('versions', ...TRANSFERS);
  for (const [button, numbers, ...disabled] of [
    ['Zoom in', '4 5 6 7', 'Later'],
    ['Earlier', '3 4 5 6', 'Earlier'],
    ['Later', '4 5 6 7', 'Later'],
    ['Zoom out', '3 4 5 6 7'],
  ] as const) {
    await clickInView(page, button);
    expect(page.texts('.keys-axis'), button).toEqual([numbers]);
    expect(attributes(page, '.chronicle-zoom :disabled', 'aria-label'), button).toEqual(disabled);
  }

  await clickInView(page, 'ann: 65');
  await page.click('More', { role: 'button' });
  await page.click(/^Hide/, { role: 'menuitem' });
  expect(page.texts('.chronicle-key')).toEqual(['bob']);

  await clickInView(page, 'Show 1 hidden');
  await page.click(page.css('.keys-bar'));
  expect(page.texts('.keys-bar[aria-pressed=true]')).toEqual(['ann @3 100', 'bob @3 50']);

  await page.click(page.document.querySelectorAll('.chronicle-name')[1]!);
  expect(page.texts('.keys-bar[aria-pressed=true]')).toEqual(['ann @5 70', 'bob @5 80']);

  await page.drag(page.css('.keys-axis'), [550, 0], [30, 0]);
  expect(page.texts('.keys-axis')).toEqual(['3 4 5 6']);
});

test('without versions, the view offers a transfer that makes some', async () => {
  const page = await openView('versions');

  await page.click('Move money', { within: page.css('.stage') });
  await letFinish(page);
  expect(page.texts('.chronicle-key')).toHaveLength(2);
});
