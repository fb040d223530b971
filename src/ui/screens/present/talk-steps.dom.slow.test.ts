// Tests that a talk's keys reach a focused grid, and that a playing step shows only what is happening.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the arrow keys move in a presented schedule’s grid, and Page Up still goes back', async () => {
  const page = await openPage('?schedule=w1(x)+w1(y)+c1&crashes&present&storage=memory');
  for (let step = 0; step < 5; step++) await page.press('{PageDown}');
  const squares = () => [...page.document.querySelectorAll<HTMLElement>('.crash-square')];
  const picked = () => squares().findIndex((each) => each.matches('[aria-current="true"]'));
  squares()[0]?.focus();
  await page.press('{Enter}');
  expect(picked()).toBe(0);
  await page.press('{ArrowRight}');
  expect(picked()).toBe(1);
  await page.press('{ArrowLeft}');
  expect(picked()).toBe(0);
  await page.press('{PageUp}');
  expect(squares()).toEqual([]);
});

test('a caption does not announce a statement that is queued behind another', async () => {
  const page = await openPage('?scene=versions-seek&step=3&present&storage=memory');
  await page.press('{PageDown}');
  const captions = new Set<string>();
  while (page.css('.present').dataset['phase'] === 'running') {
    const caption = page.text(page.css('.present-words'));
    const hasAsked = page.texts('[data-client="c2"] .step-label').includes('Lock and read bob');
    captions.add(`${caption} ${hasAsked}`);
    await page.wait(100);
  }
  expect([...captions]).toContain('c2 asks to lock bob. true');
  expect([...captions]).not.toContain('c2 asks to lock bob. false');
});

test('an earlier read’s Seek stays hidden while a question’s answer plays', async () => {
  const page = await openPage('?scene=versions-seek&question=2&present&storage=memory');
  await page.press('3{PageDown}');
  expect([page.texts('.present-foot'), page.texts('.keys-seek')]).toEqual([['Running …'], []]);
  await page.wait(10_000);
  expect(page.texts('.keys-seek')).toEqual(['Seek ann @10']);
});
