// Tests playing a built-in puzzle from start to finish.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { queryOf, storedBy } from '../../../testing/dom/learner-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';
import { textBeforeWork } from '../../../testing/dom/text-before-work.ts';

const headline = (page: DomPage) => page.text(page.css('.schedule-headline h1'));

test('a puzzle is broken and fixed, keeps its place, and is marked on the road', async () => {
  let page = await openPage('?storage=memory&puzzle=last-seat');
  await page.click('2. Fix it');
  await page.click('T1: Read seat7');
  await page.press('1');
  await page.click('Undo');
  await page.press('2');
  page = await reload(page);
  for (const key of '1122') await page.press(key);
  expect(headline(page)).toBe('You broke it.');
  expect(await textBeforeWork(page, 'Undo')).not.toContain('You broke it.');
  await page.press('2');

  await page.click('Now fix it');
  expect(page.document.activeElement).toBe(page.find('2. Fix it'));
  await page.click(/^T1. lock as it reads seat7/);
  expect(headline(page)).toBe('This order beats your fix.');
  expect(page.text()).toContain('It misses the goal “No order is wrong”.');
  expect(page.text('Goals')).toMatch(/No order is wrong not met \d+ orders.*Nobody fails met/);
  await page.click(/^T2. lock as it reads seat7/);
  expect(headline(page)).toBe('You fixed it.');

  await page.click('Next puzzle');
  expect(queryOf(page)).toBe('puzzle=quiet-audit');
  await page.click('Course');
  expect(page.text('Puzzles')).toMatch(/The lost deposit The last seat Solved The quiet audit/);
});

test('breaking a puzzle keeps the fix that another tab has stored', async () => {
  const address = '?storage=memory&puzzle=last-seat';
  const fixing = await openPage(address);
  for (const key of '121122') await fixing.press(key);
  await fixing.click('Now fix it');
  for (const name of [/^T1. lock as it reads seat7/, /^T2. lock as it reads seat7/])
    await fixing.click(name);
  const stored = storedBy(fixing);
  await fixing.close();

  // This tab opened before the fix was stored, and has not heard about it.
  const stale = await openPage(address);
  for (const [key, text] of Object.entries(stored)) stale.window.localStorage.setItem(key, text);
  for (const key of '211122') await stale.press(key);
  expect(headline(stale)).toBe('You broke it.');
  await stale.click('Now fix it');
  expect(headline(stale)).toBe('You fixed it.');
  const localStorage = storedBy(stale);
  await stale.close();
  expect(headline(await openPage(address, { localStorage }))).toBe('You fixed it.');
});

test('a phone says what each transaction does, in both halves and in a schedule', async () => {
  const page = await openPage('?storage=memory&puzzle=last-seat', { size: PHONE });
  expect(page.text('Transactions')).toMatch(/T1 sells to Ann T2 sells to Bob/);
  for (const key of '121122') await page.press(key);
  await page.click('Now fix it');
  expect(page.text('T2’s program')).toMatch(/^T2 sells to Bob/);

  const schedule = await openPage('?storage=memory&schedule=write-skew', { size: PHONE });
  expect(schedule.text('Transactions')).toMatch(/T1 Amy leaves T2 Ben leaves/);
});
