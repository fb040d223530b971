// Tests that the story's rows keep their elements, so that a new row costs no more than itself and takes no focus away.

import { expect, test } from 'vitest';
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
