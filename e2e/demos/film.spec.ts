// The kit for films: a caption covers nothing, and waiting for something ends in a sentence where it never comes.

import { expect, test } from 'playwright/test';
import { Demo } from '../../src/cli/film/film.mjs';

test('a film shows what it waits for, and says what it cannot show', async ({ page, baseURL }) => {
  await page.setViewportSize({ width: 1280, height: 808 });
  const demo = new Demo(page, baseURL ?? '', 50);
  await demo.open('?seed=7&host=one');
  await demo.chapter('Three computers');
  await demo.say('Every write is copied.');
  await expect(page.locator('p')).toHaveText('Every write is copied.');
  const [picture, caption] = await Promise.all(
    ['iframe', 'p'].map((tag) => page.locator(tag).boundingBox()),
  );
  expect(picture?.height).toBe(720);
  expect(caption?.y).toBe(720);
  await demo.see("leader('r1') != null");
  await expect(demo.see("leader('r1') == null", { seconds: 0.1 })).rejects.toThrow('was not seen');
  await expect(demo.see('leeder()')).rejects.toThrow('Did you mean `leader`?');
  await expect(demo.run('kill s9')).rejects.toThrow('There is no store s9');
  expect(demo.chapters.map(({ title }) => title)).toEqual(['Three computers']);
});
