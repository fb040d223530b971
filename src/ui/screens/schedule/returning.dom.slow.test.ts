// Tests what the schedule screen keeps when the user leaves it or presents it.

import { assert, expect, test, vi } from 'vitest';
import { scheduleFragment } from '../../../schedules/schedule-link.ts';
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

test('a stored schedule that is entered in the palette again opens in its mode', async () => {
  const stored = scheduleFragment({ text: OWN, mode: 'pessimistic', edition: 7 });
  const page = await openPage('?course&storage=memory', {
    localStorage: { 'loom.last-schedule': stored },
  });
  await page.press('{Control>}k{/Control}');
  await page.fill(page.css('[role=combobox]'), OWN);
  await page.press('{Enter}');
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

async function paste(page: DomPage, text: string) {
  await page.user.click(page.find('As a textbook writes it'));
  await page.press('{Control>}a{/Control}');
  await page.user.paste(text);
  await page.settle();
}

test('editing an example or pasting another schedule keeps the earlier ones, until one is removed', async () => {
  const earlier = scheduleFragment({ text: OWN, mode: 'pessimistic', edition: 6 });
  let page = await openPage('?storage=memory&schedule', {
    localStorage: { 'loom.last-schedule': earlier },
  });
  const edited = `${textIn(page)} r3(z)`;
  for (const text of [edited, 'r1(a) w2(a)', 'r1(a) w2(a) w1(b)']) await paste(page, text);
  page = await reload(page);
  await page.click(page.css('.schedule-title'));
  expect(page.texts('.schedule-own')).toEqual([edited, OWN]);
  await page.click(OWN);
  expect(page.texts('.schedule-modes [aria-pressed="true"]')).toEqual(['Pessimistic']);

  await choose(page, 'Remove this schedule');
  await page.click(page.css('.schedule-title'));
  expect(page.texts('.schedule-own')).toEqual([edited]);
}, 120_000);

test('a schedule that does not fit into the storage says so', async () => {
  const page = await openPage('?storage=memory&schedule=new', {
    prepare(window) {
      const full = { getItem: () => null, removeItem: vi.fn(), setItem: () => assert.fail('Full') };
      Object.defineProperty(window, 'localStorage', { value: full });
    },
  });
  await paste(page, OWN);
  expect(page.text()).toContain('Your schedule is not stored.');
}, 120_000);

test('moving a step keeps the text that the user wrote, beside the newest order', async () => {
  const exercise = 'Is this serializable? R1(P); W2(P); W1(Q); R2(Q)';
  let page = await openPage('?storage=memory&schedule=new');
  await paste(page, exercise);
  const moveDown = async (): Promise<void> => {
    page.css('[data-step] button').focus();
    await page.press('{ArrowDown}');
  };
  await moveDown();
  expect(textIn(page)).not.toBe(exercise);
  await page.click('Undo');
  expect(textIn(page)).toBe(exercise);

  await moveDown();
  await moveDown();
  const moved = textIn(page);
  await choose(page, 'New schedule');
  page = await reload(page);
  await page.click(page.css('.schedule-title'));
  expect(page.texts('.schedule-own')).toEqual([exercise]);
  await page.click('Your last schedule');
  expect(textIn(page)).toBe(moved);
}, 120_000);

test('a schedule from the palette is kept as it was entered, however often its steps move', async () => {
  const exercise = 'r1(A) w2(A) c2 w1(A) c1';
  let page = await openPage('?course&storage=memory');
  await page.press('{Control>}k{/Control}');
  await page.fill(page.css('[role=combobox]'), exercise);
  await page.press('{Enter}');
  for (const isUndone of [true, false]) {
    page.css('[data-step] button').focus();
    await page.press('{ArrowDown}');
    if (isUndone) await page.click('Undo');
  }
  const moved = textIn(page);
  expect(moved).not.toBe(exercise);

  page = await reload(page);
  await page.click(page.css('.schedule-title'));
  expect(page.texts('.schedule-own')).toEqual([exercise]);
  expect(textIn(page)).toBe(moved);
}, 120_000);
