// Tests that with reduced motion, changes happen immediately instead of being animated.

import { expect, test } from './support/test.ts';
import { ringFixture } from '../src/testing/fixtures/ring-fixture.ts';
import { showStaticPage, overlappingTexts } from './support/screen-page.ts';

const still = { records: ringFixture().records, at: 13_705_000 };

test('with reduced motion, messages are drawn and nothing is animated', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await showStaticPage(page, still);
  await expect(page.locator('[data-names="message:vote-answer"]')).toBeVisible();
  const animated = await page.evaluate(() =>
    [...document.querySelectorAll('*')]
      .filter((element) => {
        const { transitionDuration, animationName } = getComputedStyle(element);
        return (
          animationName !== 'none' ||
          transitionDuration.split(',').some((t) => Number.parseFloat(t) > 0)
        );
      })
      .map((element) => `${element.tagName} ${element.getAttribute('class')}`),
  );
  expect(animated).toEqual([]);
  expect(await overlappingTexts(page)).toEqual([]);
});

test('with motion enabled, no animation loops, and an unchanged picture is not redrawn', async ({
  page,
}) => {
  await showStaticPage(page, still);
  const looping = await page.evaluate(
    () =>
      document
        .getAnimations()
        .filter((animation) => animation.effect?.getTiming().iterations === Infinity).length,
  );
  expect(looping).toBe(0);
  // Resolves only once thirty consecutive frames leave the document unchanged.
  await page.evaluate(
    () =>
      new Promise<void>((done) => {
        let quiet = 0;
        const changes = { attributes: true, childList: true, subtree: true };
        new MutationObserver(() => (quiet = 0)).observe(document.body, changes);
        const frame = () => (++quiet > 30 ? done() : void requestAnimationFrame(frame));
        frame();
      }),
  );
});
