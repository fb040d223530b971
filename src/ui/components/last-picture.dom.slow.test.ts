// Tests that the last picture stays while the next is computed, and that closings and reviews prepare their runs ahead.

import { expect, test } from 'vitest';
import type { DomPage } from '../../testing/dom/dom-page.ts';
import { lostLeader } from '../../testing/dom/lost-leader.ts';
import { openPage } from '../../testing/dom/open-page.ts';
import { handIns, teacherOptions, WEEK } from '../../testing/dom/teacher-fixtures.ts';
import { seenDuring } from '../../testing/dom/watch-page.ts';

const shows = (page: DomPage, selector: string): boolean =>
  page.document.querySelector(selector) !== null;

function stageOf(page: DomPage): string {
  if (shows(page, '.design-side')) return 'comparison';
  if (!shows(page, '.stage .store-frame')) return 'nothing';
  return shows(page, '.picture-progress') ? 'picture and progress' : 'picture';
}

/** Opens a URL as if it had been pasted into the open page. */
async function paste(page: DomPage, query: string): Promise<void> {
  page.window.history.pushState(null, '', `${query}&storage=memory&host=one`);
  page.window.dispatchEvent(new page.window.Event('popstate'));
  await page.settle();
}

test.each(['', '&present'])(
  'a closing’s picture stays until its comparison is ready%s',
  async (mode) => {
    const page = await openPage('?course&storage=memory');
    const seen = await seenDuring(
      page,
      () => stageOf(page),
      () => paste(page, `?scene=leaders-closing&step=3${mode}`),
    );
    expect(seen.slice(-2)).toEqual(['picture and progress', 'comparison']);
  },
);

test('a closing that is played through has its comparison ready, and concludes once', async () => {
  const page = await openPage('?scene=leaders-closing&step=2&storage=memory');
  await page.run('speed max');
  const seen = await seenDuring(
    page,
    () => stageOf(page),
    async () => {
      await page.click(page.css('.lesson .step-action'));
      while (shows(page, '.lesson[data-phase=running]')) await page.wait(100);
    },
  );
  expect(seen).toEqual(['picture', 'comparison']);
  expect(page.text().match(/You can still read ann/g)).toHaveLength(1);
});

test('a comparison under traffic says how many requests each design gets done', async () => {
  const page = await openPage('?scene=regions-closing&step=3&storage=memory');
  expect(page.texts('.design-outcome small')).toEqual(['Done 25 a second', 'Done 40 a second']);
  expect(page.texts('.design-outcome[data-traffic]')).toHaveLength(2);
});

test('the column speaks of a comparison only while it is on screen', async () => {
  const page = await openPage('?scene=leaders-closing&step=3&storage=memory');
  const shown = () => [stageOf(page), page.text().includes('Compare the two designs.')];
  expect(shown()).toEqual(['comparison', true]);
  await page.click('Timeline');
  expect(shown()).toEqual(['picture', false]);
  await page.click('Timeline');
  expect(shown()).toEqual(['comparison', true]);
});

test('the picture stays while a lesson goes back to a step', async () => {
  const page = await openPage('?scene=leaders-opening&step=2&storage=memory');
  const seen = await seenDuring(
    page,
    () => stageOf(page),
    () => page.click('Return to step 1'),
  );
  expect(seen).toContain('picture and progress');
  expect(seen).not.toContain('nothing');
});

test('a picture does not show the replay that restores a step', async () => {
  const page = await openPage('?scene=txn-two-keys&step=3&storage=memory');
  const picture = (): string | null => page.css('.stage').textContent;
  const seen = await seenDuring(
    page,
    () => shows(page, '.lesson[data-phase=coming]') && picture(),
    () => page.click('Return to step 1'),
  );
  expect(seen).toEqual([expect.stringContaining('moves 30'), false]);
});

test('a comparison stays until the step before it has been restored', async () => {
  const page = await openPage('?scene=leaders-closing&step=3&storage=memory');
  const seen = await seenDuring(
    page,
    () => shows(page, '.lesson[data-phase=coming]') && stageOf(page),
    () => page.click('Return to step 1'),
  );
  expect(seen).toEqual(['comparison', false]);
});

test('a lesson stays, out of reach, while the next one’s cluster starts', async () => {
  const page = await openPage('?scene=leaders-opening&step=9&storage=memory');
  const seen = await seenDuring(
    page,
    () => (shows(page, '[inert] .store-frame') ? 'kept' : page.texts('.page-title').join('')),
    () => page.click('See what TiKV does'),
  );
  expect(seen).toEqual(['kept', '']);
});

test('a slide stays until the lesson after it is drawn', async () => {
  const page = await openPage('?slides=raft-90&slide=intro&present&storage=memory');
  const seen = await seenDuring(
    page,
    () => page.texts('.slide-title').join('') || stageOf(page),
    () => page.press('{PageDown}'),
  );
  expect(seen[0]).toBe('What is TiKV?');
  expect(seen.at(-1)).toBe('picture');
  expect(shows(page, '[data-copy]')).toBe(false);
});

const actionsOf = (page: DomPage): string =>
  Array.from(page.document.querySelectorAll('.review-actions li'), (li) => li.textContent).join();

test('a replay is ready before its slide is shown', async () => {
  const page = await openPage('?review=week-1&present&storage=memory', teacherOptions([WEEK]));
  const seen = await seenDuring(
    page,
    () => page.has('Play again'),
    () => page.press('{PageDown}'),
  );
  expect(seen).toEqual([true]);
});

test('a replay that is not ready lists its actions at once, beside the last picture', async () => {
  const page = await openPage('?review=week-1&present&storage=memory', teacherOptions([WEEK]));
  await page.press('{PageDown}');
  const files = { 'a.json': (await handIns())['a.json'] };
  const seen = await seenDuring(
    page,
    () => (shows(page, '.review-picture') ? actionsOf(page) : 'no picture'),
    () => page.dropFiles(files, page.css('.slide')),
  );
  expect(seen).toContain('1 kill s2,2 kill s1');
  expect(seen).not.toContain('no picture');
});

test('What if shows the run as it is until the other history is ready', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...lostLeader(await page.lab.now()));
  const seen = await seenDuring(
    page,
    () => shows(page, '.what-if') && page.texts('.what-if-pictures section').length,
    () => page.press('i'),
  );
  expect(seen.filter((count) => count !== false)).toEqual([1]);
});
