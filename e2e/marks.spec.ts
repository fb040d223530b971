// The rule for every step, on the road's twelve stops: what a step highlights is in its picture, its words wear the same
// mark, and a verdict is below the picture except while a question is open.

import { ITEMS } from '../src/lessons/road.ts';
import { selectorOf } from '../src/ui/views/highlights/mark-places.ts';
import { expect, test, type Page } from './support/test.ts';
import { playUntil } from './support/lesson.ts';
import { openMoment } from './support/moments.ts';

const STOPS = ITEMS.filter(({ stop }) => stop !== null).map(({ id }) => id);

/** Figures name their own things, and the other pictures have a table. */
const thingsOf = (page: Page, ref: string) =>
  page
    .locator(`.figure [data-ref~="${ref}"], ${selectorOf(ref) ?? ':not(*)'}`)
    .filter({ visible: true });

async function expectMarks(page: Page, where: string): Promise<void> {
  const highlight = await page.locator('style[data-highlight]').getAttribute('data-highlight');
  const refs = highlight?.split(' ') ?? [];
  const chips = await page
    .locator('.mark-chip')
    .evaluateAll((all) => all.map((chip) => chip.getAttribute('data-ref') ?? ''));
  expect
    .soft(
      chips.filter((ref) => refs.includes(ref)),
      `${where} has a chip`,
    )
    .not.toEqual([]);
  for (const ref of new Set([...refs, ...chips]))
    await expect.soft(thingsOf(page, ref).first(), `${where} shows ${ref}`).toBeVisible();
}

for (const id of STOPS)
  test(`every step of ${id} marks what it names`, async ({ page }) => {
    await openMoment(page, { scene: id, place: 'step=1', isChallenge: false });
    const verdict = page.locator('.picture-verdict');
    const count = await page.locator('.lesson-dots i').count();
    for (let step = 1; step <= count; step++) {
      await playUntil(page, page.locator(`.lesson[data-step="${step}"]`));
      await expectMarks(page, `Step ${step}`);
      const isAsking = await page.locator('.answers').isVisible();
      await expect.soft(verdict, `Step ${step}`).toHaveText(isAsking ? '' : /\w/);
    }
  });

test('a chip lights its thing, and the thing lights its chip', async ({ page }) => {
  await page.goto('/?host=one&storage=memory&scene=partition&step=1');
  const chip = page.locator('.mark-chip[data-ref="store:s1"]');
  const card = page.locator('[data-cell="s1 1"]');
  const ring = page.locator('.store-frame[data-menu-of=s1]');
  await expect(ring).toHaveCSS('outline-width', '3px');
  await expect(ring).toHaveCSS('box-shadow', 'none');
  await chip.hover();
  await expect(ring).toHaveCSS('box-shadow', /7px/);
  await page.locator('.lesson-head').hover();
  await expect(ring).toHaveCSS('box-shadow', 'none');
  await card.locator('.replica-head').hover();
  await expect(chip).toHaveAttribute('data-lit');
  // The entry lies inside the card, and the innermost thing wins.
  await card.locator('.log-entry').nth(1).hover();
  await expect(page.locator('.mark-chip[data-lit]')).toHaveText(/entry/);
  await page.locator('.lesson-head').hover();
  await expect(page.locator('.mark-chip[data-lit]')).toHaveCount(0);
});

test('the workbench and a challenge have no verdict', async ({ page }) => {
  await page.goto('/?host=one&storage=memory&scene=two-leaders');
  await expect(page.locator('.challenge-tools')).toBeVisible();
  await expect(page.locator('.picture-verdict')).toHaveCount(0);
  await page.goto('/?host=one&storage=memory&scene=partition&step=1');
  await expect(page.locator('.picture-verdict')).toContainText('all 5 logs agree');
  await page.getByRole('button', { name: 'Workbench' }).click();
  await expect(page.locator('.bench .cluster-picture')).toBeVisible();
  await expect(page.locator('.picture-verdict')).toHaveCount(0);
});
