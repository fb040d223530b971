// Tests that the headline opens the Region that it is about.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test.each(['click', 'keyboard'])('the headline opens its Region by %s', async (means) => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const links = (): string[] => page.texts('.job-headline button');
  await page.run('wait 3s', 'put ann 1', 'put zoe 2', 'wait 1s');
  expect(links()).toEqual([]);

  await page.run('split kim', 'wait 9s');
  expect(page.text(page.css('.job-headline'))).toMatch(/^Two Regions/);
  expect(links()).toEqual([]);

  await page.run('put ann 3', 'wait 1s');
  expect(links()).toEqual(['A write counts once most disks have it.']);
  const link = page.css('.job-headline button');
  link.focus();
  await (means === 'click' ? page.click(link) : page.press('{Enter}'));
  expect(page.texts('.column-keys[aria-expanded=true]')).toEqual(['before kim']);
});
