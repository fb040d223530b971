// Tests the Transactions tab, and its buttons in the panels. The first screen's link to it is tested in
// first-visit.dom.slow.test.ts.

// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';
import { attributes, openView } from '../../../testing/dom/view-pages.ts';

const ADDRESS = '?seed=1&bench=transactions';

// These helpers all search within a scope, because searching the whole page by accessible name is slow.
const foot = (page: DomPage, client: string) => page.css(`[aria-label="Next step of ${client}"]`);
const rows = (page: DomPage) => page.texts('.step-row:not([data-type=start]) .step-label');
const stacks = (page: DomPage) => attributes(page, '.key-stack', 'aria-label').join('; ');
const clickIn = (page: DomPage, selector: string, name: string | RegExp) =>
  page.click(name, { within: page.css(selector) });
const choose = (page: DomPage, name: string | RegExp) => clickIn(page, '[role=menu]', name);

async function press(page: DomPage, client: string, ...names: string[]): Promise<void> {
  for (const name of names)
    await page.click(name, {
      within: page.document.querySelector('[role=menu]') ?? foot(page, client),
    });
}

/** Types into the open prompt's last field, and submits the prompt. */
async function enter(page: DomPage, text: string): Promise<void> {
  await page.fill(page.css('.step-prompt input:last-of-type'), text);
  await page.press('{Enter}');
}

test('each button runs its step, and time stays paused', async () => {
  const page = await openView('transactions');
  expect(page.find('Commit', { within: foot(page, 'c1') })).toHaveProperty('disabled', true);
  await press(page, 'c1', 'Read', 'Cancel', 'Write');
  await page.press('{Escape}');
  expect(await page.newCommands()).toEqual([]);

  await page.lab.play();
  await press(page, 'c1', 'Read');
  await page.click(page.css('.key-stack'));
  expect(page.lab.status().playing).toBe(false);
  for (const value of ['+10', '=-30']) {
    await press(page, 'c1', 'Write', 'ann');
    await enter(page, value);
  }
  await press(page, 'c1', 'More', 'Lock and read', 'bob', 'More', 'Delete', 'bob');
  await press(page, 'c1', 'More', 'Insert');
  await enter(page, 'eve');
  await press(page, 'c1', 'Insert', 'More', 'Scan');
  await enter(page, 'c');
  await press(page, 'c1', 'Commit');
  expect(rows(page)).toEqual([
    'Read ann',
    'Write ann = 100 + 10',
    'Write ann = -30',
    'Lock and read bob',
    'Delete bob',
    'Insert eve = 100',
    'Scan …c',
    'Commit',
  ]);
  expect(page.texts('.key-version:last-child b')).toEqual(['-30', 'deleted', '100']);

  await page.click(page.css('.step-fold'));
  expect(page.texts('.step-row[data-part]')).not.toEqual([]);
  await page.press('{Enter}');
  expect(page.texts('.step-row[data-part]')).toEqual([]);
  await page.click(page.css('button.step-label'));
  expect(page.text(page.css('.bench-side[data-job=why]'))).toContain('ann');
});

test('a heading chooses the mode, and the headline leads out of a deadlock', async () => {
  const page = await openView('transactions', 'c2: try step lock bob --mode pessimistic');
  for (const choice of [/^pessimistic/, /^async/, /^one-phase/, /^one-phase/]) {
    await page.click(page.css('.step-mode'));
    await choose(page, choice);
  }
  await press(page, 'c1', 'Write', 'bob', 'Write');
  expect((await page.newCommands())[0]).toBe('begin pessimistic async as B');
  expect(page.text(foot(page, 'c1'))).toContain('Waits for A’s lock on bob.');
  await press(page, 'c2', 'More', 'Roll back');

  await page.run('c2: try step lock ann --mode pessimistic', 'try step lock ann');
  await press(page, 'c2', 'Write', 'bob', 'Write');
  await clickIn(page, '.story-panel', 'Roll back C');
  expect(stacks(page).match(/locked by \w/g)).toEqual(['locked by B', 'locked by B']);
});

test('a held commit goes on, or its client dies and a reader cleans up', async () => {
  const page = await openView('transactions', 'try step write ann 70', 'try step write bob 130');
  await press(page, 'c1', 'Other ways to commit', 'Commit step by step', 'Next step', 'Next step');
  expect(page.texts('.key-lock small')).toHaveLength(2);
  await clickIn(page, '.steps-heads', 'Kill c1');
  await clickIn(page, '.step-row[data-type=incident]', 'Undo');
  await press(page, 'c1', 'Finish the commit');
  expect(stacks(page)).toMatch(/70 @\d+; .*130 @\d+$/);

  await page.run('try step write ann 1', 'try step commit --step', 'continue', 'settle');
  await clickIn(page, '.steps-heads', 'Kill c1');
  await clickIn(page, '.story-panel', 'Let B’s lock expire');
  await clickIn(page, '.story-panel', 'Have c2 read ann');
  expect(page.texts('.step-value').at(-1)).toBe('70');
  await clickIn(page, '.steps-heads', 'Restart c1');
  await page.run('pause c1');
  await press(page, 'c1', 'Resume c1', 'Read');
});

test('a key’s heading acts on its leader, and links add keys, clients and earlier transactions', async () => {
  const page = await openView('transactions', 'try step read ann', 'try step commit');
  for (const entry of [/^Kill S/, /^Restart S/, /^Kill PD/, /^Restart PD/, 'More about ann']) {
    await page.click(page.css('.step-key-head button'));
    await choose(page, entry);
  }
  expect((await page.newCommands()).join()).toMatch(
    /^kill (s\d),restart \1,kill pd1?,restart pd1?$/,
  );
  expect(page.text(page.css('.selection'))).toContain('Key ann');

  await clickIn(page, '.steps-adders', '+ Key');
  await enter(page, 'cat');
  expect(page.texts('.step-key-head code')).toEqual(['ann', 'bob', 'cat']);
  expect(page.document.activeElement?.textContent).toBe('+ Key');
  await clickIn(page, '.steps-adders', '+ Client');
  expect(attributes(page, '.step-head[data-client]', 'data-client')).toEqual(['c1', 'c2', 'c3']);

  await page.run(...Array.from({ length: 6 }, () => ['begin', 'rollback']).flat(), 'settle');
  expect(rows(page)).not.toContain('Read ann');
  await clickIn(page, '.steps-older', '1 earlier transaction');
  expect(rows(page)).toContain('Read ann');
});

test('the panels have the same buttons, and they and Two at once lead to the tab', async () => {
  const page = await openView('regions');
  await page.click(page.css('main [data-node=c1]'));
  await press(page, 'c1', 'Write', 'ann', 'Write');
  await page.click(page.css('main [data-txn]'));
  await press(page, 'c1', 'Read', 'bob');
  expect(rows(page)).toEqual(['Write ann = 70', 'Read bob']);
  await clickIn(page, '.client-steps', 'Open Transactions');
  expect(page.window.location.search).toContain('bench=transactions');
  await press(page, 'c1', 'Commit');

  await page.press('{Alt>}2{/Alt}');
  await clickIn(page, '[aria-label=Try]', /^Two at once/);
  await page.run('stop', 'wait 3s');
  expect(page.texts('.steps-view .step-row[data-client=c2] .step-label')).toContain('Commit');
});

test('Undo takes back a whole step, a step in the past replaces the later ones, and a reload keeps the rest', async () => {
  let page = await openPage(ADDRESS);
  await page.run('wait 2s', 'try step read ann --mode pessimistic', 'try step write bob 1');
  await page.press('{Control>}z{/Control}');
  expect(rows(page)).toEqual(['Read ann']);
  expect(stacks(page)).not.toContain('locked');

  await page.run('wait 2s', 'try step commit');
  await page.press('{Shift>}{ArrowLeft}{/Shift}');
  expect(rows(page)).toEqual(['Read ann']);
  await press(page, 'c1', 'Write', 'ann');
  await enter(page, '+10');
  const kept = ['Read ann', 'Write ann = 100 + 10'];
  expect(rows(page)).toEqual(kept);

  page = await reload(page);
  expect(rows(page).slice(0, 2)).toEqual(kept);
  expect(stacks(page)).toContain('locked by A');
  await press(page, 'c1', 'Read', 'bob');
  expect(page.texts('.step-value')).toEqual(['100', '100']);
});

test('a phone has one list and one client’s buttons, and any key or value stays text', async () => {
  const page = await openPage(`${ADDRESS}&storage=memory`, { size: PHONE });
  await page.run('wait 2s');
  const pairs = [
    ['c1', '<img src=x>', '{1+1}";kill s1'],
    ['c2', '--mode', '<hr> $a # &'],
  ] as const;
  for (const [client, key, value] of pairs) {
    await clickIn(page, '.steps-turn', client);
    await press(page, client, 'Write');
    await enter(page, key);
    await enter(page, value);
    await press(page, client, 'Commit');
    expect(page.texts('.key-state').find((text) => text.includes(key))).toContain(value);
  }
  expect(page.texts('.step-owner')).toEqual(['A', 'A', 'B', 'B']);
  expect(page.texts('.step-buttons')).toHaveLength(1);
  expect(page.texts('img[src=x], main hr, .key-stack')).toEqual([]);
});

test('a write whose read had to wait takes the place of Commit', async () => {
  const page = await openView('transactions');
  await page.run('try step write ann 5 --mode lock-reads');
  await page.lab.run('c2: try step write ann +20 --mode lock-reads');
  await page.run('try step commit');
  expect(foot(page, 'c2').textContent).not.toContain('Commit');
  await press(page, 'c2', 'Finish the write', 'Commit');
  expect(stacks(page)).toMatch(/25\s@/);
  expect(page.texts('[data-type=start] .step-note')).toEqual(['lock reads too', 'lock reads too']);
});

test('the timeline covers the Regions of all keys', async () => {
  const page = await openView('transactions');
  await page.run('try step read ann');
  expect(page.texts('.timeline-label text')).toContain('Elections');
});

test('a value that cannot be added is refused in the open prompt', async () => {
  const page = await openView('transactions', 'try step write ann hello', 'try step commit');
  const refusal = () => page.texts('.step-prompt [role=alert]').join();
  await press(page, 'c1', 'Write', 'bob');
  await page.newCommands();
  for (const typed of ['-2.50', '+1.5', '*2', 'bob+1', '+1234567890123']) {
    await enter(page, typed);
    expect(refusal()).toContain(`=${typed}`);
  }
  await press(page, 'c1', 'Cancel', 'Write', 'ann');
  await enter(page, '+1');
  expect(refusal()).toContain('ann = hello is not a whole number');
  expect(await page.newCommands()).toEqual([]);

  await page.fill(page.css('.step-prompt input'), '=-2.50');
  expect(refusal()).toBe('');
  await page.press('{Enter}');
  for (const typed of ['１２', '－ ２']) {
    await press(page, 'c1', 'Write', 'bob');
    await enter(page, typed);
  }
  expect(rows(page).slice(-3)).toEqual([
    'Write ann = -2.50',
    'Write bob = 12',
    'Write bob = 12 − 2',
  ]);
});

test('a reader that went past a dead client’s lock is not promised to undo it', async () => {
  const held = ['try step write ann 70', ...Array<string>(2).fill('try step commit --step')];
  const story = (page: DomPage) => page.text(page.css('.story-panel'));
  for (const lines of [
    ['kill c1', 'settle', 'c2: try step read ann'],
    ['c2: try step read ann', 'kill c1', 'settle'],
  ]) {
    const page = await openView('transactions', ...held, ...lines);
    await clickIn(page, '.story-panel', 'Let A’s lock expire');
    expect(story(page)).toMatch(/has expired. B has read past the lock.*A new reader undoes A/);
    await clickIn(page, '.story-panel', 'Have c1 read ann');
    expect(story(page)).toContain('C undid what A left behind');
  }
});

test('a reload keeps the mode and the commit that a heading chose', async () => {
  let page = await openPage(ADDRESS);
  for (const choice of [/^pessimistic/, /^async/]) {
    await page.click(page.css('.step-mode'));
    await choose(page, choice);
  }
  page = await reload(page);
  expect(page.texts('.step-mode')).toEqual(['c1 · pessimistic · async commit', 'c2 · optimistic']);
});
