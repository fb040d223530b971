// Tests the text column of lessons, challenges and the first screen: a panel replaces it whole, and a lesson's current
// step is always in view.

import { playUntil, stepEnded } from './support/lesson.ts';
import { openLoom, run } from './support/live-page.ts';
import { openMoment } from './support/moments.ts';
import { settled } from './support/settled.ts';
import { faultsAtEverySize, faultsNow, SIZES } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const [WIDE, LAPTOP, , , SMALL, PHONE] = SIZES;
const SHORT_PHONE = { width: 360, height: 640 };
const PANEL = '.learn-events';
/** Ends the text's box in the middle of its heading, to prove that the check notices. */
const SHARED_COLUMN = `
  .lesson { display: flex !important; height: 32px; padding-bottom: 0 !important }
  ${PANEL} { margin-top: 32px }`;

async function expectNothingCut(page: Page, where: string): Promise<void> {
  await page.locator(PANEL).waitFor();
  const sizes = [SMALL, PHONE, WIDE, LAPTOP];
  expect.soft(await faultsAtEverySize(page, { sizes, panel: PANEL }), where).toEqual([]);
}

test('a panel takes over the text column, and cuts through nothing', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openLoom(page, '?host=one&storage=memory&seed=1');
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await page.evaluate(() => window.lab.play('max'));
  const headline = page.getByRole('heading', { name: 'Nothing is lost.' });
  await headline.waitFor();
  await page.keyboard.press('1');
  await expectNothingCut(page, 'a store on the first screen');
  await expect.soft(headline).toBeHidden();
  await page.getByRole('button', { name: 'Why is it down?' }).click();
  await expectNothingCut(page, 'Why on the first screen');
  await page.getByRole('button', { name: 'Close Why' }).click();
  await expect.soft(page.locator('.big-next')).toBeFocused();
  await run(page, 'put ann 5');
  await page.locator('[data-node=c1]').first().click();
  await expectNothingCut(page, 'the client’s form on the first screen');

  await openMoment(page, { scene: 'keep-up', place: 'step=99' });
  await page.locator('.challenge-tools').waitFor();
  await page.keyboard.press('3');
  await expectNothingCut(page, 'a store in a challenge');
  const broken = await page.addStyleTag({ content: SHARED_COLUMN });
  expect(await faultsNow(page, PANEL)).toContainEqual({
    kind: 'cut by the panel',
    what: expect.stringContaining('Make the cluster'),
  });
  await broken.evaluate((style: Element) => style.remove());
  await page.locator(PANEL).getByRole('button').first().click();
  await expect.soft(page.locator('.lesson-head')).toBeFocused();

  await openMoment(page, { scene: 'story-witness', place: 'question=1' });
  const opener = page.getByRole('button', { name: 'What happened' });
  await opener.click();
  await expectNothingCut(page, 'the events in a story');
  // A key must not answer a question that the reader cannot see.
  await page.keyboard.press('1');
  await page.keyboard.press('Escape');
  await expect(opener).toBeFocused();
});

test('the current step is in view after Next, Back, an answer and a panel', async ({ page }) => {
  const column = page.locator('.lesson');
  const scrollAway = () => column.evaluate((box) => box.scrollTo(0, box.scrollTop > 0 ? 0 : 999));
  const expectStep = async (step: number): Promise<void> => {
    await expect(column).toHaveAttribute('data-step', String(step));
    await stepEnded(page);
    await settled(page);
    await expect(page.locator('.lesson-words > :visible').first()).toBeInViewport({ ratio: 0.99 });
    for (const earlier of await page.locator('.earlier-steps li').all())
      expect((await earlier.boundingBox())?.height, 'an earlier step’s height').toBeLessThan(60);
  };
  for (const size of [SHORT_PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    await openMoment(page, { scene: 'client-map', place: 'step=4' });
    await expectStep(4);
    await page.evaluate(() => window.lab.run('speed max'));
    await scrollAway();
    await page.keyboard.press('PageDown');
    await expectStep(5);
    await scrollAway();
    await page.keyboard.press('1');
    await page.keyboard.press('PageDown');
    await expectStep(6);
    await scrollAway();
    await page.keyboard.press('PageUp');
    await expectStep(5);
    await page.getByRole('button', { name: 'Events' }).click();
    await page.getByRole('button', { name: 'Close the panel' }).click();
    await expectStep(5);
    // A clicker turns the page under the panel, which then makes way.
    await page.getByRole('button', { name: 'Events' }).click();
    await page.keyboard.press('PageUp');
    await expectStep(4);
  }
});

test('a short phone shows a right answer’s whole explanation, and most of every replica', async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  for (const scene of ['partition', 'txn-two-keys']) {
    await openMoment(page, { scene, place: 'question=1' });
    await page.evaluate(() => window.lab.run('speed max'));
    await page.locator('.answer').first().click();
    await playUntil(page, page.locator('.lesson-say'));
    await settled(page);
    const say = (await page.locator('.lesson-say').boundingBox())!;
    const buttons = (await page.locator('.lesson-turns').boundingBox())!;
    expect.soft(say.y + say.height, scene).toBeLessThanOrEqual(buttons.y + 1);
    for (const card of await page.locator('.replica-card').all())
      await expect.soft(card, scene).toBeInViewport({ ratio: 0.5 });
  }
});

test('in Chinese, a short phone shows how many stores each side has', async ({ page }) => {
  await page.setViewportSize(SHORT_PHONE);
  await openLoom(page, '?host=one&storage=memory&lang=zh&scene=partition&step=2');
  const caption = page.locator('.group-caption span').first();
  await expect(caption).toContainText('2');
  expect(await caption.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});

test('a challenge with three rules fits a laptop', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openMoment(page, { scene: 'wrong-total', place: 'step=99' });
  await expect(page.locator('.challenge .lesson-foot')).toBeInViewport({ ratio: 1 });
});
