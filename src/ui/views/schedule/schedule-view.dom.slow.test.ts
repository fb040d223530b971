// Tests the schedule picture in lessons, in which the learner picks an order of steps or a crash.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

const caption = (page: DomPage) => page.text(page.css('.schedule-caption p'));

test('the order in which the student loses an update is the one that the next lesson runs on TiKV', async () => {
  const page = await openPage('?storage=memory&scene=isolation-opening');
  for (const name of [/^T1: Read/, /^T1: Write/, /^T2: Read/, /^T2: Write/]) await page.click(name);
  expect(caption(page)).toMatch(/^Same result as T1, then T2.*Try another/);

  await page.click('Start again');
  for (const name of [/^T2: Read/, /^T2: Write/, 'Undo', /^T1: Read/, /^T2: Write/, /^T1: Write/])
    await page.click(name);
  expect(caption(page)).toMatch(/^Lost update: T1 overwrote T2’s change/);
  await page.click('Next');
  expect(caption(page)).toBe('Lost update: T1 overwrote T2’s change.');

  // T1 failing shows that the student's order is used, because T2 would fail in the example's default order.
  await page.click('Course');
  await page.click(/Snapshot isolation/);
  expect(caption(page)).toBe('T1 fails, so nothing is lost.');
});

test('a crash shows its result only once you have picked it, and the next step shows them all', async () => {
  const page = await openPage('?storage=memory&scene=transactions-closing');
  const results = () => page.texts('.crash-square b');
  expect(results()).toEqual([]);

  await page.user.click(page.css('tbody tr:first-child td:nth-of-type(3) button'));
  await page.settle();
  expect(results()).toEqual(['nothing']);
  expect(caption(page)).toMatch(/^T1’s client dies, and nothing of T1 is left/);

  await page.press('{PageDown}');
  expect(results()).toHaveLength(20);
  expect(results()).not.toContain('half');
});
