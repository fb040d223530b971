// Tests presenting a teaching plan's slides: the join address, the countdown, and moving between slides.
// @ci
import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import { plannedRevisions } from '../../../lessons/schedule.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const openSlide = (slide: string): Promise<DomPage> =>
  openPage(`?slides=raft-90&slide=${slide}&present&storage=memory`);

test('the first slide’s address opens the plan’s assignment', async () => {
  const page = await openSlide('welcome');
  expect(page.has('QR code for the assignment')).toBe(true);
  expect(page.texts('.slide-address')).toEqual(['https://loom.example/?join=raft-90.2']);

  const student = await openPage('?join=raft-90.2&storage=memory');
  expect(student.window.location.hash).toBe(assignmentFragment(plannedRevisions('raft-90')[1]!));
});

test('a plan says what TiKV is after its welcome, and ends with the principles of its stops', async () => {
  let page = await openSlide('welcome');
  await page.press('{PageDown}');
  expect(page.texts('h1, .slide-intro b')).toEqual([
    'What is TiKV?',
    'TiKV',
    'key',
    'store',
    'client',
  ]);

  page = await openSlide('end');
  expect(page.texts('.slide-summary h2')).toEqual(['Leaders', 'The log', 'Majorities']);
  expect(page.texts('.slide-summary li')).toContain('A majority of the votes makes a leader.');
});

test('a countdown obeys its keys and buttons, never turns the slide, and is reset with the plan', async () => {
  let page = await openSlide('break');
  const shown = () => page.texts('.slide-countdown > p').join(' ');
  for (const [act, input, afterOneSecond] of [
    ['press', '+', 'Time left 5:59'],
    ['press', 'P', 'Paused 5:59'],
    ['press', '{Control>}r{/Control}', 'Paused 5:59'],
    ['press', 'r', 'Time left 4:59'],
    ['click', 'Add a minute', 'Time left 5:58'],
    ['click', 'Restart the countdown', 'Time left 4:59'],
    ['click', 'Pause the countdown', 'Paused 4:59'],
  ] as const) {
    await page[act](input);
    await page.wait(1000, 1000);
    expect(shown(), input).toBe(afterOneSecond);
  }

  page = await reload(page);
  await page.click('Resume the countdown');
  await page.wait(299_000, 299_000);
  await page.wait(1000, 1000);
  expect(shown()).toBe('Time is up 0:00');

  await page.press('{Escape}');
  await page.click('For teachers');
  await page.click('Present this plan', { within: 'Raft in 90 minutes' });
  await page.press('{Escape}');
  await page.click(/Break/);
  expect(shown()).toBe('Time left 5:00');
});

test('keys and buttons turn the slides, and the outline keeps the place', async () => {
  const page = await openSlide('practice-2');
  expect(page.texts('h1, .slide-list b, [role=timer]')).toEqual([
    'Do tasks 3–5, then stop',
    '3',
    '4',
    '5',
    '17:00',
  ]);
  expect(page.texts('.workshop-place')).toEqual(['11/21 · Practice']);
  for (const [act, input, slide] of [
    ['press', ' ', 'discuss-practice-2'],
    ['press', '{ArrowRight}', 'break'],
    ['press', '{Alt>}{PageUp}{/Alt}', 'break'],
    ['press', '{ArrowLeft}', 'discuss-practice-2'],
    ['click', 'Back', 'practice-2'],
    ['click', 'Next', 'discuss-practice-2'],
  ] as const) {
    await page[act](input);
    expect(page.parameter('slide'), input).toBe(slide);
  }

  await page.click('End the talk');
  expect(page.text(page.css('[aria-current=true]'))).toMatch(/^12 Discussion Which rule/);
  await page.press('{F5}');
  expect(page.text(page.css('.slide-statement'))).toMatch(/^Which rule/);
});

test('going back enters a lesson at its end, and steps through it', async () => {
  const page = await openSlide('practice-1');
  await page.press('{PageUp}');
  await page.press('{PageDown}');
  expect(page.parameter('slide')).toBe('practice-1');

  await page.press('{PageUp}');
  await page.press('{PageUp}');
  expect(page.parameter('slide')).toBe('lesson-lose-the-leader');
});
