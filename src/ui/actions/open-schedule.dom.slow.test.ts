// Tests navigating from the Transactions tab to the schedule screen.

import { expect, test } from 'vitest';
import { readScheduleLink } from '../../schedules/schedule-link.ts';
import type { DomPage } from '../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../testing/dom/open-page.ts';
import { openView } from '../../testing/dom/view-pages.ts';

const linked = (page: DomPage) => readScheduleLink(page.window.location.hash);
const clickIn = (page: DomPage, selector: string, name: string | RegExp) =>
  page.click(name, { within: page.css(selector) });

async function back(page: DomPage): Promise<void> {
  page.window.history.back();
  await page.settle();
}

test('the tab’s steps become a schedule, and the cluster stays as it was', async () => {
  const page = await openView('transactions');
  expect(page.texts('.steps-adders button')).not.toContain('Try every order');

  await page.run('try step write ann +10', 'c2: try step read ann');
  await page.newCommands();
  await page.lab.play();
  await clickIn(page, '.steps-adders', 'Try every order');
  expect(linked(page)).toMatchObject({ text: 'ann=100 r1(ann) w1(ann=ann+10) r2(ann) c1 c2' });
  expect(page.text()).toContain('A is now T1 and B is now T2');
  await back(page);
  expect(page.lab.status().playing).toBe(true);
  await page.lab.stop();
  expect(await page.newCommands()).toEqual([]);

  await page.run('try step commit --step', 'continue', 'settle', 'kill c1', 'settle');
  await clickIn(page, '.story-panel', 'Let A’s lock expire');
  await page.run('c2: try step rollback');
  await clickIn(page, '.story-panel', 'Have c2 read ann');
  await clickIn(page, '.story-panel', 'Try a crash at every step');
  expect(page.window.location.search).toContain('crashes');

  await back(page);
  await clickIn(page, '.classic-cases', 'Locks in opposite order');
  expect(page.window.location.search).toContain('schedule=deadlock&mode=pessimistic');
});

test('the crashes are those of the transaction that died, even if another writes more', async () => {
  const page = await openView('transactions');
  await page.run('try step write ann 1', 'try step write bob 1', 'c2: try step write joe 1');
  await page.run('try step commit', 'c2: try step commit --step', 'kill c2', 'settle');
  await clickIn(page, '.story-panel', 'Try a crash at every step');
  const chosen = (shown: DomPage) => shown.texts('.squares-legend [aria-pressed=true]');
  expect(chosen(page)).toEqual(['T2']);

  await clickIn(page, '.squares-legend', 'T1');
  expect(page.window.location.search).toContain('crashes=T1');
  expect(chosen(await reload(page))).toEqual(['T1']);
});

test('a lesson offers no way out to a schedule', async () => {
  const page = await openPage('?scene=txn-same-key&tools&storage=memory');
  await page.press('{Alt>}7{/Alt}');
  expect(page.texts('.steps-adders button')).toContain('+ Key');
  expect(page.text()).not.toMatch(/Try every order|Classic cases/);
});

test.each([
  ['--async', 'bob', 3, ['nothing', 'nothing', 'all', 'all']],
  ['--one-phase', 'cat', 2, ['nothing', 'all']],
  ['--one-phase', 'ann', 1, ['nothing', 'nothing', 'nothing', 'all', 'all']],
])('the crashes of a commit with %s, of %s and another key', async (flag, key, stops, left) => {
  const page = await openView('transactions');
  await page.run(
    `try step write ${key} 1 ${flag}`,
    `try step write ${key === 'bob' ? 'ann' : 'bob'} 2`,
  );
  await page.run(...Array<string>(stops).fill('try step commit --step'), 'kill c1', 'settle');
  while (!page.has('Try a crash at every step')) await page.click(page.css('.try-next'));
  await clickIn(page, '.story-panel', 'Try a crash at every step');
  expect((await reload(page)).texts('tbody tr:first-child b')).toEqual(left);
});

test('the crashes keep the mode of the dead client, and are offered only until the next transaction', async () => {
  const page = await openView('transactions');
  await page.run('try step write ann 1 --mode pessimistic', 'try step commit --step');
  await page.run('continue', 'settle', 'kill c1', 'wait 25s', 'c2: try step read ann');
  await clickIn(page, '.story-panel', 'Try a crash at every step');
  expect(linked(page)).toMatchObject({ mode: 'pessimistic' });
  await back(page);
  await page.run('c2: try step commit', 'c2: try step write bob 5');
  expect(page.has('Try a crash at every step')).toBe(false);
});

test.each(['r1(x) w1(x=x+10) c1', 'r1(x)+w1(x=x+10)+c1', 'r1%28x%29+w1%28x%3Dx%2B10%29+c1'])(
  'the plus sign of ?schedule=%s survives a rewritten address and a reload',
  async (typed) => {
    const page = await openPage(`?schedule=${typed}`);
    expect(page.text()).toMatch(/x ?\+ ?10/);
    await page.click('Help');
    expect(page.window.location.search).toContain('help');
    expect((await reload(page)).text()).toMatch(/x ?\+ ?10/);
  },
);

test('a + that could be a space or a plus sign is not guessed', async () => {
  const page = await openPage("?schedule=w1(x='a+b')");
  expect(page.text()).toContain('%2B for a plus sign');
  expect((await reload(page)).text()).toContain('%2B for a plus sign');
});
