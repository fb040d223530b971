// Tests the Race figure on the page: its axis while a round is in progress, and the lesson's text after a drag.

import { expect, test } from 'vitest';
import { ACCOUNTS, openStep, openView } from '../../../../testing/dom/view-pages.ts';

test('the axis says “now” while a commit is paused, and no longer once it is done', async () => {
  const page = await openView(
    'race',
    ...ACCOUNTS,
    'begin',
    'put ann 5',
    'commit --step',
    'wait 1s',
  );
  const labels = (): string[] => page.texts('[data-round] text');
  expect(labels()).toEqual(expect.arrayContaining(['now', expect.stringMatching(/paused/i)]));

  await page.run('continue --all', 'wait 1s');
  expect(labels()).not.toContain('now');
});

test('after a drag, the step’s text says that it is about the run before', async () => {
  const page = await openStep('txn-same-key', 6);
  expect(page.texts('.lesson-asked')).toEqual([]);

  page.css('.figure [role=slider]').focus();
  await page.press('{End}');
  expect(page.texts('.lesson-asked')).toEqual(['Before your change:']);
});
