// Tests taking a lesson in the page: its steps, questions, tools, links and stored progress.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { FIRST_STEP, customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';
import {
  headlineOf,
  lastCommands,
  queryOf,
  storedProgress,
} from '../../../testing/dom/learner-page.ts';

const openLesson = (place = ''): Promise<DomPage> =>
  openPage(`?storage=memory${place}${customLessonLink()}`);
const wordsOf = (page: DomPage): string => page.text(page.css('.lesson-words'));

test.each([
  [{}, '', 5],
  [{ edition: 6 }, '', 6],
  [{ edition: 6 }, '&edition=4', 4],
])('a lesson with %j and the address “%s” stays in edition %i', async (fields, query, edition) => {
  const page = await openPage(`?storage=memory&step=1${query}${customLessonLink(fields)}`);
  await page.run('put bob 1', 'wait 1s');
  const recording = await page.lab.export();
  expect(JSON.parse(recording)).toMatchObject({ edition });
  expect(recording).not.toContain('upgrade');
});

test('a lesson waits for each action and answer, and keeps its place in the address', async () => {
  const page = await openLesson('&step=1&say=Look');
  expect(page.texts('.lesson-count, .teacher-note')).toEqual([
    'Step 1 of 4',
    'From your teacher Look',
  ]);
  expect(page.find('Back')).toHaveProperty('disabled', true);

  await page.click(/^S3, /, { role: 'button' });
  expect(await lastCommands(page)).toEqual(['kill s3']);
  expect(queryOf(page)).toBe('question=1');
  expect(page.texts('.lesson-count, .teacher-note')).toEqual(['Step 2 of 4']);

  await page.press('{Alt>}1{/Alt}2');
  expect(headlineOf(page)).toBe('Right. Two are up.');
  expect(wordsOf(page)).toMatch(/They are S1 and S2.*They fail one by one/);
  expect(queryOf(page)).toBe('step=3');

  await page.click('Next question');
  await page.click('Yes');
  expect(page.texts('.lesson-count, .answer[data-chosen] strong')).toEqual(['Step 4 of 4', 'Yes']);
  expect(await lastCommands(page)).toEqual(['kill s3']);

  await page.click('Restart S3', { within: /^Lesson:/ });
  expect(headlineOf(page)).toBe('Yes, it can.');
  expect(page.text()).toMatch(/Right\. You said: Yes\..*End of the lesson\./);
  expect(storedProgress(page)).toMatchObject({
    lessons: { counting: { done: true } },
    missed: { counting: 0 },
  });

  await page.click('Return to step 2');
  expect(queryOf(page)).toBe('question=1');
});

test('a wrong answer gets its own explanation and alternative run, and counts as a miss after a reload', async () => {
  const first = await openLesson('&question=1');
  await first.click(/^One/);
  expect(headlineOf(first)).toBe('Two are up.');
  expect(wordsOf(first)).toContain('You said: One (Just S1). You forgot S2.');

  await first.click(/^See what happens if S2 dies too/);
  expect(headlineOf(first)).toBe('S1 is alone.');
  expect(await lastCommands(first, 2)).toEqual(['kill s3', 'kill s2']);

  await first.click('Back to the real world');
  expect(headlineOf(first)).toBe('Two are up.');

  const page = await reload(first);
  await page.click('Back');
  await page.click('Two');
  await page.click('Next question');
  await page.click('Show me the answer');
  expect(await lastCommands(page)).toEqual(['restart s3']);
  expect(storedProgress(page)).toMatchObject({ missed: { counting: 2 } });
});

test('the page keys and arrows turn a lesson, but not with a modifier', async () => {
  const page = await openLesson('&step=99');
  expect(storedProgress(page)).toEqual({});

  for (const [keys, place] of [
    ['{Shift>}{PageUp}{/Shift}{Control>}{PageUp}{/Control}', 'step=4'],
    ['{PageUp}', 'question=2'],
    ['{ArrowLeft}', 'step=3'],
    ['{ArrowRight}', 'question=2'],
    ['{PageDown}', 'step=4'],
  ] as const) {
    await page.press(keys);
    expect(queryOf(page), keys).toBe(place);
  }
});

test('a learner can explore with every tool, and return to the lesson’s run', async () => {
  const page = await openLesson('&step=3');
  await page.click('Timeline');
  expect(page.texts('.learn-parts [aria-pressed=true]')).toEqual(['Timeline']);

  await page.click('Timeline');
  await page.click('Events');
  expect(page.texts('.learn-parts [aria-pressed=true]')).toEqual(['Events']);

  await page.click('Close the panel');
  expect(page.has('What happened')).toBe(false);

  await page.click(/^S2, /, { role: 'button' });
  await page.click(/^Kill/);
  expect(wordsOf(page)).toContain('waits at step 3');
  expect(page.lab.status().playing).toBe(true);

  await page.click('Back to the lesson');
  expect(await lastCommands(page)).toEqual(['kill s3']);

  await page.click('Workbench');
  expect(queryOf(page)).toBe('step=3&tools');
  expect(page.has('Earlier steps')).toBe(false);

  await page.click('Step 3 of 4');
  expect(page.texts('.earlier-steps strong')).toEqual(['S1 leads.', 'S3 is down.']);

  await page.click('Close the tools');
  expect(queryOf(page)).toBe('step=3');
});

test('a handle changes the figure’s run until the learner goes back to the lesson’s', async () => {
  const page = await openPage('?scene=elect&storage=memory');
  page.find('No leader', { role: 'slider' }).focus();
  await page.press('{ArrowRight}');
  expect(page.texts('.lesson-try small')).toEqual(['Try it']);

  await page.press('{ArrowRight}');
  expect(wordsOf(page)).toContain('You did it Each leader took a different change.');
  expect((await lastCommands(page))[0]).toContain('put ann 30');

  await page.click('Back to the lesson’s run');
  expect(page.has('No leader', { role: 'slider' })).toBe(true);

  await page.click('Cluster');
  expect(page.has('Election')).toBe(false);

  await page.click('Figure');
  expect(page.has('Election')).toBe(true);
});

test('Share offers the lesson at its question as a link and as an embed', async () => {
  const page = await openPage('?scene=elect&storage=memory');
  await page.click('Next');
  await page.click('Speed up');
  await page.click('Share');
  expect(await page.clipboard()).toBe('https://loom.example/?scene=elect&question=1');

  await page.click('Copy embed code');
  expect(await page.clipboard()).toContain('/?embed&amp;scene=elect&amp;question=1"');
});

test('a chapter’s closing ends with both designs, and leads back to the opening', async () => {
  const page = await openPage('?scene=leaders-closing&step=3&storage=memory');
  expect(page.text('The simple design')).toMatch(
    /One computer.*There is no copy.*Nobody can read ann/,
  );
  expect(page.text('TiKV', { role: 'region' })).toMatch(/Three stores.*You can still read ann/);
  expect([page.has('Next chapter'), page.has('Skip this part')]).toEqual([true, false]);

  await page.click('Break it again');
  expect(queryOf(page)).toBe('scene=leaders-opening&step=1');

  await page.click('Skip this part');
  expect(page.text(page.css('.learn-title'))).toMatch(/^Stop 1 /);

  await page.click('Course');
  expect(queryOf(page)).toBe('course');
  expect(page.has(/^Start with stop 1 /)).toBe(true);
});

test('a true story offers the detective’s tools once the harm is done', async () => {
  const page = await openPage('?scene=story-witness&question=1&storage=memory');
  await page.click('Ask c1 why');
  expect(page.texts('.learn-events .why-panel')).toHaveLength(1);

  await page.click('What happened');
  expect(page.has('What happened', { role: 'region' })).toBe(true);

  await page.click('What if', { within: 'Detective’s tools' });
  expect(queryOf(page)).toContain('what-if=');
});

test('a changed lesson takes the id of the one from an earlier link, which is kept', async () => {
  const first = await openLesson();
  const page = await openPage(`?storage=memory${customLessonLink({ title: 'Who is up?' })}`, {
    localStorage: Object.fromEntries(Object.entries<string>(first.window.localStorage)),
  });
  const list = await openPage('?teachers&storage=memory', {
    localStorage: Object.fromEntries(Object.entries<string>(page.window.localStorage)),
  });
  expect(list.texts('.own-lessons li:has(.road-item)')).toEqual([
    'Who is up?',
    'Who is left? Older version of counting',
  ]);
  expect(list.has('Remove Who is left? (older version)')).toBe(true);
});

test('a step that fails names its expectation, and leads back to the step before it', async () => {
  const wrong = { id: 'wrong', expect: "leader('r1') == 's2'", say: 'S2 leads.' };
  const page = await openPage(
    `?storage=memory${customLessonLink({ script: [FIRST_STEP, wrong] })}`,
  );
  await page.press('{PageDown}');
  expect(wordsOf(page)).toMatch(/Step wrong failed.*== 's2'.*leader\('r1'\) is .?s1/i);

  await page.click('Back', { within: page.css('.lesson-words') });
  expect(headlineOf(page)).toBe('S1 leads.');
});

test('the next lesson, which starts at once, never says that it is starting', async () => {
  const page = await openPage('?storage=memory&scene=elect&step=99');
  const { body } = page.document;
  const said = new Set<string>();
  const observer = new page.window.MutationObserver(() =>
    said.add(body.querySelector('.lesson-words')?.textContent ?? ''),
  );
  observer.observe(body, { childList: true, characterData: true, subtree: true });
  await page.click([...body.querySelectorAll<HTMLElement>('.lesson .big-button')].at(-1)!);
  observer.disconnect();
  expect(said).toContain(page.css('.lesson-words').textContent);
  expect(said).not.toContain('The lesson’s cluster is starting.');
});
