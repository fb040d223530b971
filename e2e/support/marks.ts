// Checks the highlights in each lesson step. Whatever a step highlights must be marked in both its picture and its text.
// Every picture except the cluster view must also show a one-line summary, unless a question is open.

import { selectorOf } from '../../src/ui/views/highlights/mark-places.ts';
import { expect, type Page } from './test.ts';
import { settled } from './settled.ts';

/** Locates the elements for a highlight: by `data-ref` in a figure, and through a table of selectors in other views. */
const elementsOf = (page: Page, ref: string) =>
  page
    .locator(`.figure [data-ref~="${ref}"], ${selectorOf(ref) ?? ':not(*)'}`)
    .filter({ visible: true });

export async function expectMarks(page: Page, where: string): Promise<void> {
  await settled(page);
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
    await expect.soft(elementsOf(page, ref).first(), `${where} shows ${ref}`).toBeVisible();
  const isAsking = await page.locator('.answers').isVisible();
  const verdict = expect.soft(page.locator('.picture-verdict'), where);
  const isCluster = await page.locator('.stage > .cluster-scroll').isVisible();
  // The transaction steps view shows a summary line only after overlapping transactions have ended.
  const isTable = await page.locator('.steps-view').isVisible();
  if (isCluster) await verdict.toHaveCount(0);
  else if (isAsking) await verdict.toHaveText('');
  else if (!isTable) await verdict.toHaveText(/\w/);
}
