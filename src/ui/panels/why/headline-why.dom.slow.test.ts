// Tests that the “Why?” button and the Y key explain the headline that is on the screen.

import { expect, test } from 'vitest';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const CATCH_UP = ['wait 1s', 'kill s2', 'put ann 1', 'wait 1s', 'kill s1', 'restart s2', 'wait 4s'];

test('the button and the key give the same answer, which is about the headline', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...CATCH_UP);
  expect(page.text(page.css('.headline-words'))).toMatch(
    /^S2 caught up from the log\..*The leader’s log still had them/,
  );
  await page.click('Why?', { within: page.css('.headline-links') });
  const answer = page.text(page.css('.why-panel'));
  expect(answer).toMatch(/^Why did S2 have to catch up\?.*You killed S2/);

  await page.click('Close Why');
  await page.press('y');
  expect(page.text(page.css('.why-panel'))).toBe(answer);
});

test.each(['?bench=transactions', '?bench&scene=lose-the-leader&step=3'])(
  'at %s, the narrator does not write the headline, so there is no Why',
  async (address) => {
    const page = await openPage(`${address}&seed=1&storage=memory`);
    if (address === '?bench=transactions') await page.run('wait 1s', 'kill s3', 'wait 1s');
    expect(page.texts('.headline-links button')).not.toContain('Why?');
    await page.press('y');
    expect(page.texts('.why-panel')).toEqual([]);
  },
);

test('the story’s row still leads to the catch-up after a later write', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 3s', 'kill s2', 'put ann 1', 'wait 1s', 'restart s2', 'wait 2s');
  await page.run('put bob 2', 'wait 1s');
  expect(page.texts('.story li')[1]).toMatch(/S2 caught up from the log\. Why\?$/);
  // The row answers even while the picture shows a time before the catch-up.
  await page.click(/You killed S2/);
  const row = page.find(/S2 caught up from the log/).parentElement!;
  await page.click('Why?', { within: row });
  expect(page.text(page.css('.why-panel'))).toMatch(
    /^Why did S2 have to catch up\?.*You killed S2/,
  );
});

test('an answer that blames a reload says so, and offers no run without it', async () => {
  const before = await openPage('?bench&seed=1');
  await before.run('wait 3s');
  const page = await reload(before);
  await page.run('wait 500ms');
  await page.press('y');
  expect(page.text(page.css('.why-panel'))).toContain('Reloading the page');
  expect(page.texts('.why-what-if')).toEqual([]);
});
