// Tests the view that compares the three commit protocols, with the real engine running in the page.

import { expect, test } from './support/test.ts';
import { openStopped } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { sidePanel } from './support/bench.ts';
import { type } from './support/gestures.ts';

test('compares one transfer under three protocols, and kills the client in each', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one');
  await type(page, 'compare move 30 ann bob');
  const picture = page.getByRole('region', { name: 'The same transfer, committed in three ways' });
  await expect(picture.locator('.compare-trips strong')).toHaveText(['3', '2', '2']);
  await expect(sidePanel(page)).toContainText('The same transfer takes 3 or 2 round trips.');
  await picture.getByRole('treeitem', { name: /^Commit ann and bob in one phase/ }).click();
  await expect(picture.getByRole('treeitem', { name: /^The request travels/ })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Kill c1 in all three' }).click();
  await expect(picture.getByText(/^c2 read both in/)).toHaveCount(3);
  await shootThemes(page, 'compare');
  await page.getByRole('button', { name: 'Back to the cluster' }).click();
  await expect(picture).toHaveCount(0);
});
