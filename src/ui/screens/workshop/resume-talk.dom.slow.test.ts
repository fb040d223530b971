// Tests that a plan's card resumes a talk that was left midway.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const CARD = { within: 'Raft in 90 minutes' };

const openSlide = (slide: string): Promise<DomPage> =>
  openPage(`?slides=raft-90&slide=${slide}&present&storage=memory`);

async function leave(page: DomPage): Promise<void> {
  await page.press('{Escape}');
  await page.click('For teachers');
}

test('a talk resumes at its lesson’s step, even after a reload, until it is started over', async () => {
  let page = await openSlide('lesson-lose-the-leader&step=2');
  await leave(page);
  page = await reload(page);
  await page.click('Resume the talk', CARD);
  expect(['slide', 'step', 'present'].map((name) => page.parameter(name))).toEqual([
    'lesson-lose-the-leader',
    '2',
    '',
  ]);

  await leave(page);
  await page.click('Present this plan', CARD);
  await leave(page);
  expect(page.has('Resume the talk')).toBe(false);
});

test('a resumed talk keeps its countdown', async () => {
  const page = await openSlide('break');
  await page.press('+');
  await page.press('p');
  await leave(page);
  await page.click('Resume the talk', CARD);
  expect(page.texts('.slide-countdown > p').join(' ')).toBe('Paused 6:00');
});

test('a finished talk is not resumed', async () => {
  const page = await openSlide('end');
  await leave(page);
  expect(page.has('Resume the talk')).toBe(false);
});
