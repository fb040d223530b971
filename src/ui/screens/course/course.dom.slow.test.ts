// Tests the course screen: the progress that it shows, and where its links lead.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { queryOf } from '../../../testing/dom/learner-page.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

const DONE = { answered: [], done: true };
const localStorage = {
  'loom.progress': JSON.stringify({
    lessons: { elect: DONE, 'lose-the-leader': DONE, 'power-cut': DONE },
    missed: { elect: 0, 'lose-the-leader': 2 },
    challenges: { 'no-winner': 3 },
  }),
  'loom.progress.solved.no-winner.2': '',
  'loom.progress.solved.no-winner.4': '',
  'loom.progress.missed.elect.1': '',
  'loom.rule.vote-again': '{"tries":2}',
};

test('the course shows the best marks, and continues with the first unseen stop', async () => {
  const page = await openPage('?course&storage=memory', { localStorage });
  expect(page.texts('.road-tally')).toEqual(['3 seen, 1 with every answer right']);
  expect(page.texts('.road-words small').slice(0, 5)).toEqual([
    'All correct',
    'Seen, 2 missed',
    'Next · 4 min',
    'Seen',
    '3 min',
  ]);
  await page.click(/^Go deeper/);
  await page.click('Leaders');
  expect(queryOf(page)).toBe('course=leaders');
  expect(page.texts('.road-item-note', 'Challenges')).toEqual(['Solved in 2 actions']);
  expect(page.texts('.road-item-note', 'Write the rule')).toEqual(['2 tries']);

  await page.click('Course');
  await page.click(/^Continue with stop 3 · 4 min/);
  expect(queryOf(page)).toMatch(/^scene=write-done&/);
});

test('each row and link opens its own screen, which leads back to its list', async () => {
  const page = await openPage('?course&seed=1&storage=memory');
  for (const [name, query] of [
    [/^Go deeper/, 'course=lesson'],
    [/^Write the rule/, 'course=rule'],
    [/^Can the leader answer this read/, 'rule=read'],
    ['Course', 'course=rule'],
    ['Course', 'course'],
    [/^For teachers/, 'teachers'],
    ['Course', 'course'],
    [/^What happens when the leader fails/, 'scene=lose-the-leader&step=1'],
    ['Course', 'course'],
    [/^For operators/, 'operators'],
    ['Loom', ''],
    ['Course', 'course'],
    ['Workbench', 'bench'],
  ] as const) {
    await page.click(name);
    expect(queryOf(page), String(name)).toBe(query);
  }
});

test('a class file offers the teacher’s lessons, but not the teachers’ pages', async () => {
  const links = ['One', 'Two'].map((title) => customLessonLink({ title }));
  const page = await openPage('?course&storage=memory', {
    prepare({ document }) {
      const lessons = links.map((link) => `<meta name="loom-lesson" content="${link}">`);
      document.head.innerHTML = `<meta name="loom-opens" content="?course">${lessons.join('')}`;
    },
  });
  expect(page.has(/^For teachers/)).toBe(false);

  await page.click('Two', { within: 'From your teacher' });
  expect(page.window.location.hash).toBe(links[1]);
});
