// Tests that the steps in which Loom speaks for itself follow the reader's language.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

test('steps without a text of their own change language, and the cluster stays as it is', async () => {
  const script = [
    { id: 'write', do: 'put bob 1' },
    { id: 'own', say: 'My own words.' },
    { id: 'kill', do: 'kill s3' },
  ];
  const page = await openPage(
    `?storage=memory&lang=en&step=3${customLessonLink({ format: 'loom/2', script })}`,
  );
  const shown = (): string[] => page.texts('.earlier-steps li, .lesson-head, .lesson-say');
  const english = shown();
  await page.run('restart s3', 'wait 1s');
  const hash = await page.lab.hash();

  await page.click('中文');
  expect(shown().filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([
    expect.stringContaining('My own words.'),
  ]);
  await page.click('English');
  expect(shown()).toEqual(english);
  expect(await page.lab.hash()).toBe(hash);
});
