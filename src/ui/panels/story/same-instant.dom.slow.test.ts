// Tests viewing the past, and acting there, when a command shares its instant with the event before it.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

/** Opens a run in which S1 dies at the instant when a transaction has locked its keys. */
async function openKillAtLock(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 4s', 'begin', 'put ann 70', 'put zoe 130', 'commit');
  await page.run('wait until locks().length == 2', 'kill s1', 'wait 3s');
  return page;
}

const rowsOf = (page: DomPage, state = ''): string[] =>
  page.texts(`.story:not(.newest-action) > li${state} .story-words`);

test('one step back from a kill leaves the kill out of the new history', async () => {
  const page = await openKillAtLock();
  await page.click(/You killed S1/, { role: 'button' });
  await page.click('Go back one event');
  await page.click('Power of S2', { role: 'switch' });
  expect(rowsOf(page).filter((text) => text.includes('killed'))).toEqual(['You killed S2.']);
});

test('a story line opens its own moment, before a command of the same instant', async () => {
  const page = await openKillAtLock();
  await page.click(/A locked ann and zoe/, { role: 'button' });
  expect(page.find('Power of S1').getAttribute('aria-checked')).toBe('true');
  expect(rowsOf(page, '[aria-current]')).toEqual(['A locked ann and zoe.']);
  expect(rowsOf(page, '[data-later]').at(-1)).toMatch(/^You killed S1/);

  await page.click(/You killed S1/, { role: 'button' });
  expect(page.find('Power of S1').getAttribute('aria-checked')).toBe('false');
  expect(rowsOf(page, '[aria-current]')).toEqual(['You killed S1, the leader.']);
});
