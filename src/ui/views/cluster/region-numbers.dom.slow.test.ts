// Tests that a reader can find a Region by its number in a grid of many columns.
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { linesForRegions, regionStart } from '../../../testing/fixtures/many-regions.ts';

const NO_MAJORITY: readonly string[] = ['kill s1', 'kill s2', 'wait 6s'];

async function openRegions(count: number, ...lines: string[]): Promise<DomPage> {
  const page = await openPage('?bench&seed=7&storage=memory');
  await page.run('wait 4s', ...linesForRegions(count, '4s'), ...lines);
  await page.wait(2000);
  return page;
}

const headsOf = (page: DomPage): string =>
  page.texts('.column-head, .column-callout, .stripe-number').join('|');

test('stripes keep their numbers while they have no leader', async () => {
  const page = await openRegions(40, ...NO_MAJORITY);
  expect(page.texts('.stripe-number')).toHaveLength(40);
  expect(page.texts('.column-callout')).toEqual(['no majority']);
});

test('a wide column shows its number, however long its keys and its state are', async () => {
  const page = await openPage('?bench&seed=7&storage=memory');
  const keys = ['b', 'm'].map((letter) => letter.repeat(12));
  await page.run('wait 4s', `split-at-leader r1 ${keys.join(' ')}`, 'wait 4s', ...NO_MAJORITY);
  await page.wait(2000);
  const heads = page.texts('.column-head:is([data-size=stacked], [data-size=line])');
  expect(heads).toHaveLength(3);
  for (const head of heads) expect(head).toMatch(/Region \d+/);
});

test('the Region of an open Why answer shows its number, even if no others have room', async () => {
  const page = await openRegions(64, ...NO_MAJORITY);
  expect(headsOf(page)).not.toMatch(/Region \d+/);
  await page.click('Why?');
  await page.wait(2000);
  expect(headsOf(page)).toMatch(/Region \d+/);
});

test('Why about a request shows the number of its Region, also while another Region has the focus', async () => {
  const page = await openRegions(64, ...NO_MAJORITY);
  await page.press(']');
  await page.run(`get ${regionStart(30)}`, 'wait 30s');
  await page.click(/^Client c1/);
  await page.press('y');
  await page.wait(2000);
  const named = /Region \d+/.exec(page.text(page.css('.why-panel')))?.[0];
  expect(named).not.toBe('Region 1001');
  expect(headsOf(page)).toContain(named);
});
