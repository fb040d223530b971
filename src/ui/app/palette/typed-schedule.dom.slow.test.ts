// Tests opening the schedule screen from the palette, the course and a file.

import { expect, test } from 'vitest';
import { readScheduleLink } from '../../../schedules/schedule-link.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { openView } from '../../../testing/dom/view-pages.ts';

const linked = (page: DomPage) => readScheduleLink(page.window.location.hash);
const clickIn = (page: DomPage, selector: string, name: string | RegExp) =>
  page.click(name, { within: page.css(selector) });

async function back(page: DomPage): Promise<void> {
  page.window.history.back();
  await page.settle();
}

test('the palette opens a pasted table with its columns', async () => {
  const page = await openView('transactions');
  await page.press('{Control>}k{/Control}');
  const text = 'T1\tT2\nR(A)\t\n\tW(A)';
  const paste = new page.window.Event('paste', { bubbles: true, cancelable: true });
  page
    .css('[role=combobox]')
    .dispatchEvent(Object.assign(paste, { clipboardData: { getData: () => text } }));
  await page.settle();
  expect(page.texts('.palette-title')).toEqual(['Open this schedule']);
  await page.press('{Enter}');
  expect(linked(page)).toMatchObject({ text });
});

test('the course, the teachers’ page and a file lead to schedules', async () => {
  const page = await openPage('?course=puzzle&storage=memory');
  await clickIn(page, '.deeper-list', /^Textbook schedules/);
  expect(page.window.location.search).toContain('schedule=lost-update');
  await back(page);
  await page.press('{Control>}k{/Control}');
  await page.fill(page.css('[role=combobox]'), 'r1(x) w2(x');
  await page.press('{Enter}');
  expect(page.text()).toContain('closing bracket is missing');

  const teachers = await openPage('?teachers&storage=memory');
  await teachers.click(/^Textbook schedules/, { within: 'In class' });
  expect(teachers.window.location.search).toContain('schedule=lost-update');

  const bench = await openView('transactions');
  await bench.dropFiles({ 'schedule.txt': 'r1(x) w2(x)\n' });
  expect(linked(bench)).toMatchObject({ text: 'r1(x) w2(x)' });
});

test('a chapter’s puzzles lead to schedules, and its experiments to a new one', async () => {
  const page = await openPage('?course=isolation&storage=memory');
  await clickIn(page, '.deeper-list', /^Textbook schedules/);
  expect(page.window.location.search).toContain('schedule=lost-update');

  const leaders = await openPage('?course=leaders&storage=memory');
  await clickIn(leaders, '.deeper-list', 'Make your own experiment');
  expect(leaders.window.location.search).toContain('experiment=');
});

test('the palette finds a classic case, and the table’s action', async () => {
  const page = await openView('transactions', 'try step read ann');
  await page.fromPalette('Try every order');
  expect(linked(page)).toMatchObject({ text: 'ann=100 r1(ann) c1' });
  await back(page);
  await page.fromPalette('A guest list');
  expect(page.window.location.search).toContain('schedule=phantom&mode=read-committed');
});
