// Tests how a lesson's highlights behave. lesson-sweep.spec.ts checks that each step has them.

import { expect, test } from './support/test.ts';

test('hovering over a chip highlights its target in the picture, and vice versa @ci', async ({
  page,
}) => {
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
  await card.locator('.role-disc').hover();
  await expect(chip).toHaveAttribute('data-lit');
  // Hovering over a log entry inside a card highlights the entry, because the innermost element wins.
  await card.locator('.log-entry').nth(1).hover();
  await expect(page.locator('.mark-chip[data-lit]')).toHaveText(/entry/);
  await page.locator('.lesson-head').hover();
  await expect(page.locator('.mark-chip[data-lit]')).toHaveCount(0);
});
