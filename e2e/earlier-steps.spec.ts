// Tests the list of a lesson's earlier steps, and that a “Try it” detects when its goal is reached.

import { stepEnded } from './support/lesson.ts';
import { openLoom } from './support/live-page.ts';
import { expect, test } from './support/test.ts';

test('earlier steps are listed above the current one and link back, and a finished task stays finished @ci', async ({
  page,
}) => {
  const lesson = page.locator('.lesson');
  const earlier = page.getByRole('list', { name: 'Earlier steps' }).getByRole('listitem');
  await page.setViewportSize({ width: 1366, height: 660 });
  await openLoom(page, '?host=one&storage=memory&scene=elect&step=6');
  await stepEnded(page);
  await expect(earlier).toHaveCount(5);
  await expect(earlier.last()).toBeInViewport();
  await expect(page.locator('.lesson-words')).toBeInViewport({ ratio: 1 });
  await earlier.nth(4).click();
  await expect(lesson).toHaveAttribute('data-step', '5');

  await page.setViewportSize({ width: 390, height: 760 });
  await expect(earlier).toHaveCount(0);
  await page.getByRole('button', { name: 'Step 5 of 6' }).click();
  await page.getByRole('button', { name: 'Return to step 1' }).press('Enter');
  await expect(lesson).toHaveAttribute('data-step', '1');
  await stepEnded(page);

  const task = page.locator('.lesson-try');
  const handle = page.locator('.figure').getByRole('slider');
  await expect(task).toHaveText(/^Try it.*Drag the slider/);
  await handle.press('End');
  await expect(task).toHaveText(/^You did it.*a different change/);
  await handle.press('Home');
  await expect(task).toHaveText(/^You did it.*Drag the slider/);
});
