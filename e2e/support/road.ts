// Navigates the road (the course map) and its teacher and operator pages by clicking, as a user would.

import type { Locator, Page } from 'playwright/test';
import { DEEPER_KINDS, placeOf, ROAD, type ItemFamily } from '../../src/lessons/road.ts';
import { titleOf } from '../../src/ui/screens/course/items.ts';
import { menuEntry } from './bench.ts';
import { settled } from './settled.ts';

/** Opens the course map from any screen that links to it. Also works if the map is already open. */
export async function openCourse(page: Page): Promise<void> {
  // While a lesson starts, an inert copy of the last screen stays visible.
  const live = ':not([data-copy], [data-copy] *)';
  const road = page.locator(`main.road${live}`);
  const course = page.getByRole('button', { name: 'Course', exact: true });
  const back = page.locator(`.learn-back${live}`);
  const menu = page.locator('.bench-bar').getByRole('button', { name: 'Menu', exact: true });
  await road.or(course).or(back).or(menu).first().waitFor();
  if (await road.isVisible()) return;
  if (await menu.isVisible()) {
    await menu.click();
    await menuEntry(page, 'Course').click();
  } else {
    if (!(await course.isVisible())) await back.click();
    await course.click();
  }
  // An optional activity leads back to its list, which is one more step from the road.
  const kinds = page.locator(`.deeper-kinds${live}`);
  await road.or(kinds).waitFor();
  if (await kinds.isVisible()) await course.click();
  await road.waitFor();
}

export async function openAudiencePage(page: Page, who: 'teachers' | 'operators'): Promise<void> {
  await openCourse(page);
  await page.getByRole('button', { name: `For ${who}` }).click();
  await page.getByRole('heading', { name: `For ${who}` }).waitFor();
}

/** Locates a course item by its title, either on the course map or in an open list. */
export const itemRow = (page: Page, title: string): Locator =>
  page.locator('.road-stop, .road-item').filter({ hasText: title });

/** Opens a built-in lesson, challenge or other course item by clicking through the course map. */
export async function openItem(
  page: Page,
  id: string,
  family: ItemFamily = 'scene',
): Promise<void> {
  const place = placeOf(id, family);
  if (place === null) throw new Error(`The road has no ${family} ${id}.`);
  if (place.chapter === null) await openAudiencePage(page, 'operators');
  else {
    await openCourse(page);
    if (!ROAD.includes(place)) {
      await page.getByRole('button', { name: /^Go deeper/ }).click();
      const kinds = page.getByRole('navigation', { name: 'Kinds of activity' }).getByRole('button');
      await kinds.nth(DEEPER_KINDS.findIndex((kind) => kind === place.kind)).click();
    }
  }
  await itemRow(page, titleOf(place)).click();
  await settled(page);
}

/** Returns to the user's own cluster through the course map. */
export async function backToCluster(page: Page, screen: 'first' | 'bench'): Promise<void> {
  await openCourse(page);
  const name = screen === 'first' ? 'Loom' : 'Workbench';
  await page.getByRole('button', { name, exact: true }).click();
  await settled(page);
}
