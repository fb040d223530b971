// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a click selects one direction of a link, and a Shift-click selects both', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.fromPalette('Links');
  const square = page.css('[data-place="0-1"]');

  await page.click(square);
  await page.click(/^Cut/, { within: /^Actions/ });
  expect(await page.newCommands()).toEqual(['cut s1 s2']);

  await page.press('{Shift>}');
  await page.click(page.css('[data-place="1-2"]'));
  await page.press('{/Shift}');
  await page.click(/^Cut/, { within: /^Actions/ });
  expect(await page.newCommands()).toEqual(['partition s2|s3']);
});
