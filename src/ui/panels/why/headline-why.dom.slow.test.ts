// Tests that the “Why?” button and the Y key explain the headline that is on the screen.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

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
