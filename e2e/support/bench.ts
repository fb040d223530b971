// Locators and helpers that find the workbench's parts by their accessible names, as a user would.

import type { Locator, Page } from 'playwright/test';
import { settled } from './settled.ts';

type Name = string | RegExp;

export const sidePanel = (page: Page): Locator =>
  page.getByRole('complementary', { name: 'Side panel' });

export const noticeBar = (page: Page): Locator =>
  page.getByRole('region', { name: 'Notices', exact: true });

/** Locates the Story list of recent events. In a small window it shows only the latest action. */
export const story = (page: Page): Locator => page.getByRole('list', { name: 'Story' });

export const selection = (page: Page): Locator =>
  page.getByRole('region', { name: 'Selection', exact: true });

/** The selected entity's toolbar. */
export const entityToolbar = (page: Page): Locator =>
  page.getByRole('toolbar', { name: /^Actions/ }).first();

/** A store, a client or PD, in any view. */
export const nodeOf = (page: Page, node: string): Locator =>
  page.locator(`main [data-node="${node}"]`).first();

/** The button with a column's key range, which opens and closes the column. */
export const rangeButton = (page: Page, keys: string): Locator =>
  page.getByRole('button', { name: RegExp(`^${keys}: (open|close) this Region`) });

const isPhone = (page: Page): boolean => (page.viewportSize()?.width ?? Infinity) < 900;

/** An item of the open menu, including checkbox and radio items. */
export const menuEntry = (page: Page, name: Name): Locator =>
  (['menuitem', 'menuitemcheckbox', 'menuitemradio'] as const)
    .map((role) =>
      page.getByRole(role, {
        // An item's name may be followed by a shortcut or a note, so match only the start.
        name: typeof name === 'string' ? RegExp(`^${name.replace(/[.?()]/g, '\\$&')}`) : name,
      }),
    )
    .reduce((all, each) => all.or(each))
    .first();

/** Searches the open menu's submenus until the item is visible. */
export async function findEntry(page: Page, name: Name): Promise<boolean> {
  await page.getByRole('menu').first().waitFor();
  await settled(page);
  if (await menuEntry(page, name).isVisible()) return true;
  for (const submenu of await page.locator('[data-submenu]').all()) {
    await submenu.press('ArrowRight');
    if (await findEntry(page, name)) return true;
    await page.keyboard.press('ArrowLeft');
  }
  return false;
}

export async function chooseEntry(page: Page, name: Name): Promise<void> {
  await findEntry(page, name);
  await menuEntry(page, name).click();
  await settled(page);
}

/** Opens a panel or a figure from the palette. Links and the figures are toggles, so a second call closes them. */
export async function fromPanels(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('.bench-palette').getByRole('combobox').fill(name);
  await page.getByRole('option', { name }).first().click();
  await settled(page);
}

export async function fromShareMenu(page: Page, name: Name): Promise<void> {
  if (isPhone(page)) {
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await menuEntry(page, 'Share').click();
  } else await page.getByRole('button', { name: 'Share', exact: true }).click();
  await chooseEntry(page, name);
}

export async function fromClusterMenu(page: Page, name: Name): Promise<void> {
  if (isPhone(page)) {
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await page.getByRole('menuitem').first().click();
  } else await page.locator('.cluster-trigger').click();
  await chooseEntry(page, name);
}

export async function fromSpeedMenu(page: Page, name: Name): Promise<void> {
  await page.getByRole('button', { name: /speed/i }).click();
  await chooseEntry(page, name);
}

export async function showView(page: Page, name: string): Promise<void> {
  if (isPhone(page)) {
    await page.locator('.view-menu').click();
    return chooseEntry(page, name);
  }
  const tabs = page.getByRole('navigation', { name: 'Views' });
  await tabs.getByRole('button', { name, exact: true }).click();
  await settled(page);
}

/** The breadcrumb that leads from a trace or a store's disk back to the cluster. */
export const clusterCrumb = (page: Page): Locator =>
  page.getByRole('main').getByRole('button', { name: 'Cluster', exact: true });

/** Selects an entity and presses a button on its toolbar. */
export async function fromBar(entity: Locator, name: string): Promise<void> {
  await settled(entity.page());
  await entity.click();
  const button = entityToolbar(entity.page()).getByRole('button', { name, exact: true });
  await button.click();
  // On a phone, a destructive action needs a second tap, because the first only previews its effect.
  const armed = entity.page().locator('[data-asks]');
  if (isPhone(entity.page()) && (await armed.count()) > 0) await armed.click();
  await settled(entity.page());
}

/** Selects an entity and chooses an item under More. */
export async function fromMore(entity: Locator, name: Name): Promise<void> {
  await fromBar(entity, 'More');
  await chooseEntry(entity.page(), name);
}

/** Runs an action from the command palette, for actions that have no menu item. */
export async function byPalette(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(name);
  await page.getByRole('option', { name }).first().click();
  await settled(page);
}
