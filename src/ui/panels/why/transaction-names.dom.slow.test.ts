// Tests that the Why panel says which client runs each transaction.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('Why matches the clients of a lock wait to their transactions', async () => {
  const page = await openPage('?seed=1&storage=memory&bench');
  await page.run('join c2', 'wait 3s', 'begin pessimistic as A', 'lock bob', 'wait 1s');
  await page.run('c2: begin pessimistic as B', 'c2: lock bob --wait 10s', 'wait 1300ms');
  await page.click(page.css('[data-node=c2]'));
  await page.press('y');
  expect(page.texts('.why-remarks').join(' ')).toContain('A (c1) and B (c2)');
});
