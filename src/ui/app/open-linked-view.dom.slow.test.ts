// Tests that a link opens what its sender had on the screen, and that a damaged one still opens its cluster.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../testing/dom/open-page.ts';

const SLOW_WRITE = ['wait 1s', 'put ann 1', 'wait 1s', 'kill s1', 'put ann 2', 'wait 3s'];

async function openRun(lines = SLOW_WRITE): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...lines);
  return page;
}

const clockOf = (page: DomPage): string => page.text(page.css('[data-testid=clock]'));

const screenOf = (page: DomPage): string[] =>
  page.texts(
    '[data-testid=clock], .headline-words, .why-panel, .why-step[aria-current], .selection',
  );

async function copyLink(page: DomPage): Promise<string> {
  await page.press('c');
  return page.clipboard();
}

const asNewcomer = (link: string): Promise<DomPage> => openPage(link, { localStorage: {} });

/** Follows the link to the sender's screen, and expects to find the same. */
async function follow(sender: DomPage): Promise<DomPage> {
  const sent = screenOf(sender);
  const receiver = await asNewcomer(await copyLink(sender));
  expect(screenOf(receiver)).toEqual(sent);
  return receiver;
}

test('a link opens Why at its marked step, in a run that ends where Why was asked', async () => {
  const sender = await openRun();
  await sender.click('Why so slow?');
  await sender.click(sender.css('.why-steps li:nth-child(4) button'));
  const receiver = await follow(sender);
  expect(await receiver.lab.hash()).toBe(await sender.lab.hash());
  await receiver.click('Close Why');
  expect(clockOf(receiver)).toBe('6.03 s');
});

test('a link that is pasted into a page with the same view keeps that view', async () => {
  const page = await openPage('?bench=transactions&seed=1&storage=memory');
  await page.run('wait 2s');
  const { hash } = new URL(await copyLink(page));
  page.window.history.pushState(null, '', hash);
  page.window.dispatchEvent(new page.window.Event('popstate'));
  await page.settle();
  expect(page.lab.status().cluster?.name).toBe('From a link');
  expect(page.css('.stage').dataset['view']).toBe('steps');
});

test('a link to the Transactions tab keeps its expanded commit, added key and earlier transactions', async () => {
  const sender = await openPage('?bench=transactions&seed=1&storage=memory');
  const transfer = ['begin', 'put ann 1', 'wait 1s', 'commit', 'wait 1s'];
  await sender.run('wait 2s', ...Array.from({ length: 8 }, () => transfer).flat());
  await sender.click(sender.css('.steps-older button'));
  await sender.click(sender.css('.step-fold'));
  await sender.click('+ Key');
  await sender.fill(sender.css('.step-prompt input'), 'a-b c');
  await sender.press('{Enter}');
  const table = sender.texts('.key-stack, .step-row');
  expect((await follow(sender)).texts('.key-stack, .step-row')).toEqual(table);
});

test('time is stopped at a link’s moment until the receiver acts, unless they stop it themselves', async () => {
  const link = await copyLink(await openRun(['wait 2s']));
  for (const keys of ['', '  ']) {
    const receiver = await asNewcomer(link);
    expect(receiver.lab.status().playing).toBe(false);
    for (const key of keys) await receiver.press(key);
    await receiver.click('Write a key');
    expect(receiver.lab.status().playing).toBe(keys === '');
  }
});

test('Why returns to the past moment at which it was asked, for its sender and its receiver', async () => {
  const sender = await openRun();
  await sender.click(/You killed S1/);
  const past = clockOf(sender);
  await sender.click('Why so slow?');
  await sender.click(sender.css('.why-steps li:nth-child(4) button'));
  expect(clockOf(sender)).not.toBe(past);
  const receiver = await follow(sender);
  for (const page of [sender, receiver]) {
    await page.click('Close Why');
    expect(clockOf(page)).toBe(past);
  }
});

test('a trace that was opened in the past returns there', async () => {
  const page = await openRun();
  await page.click(/You killed S1/);
  const past = clockOf(page);
  await page.click('Why so slow?');
  await page.click(page.css('.trace-button'));
  await page.click(page.css('[role=treeitem]:last-of-type'));
  await page.click('Close the trace');
  expect(clockOf(page)).toBe(past);
});

test('a link opens a selection, and the Why of a selection or a headline', async () => {
  const sender = await openRun([...SLOW_WRITE, 'restart s1', 'wait 1s']);
  await sender.press('y');
  expect(sender.text(sender.css('.why-top'))).toContain('catch up');
  await follow(sender);
  await sender.click('Close Why');
  await sender.press('2');
  expect((await follow(sender)).text('Selection')).toContain('Store 2');
  await sender.press('y');
  await follow(sender);
});

test('the console’s link has the view too, and a bare link opens the first screen', async () => {
  const sender = await openRun();
  await sender.click('Keys');
  await sender.press('/');
  await sender.press('share{Enter}');
  const link = sender.text(sender.css('.palette-link code'));
  expect(link).toMatch(/\/\?bench=keys#m=1\./);
  const receiver = await asNewcomer(link.replace('?bench=keys', ''));
  expect(receiver.texts('.first-visit-head')).toHaveLength(1);
});

test('a link to a crash shows its verdict, which survives a reload and leaves with an edit', async () => {
  const sender = await openPage('?schedule=lost-update&crashes&storage=memory');
  const verdictOf = (page: DomPage): string[] => page.texts('.schedule-words h1');
  const withoutCrash = verdictOf(sender);
  await sender.click(sender.css('.crash-rows tbody tr:last-child td:nth-of-type(2) button'));
  const verdict = verdictOf(sender);
  expect(verdict).not.toEqual(withoutCrash);
  await sender.click('Share');
  await sender.click('Copy a link');
  const receiver = await reload(await asNewcomer(await sender.clipboard()));
  expect(verdictOf(receiver)).toEqual(verdict);
  expect(receiver.texts('.crash-square[aria-current=true]')).toHaveLength(1);
  await receiver.click('Pessimistic');
  expect(receiver.texts('.crash-square[aria-current=true]')).toEqual([]);

  const unknown = await asNewcomer('?schedule=lost-update&crashes&crash=nobody');
  expect(verdictOf(unknown)).toEqual(withoutCrash);
});

test('a link that names what its run lacks says so, and opens the cluster', async () => {
  const link = await copyLink(await openRun());
  const page = await asNewcomer(
    link.replace(
      '?bench',
      '?bench&why=node-s9&select=%FF&at=99999999999-3&region=r77&pin=李&focus=(',
    ),
  );
  expect(clockOf(page)).toBe('6.03 s');
  expect(page.text('Notices')).toContain('which this run does not have');
  expect(page.window.location.search).toBe('?bench&host=one');
});
