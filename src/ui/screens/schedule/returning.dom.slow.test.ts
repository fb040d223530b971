// Tests what the schedule screen keeps when the user leaves it or presents it.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const OWN = 'x=7 r1(x) w2(x=8) c1 c2';
const textIn = (page: DomPage) => (page.css('textarea') as HTMLTextAreaElement).value;
const headline = (page: DomPage) => page.text(page.css('.schedule-headline h1'));

async function choose(page: DomPage, item: string) {
  await page.click(page.css('.schedule-title'));
  await page.click(item);
}

test('the last typed schedule stays in the menu, with its mode', async () => {
  let page = await openPage('?storage=memory&schedule=new');
  await page.user.click(page.find('As a textbook writes it'));
  await page.user.paste(OWN);
  await page.click('Pessimistic');
  await choose(page, 'New schedule');
  await choose(page, 'An audit during a transfer');
  page = await reload(page);
  expect(textIn(page)).not.toBe(OWN);
  await choose(page, 'Your last schedule');
  expect(textIn(page)).toBe(OWN);
  expect(page.texts('.schedule-modes [aria-pressed="true"]')).toEqual(['Pessimistic']);
}, 120_000);

test('a schedule from a link is not kept as the user’s own', async () => {
  const page = await openPage('?storage=memory&schedule=r1(y)+w2(y)');
  await page.click('Pessimistic');
  await choose(page, 'An audit during a transfer');
  await page.click(page.css('.schedule-title'));
  expect([page.has('New schedule'), page.has('Your last schedule')]).toEqual([true, false]);
}, 120_000);

test('Present shows the selected crash, which is still selected afterward', async () => {
  const page = await openPage('?storage=memory&schedule=w1(x)+w1(y)&mode=none&crashes');
  await page.click(/^half/);
  const crashed = headline(page);
  await page.click('Present');
  expect(headline(page)).toBe(crashed);
  expect(page.texts('.schedule-wall [aria-current="true"] b')).toEqual(['half']);
  await page.press('{Escape}');
  expect([textIn(page), headline(page)]).toEqual(['w1(x) w1(y)', crashed]);
}, 120_000);
