// Tests that the story's rows keep their elements, so that a new row costs no more than itself and takes no focus away,
// and that a long story neither slows the keyboard down nor keeps the headline out of sight.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a full story keeps its rows when a new one arrives', async () => {
  const page = await openPage('?bench&storage=memory');
  const run = async (...lines: string[]): Promise<void> => {
    for (const line of lines) await page.lab.run(line);
    await page.settle();
  };
  const rows = () => [...page.document.querySelectorAll('.story:not(.newest-action) > li')];
  await run('stop', 'wait 4s');
  await run(
    ...Array.from({ length: 60 }, () => ['kill s2', 'wait 1ms', 'restart s2', 'wait 1ms']).flat(),
  );
  const [newest] = rows();
  const { length } = rows();
  const text = newest?.querySelector('.story-words')?.textContent;
  await run('kill s3');
  expect(rows()).toHaveLength(length);
  expect(rows()[1]).toBe(newest);
  expect(newest?.querySelector('.story-words')?.textContent).toBe(text);
});

async function longStory(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 4s');
  for (let turn = 0; turn < 4; turn++)
    for (const line of ['kill s2', 'try write', 'wait 3s', 'restart s2', 'wait 3s'])
      await page.run(line);
  return page;
}

test('the story’s rows share one Tab stop, and Up and Down move between them', async () => {
  const page = await longStory();
  const moments = [...page.document.querySelectorAll<HTMLElement>('.story-moment')];
  const stops = () => moments.filter(({ tabIndex }) => tabIndex === 0);
  expect(moments.length).toBeGreaterThan(12);
  expect(stops()).toEqual(moments.slice(0, 1));
  const buttons = [...page.document.querySelectorAll<HTMLElement>('.story button')];
  expect(buttons.filter(({ tabIndex }) => tabIndex === 0).length).toBeLessThanOrEqual(4);
  moments[0]?.focus();
  await page.press('{ArrowDown}{ArrowDown}{ArrowDown}{ArrowUp}');
  expect(page.document.activeElement).toBe(moments[2]);
  expect(stops()).toEqual([moments[2]]);
  await page.press('{ArrowLeft}');
  expect(page.document.activeElement).toBe(moments[2]);
  expect(page.text()).toContain('You are looking at the past');
});

test('the headline scrolls back into view when the user acts, but not when time passes', async () => {
  const page = await longStory();
  const box = page.css('.story-panel .job-body');
  box.scrollTop = 300;
  await page.run('wait 1s');
  expect(box.scrollTop).toBe(300);
  await page.click('Kill a leader');
  expect(box.scrollTop).toBe(0);
});
