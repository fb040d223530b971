// Tests what the table of steps shows before the first step.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

test('the Transactions tab announces that the first step moves a leader', async () => {
  const page = await openPage('?storage=memory&seed=1&bench=transactions');
  await page.window.lab.run('wait 3s');
  await page.settle();
  expect(page.text()).toContain('It also gives them a Region and a leader each');
});

test('a lesson whose first step by hand writes the accounts shows their columns before that step', async () => {
  const link = customLessonLink({
    picture: 'steps',
    script: [
      { id: 'start', until: '3s', say: 'Nothing has begun.' },
      { id: 'read', do: 'c1: try step read ann', say: 'It read ann.' },
    ],
  });
  const page = await openPage(`?storage=memory${link}`);
  expect(page.texts('.step-key-head code')).toEqual(['ann', 'bob']);
});
