// Tests that the story panel explains why a request does not go on while time is stopped.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

const GO_ON = 'Time is stopped. Go on';

test('a suggested request that waits for stopped time offers to let time run', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 4s');
  expect(page.has(GO_ON)).toBe(false);
  await page.run('begin', 'put ann 70', 'put zoe 130', 'commit');
  await page.run('wait until locks().length == 2', 'kill c1');
  await page.click('Send a reader');
  await page.click(GO_ON);
  expect(page.lab.status().playing).toBe(true);
  expect(page.has(GO_ON)).toBe(false);
});
