// Tests the guided tour that a first-time visitor sees.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { enterAddress, openPage, reload } from '../../../testing/dom/open-page.ts';
import { lastCommands, queryOf } from '../../../testing/dom/learner-page.ts';

const openFirst = (): Promise<DomPage> => openPage('?seed=1&storage=memory', { localStorage: {} });
const actOf = (page: DomPage): string => page.texts('.tour-acts [aria-current]').join();

test('the big button leads through the four acts, and then to Requests', async () => {
  const page = await openFirst();
  expect(page.has('Start over')).toBe(false);

  for (const [button, wait, act] of [
    [/^Kill the leader/, 'wait 4s', 'Elect'],
    [/^Write /, 'wait 4s', 'Copy'],
    [/^Split the data/, 'wait 12s', 'Split'],
    [/^Move /, 'wait until {locks().length == 2}', 'Lock'],
  ] as const) {
    await page.click(button);
    expect(page.lab.status().playing).toBe(true);
    await page.lab.stop();
    await page.run(wait);
    expect(actOf(page)).toBe(act);
  }
  // Wait for the followers to apply the locks, which happens just after their leaders do.
  await page.run('wait 140ms');
  await page.click(/^Kill .*’s leader/);
  await page.lab.stop();
  await page.run('wait 8s');
  expect(page.texts('.tour-links button')).toHaveLength(7);

  await page.click(/^Take the course/);
  expect(queryOf(page)).toBe('course');

  await page.click('Loom');
  await page.click('Play on by yourself');
  expect(queryOf(page)).toBe('bench');

  await page.click('Loom');
  await page.click('Send your own transactions');
  expect(queryOf(page)).toBe('bench=transactions');
  expect(page.text('Steps')).toContain('Commit');

  await page.click('Loom');
  await page.click(/^Turn on Requests/);
  expect(queryOf(page)).toBe('bench');
  expect(page.texts('.requests-rate, .requests-choice')).toEqual(['5 a second', 'transfers']);
});

test('after K kills the leader, the links explain that act or start over', async () => {
  const page = await openFirst();
  const leader = page.text(/^S\d, leader/, { role: 'button' }).toLowerCase();
  await page.press('k');
  expect(await lastCommands(page)).toEqual([`kill ${leader}`]);

  await page.click('Find out why');
  expect(queryOf(page)).toBe('scene=lose-the-leader&step=1');

  await page.click('Your cluster');
  expect(actOf(page)).toBe('Elect');

  await page.click('Start over');
  expect(page.has(/^Kill the leader/)).toBe(true);
  expect(page.lab.status().histories).toHaveLength(2);
});

const headOf = (page: DomPage): string => page.text(page.css('.first-visit-head'));

test.each(['?puzzle', '?schedule=lost-update', '?course', '?scene=lose-the-leader', '?teachers'])(
  'a visitor who begins at %s still gets the first screen as new, with time running',
  async (address) => {
    const other = await openPage(address, { localStorage: {}, isPlaying: true });
    await other.wait(500);

    const page = await enterAddress(other, '');
    expect(headOf(page)).toMatch(/^Three computers keep the same data/);
    expect(page.text('Notices')).toBe('');
    expect(page.lab.status().playing).toBe(true);

    await page.wait(2000, 500);
    expect(headOf(await reload(page))).toMatch(/^Every computer lost power/);
  },
);

test('the cluster waits during a puzzle, and goes on afterward', async () => {
  const page = await openPage('?puzzle&storage=memory', { localStorage: {}, isPlaying: true });
  const opening = await page.lab.now();
  await page.wait(500);
  expect(await page.lab.now()).toBe(opening);

  await page.click('Course');
  await page.click(/^Loom/);
  await page.wait(500);
  expect(await page.lab.now()).toBeGreaterThan(opening);
});

test('Traffic and the visitor’s own cluster each remember whether their time was stopped', async () => {
  const own = await openPage('?seed=1', { isPlaying: true });
  await own.lab.stop();

  const traffic = await enterAddress(own, '?traffic');
  expect(traffic.lab.status().playing).toBe(true);
  await traffic.lab.stop();
  const reloaded = await reload(traffic);
  expect(reloaded.lab.status().playing).toBe(false);
  await reloaded.lab.play();

  expect((await enterAddress(reloaded, '')).lab.status().playing).toBe(false);
});

test('once the majority is lost for good, the big button recovers it, and the tour goes on', async () => {
  const page = await openFirst();
  const big = (): string => page.text(page.css('.big-button'));
  await page.run('destroy s1', 'destroy s2', 'wait 4s');
  expect(big()).toMatch(/^Recover…/);

  await page.click(page.css('.big-button'));
  await page.click(/^Recover/, { within: page.css('[role=dialog]'), role: 'button' });
  await page.lab.stop();
  await page.run('wait 200ms');
  expect(big()).not.toMatch(/^(Start over|Recover…)/);
  await page.run('wait 30s');
  expect(big()).not.toMatch(/^(Start over|Recover…)/);
});
