// Locators and actions for the Transactions tab.

import type { Locator, Page } from 'playwright/test';
import { chooseEntry } from './bench.ts';
import { settled } from './settled.ts';

export const stepsTab = (page: Page): Locator =>
  page.getByRole('region', { name: 'Transactions', exact: true });

export const stepButton = (page: Page, client: string, name: string): Locator =>
  page
    .getByRole('group', { name: `Next step of ${client}` })
    .getByRole('button', { name, exact: true });

/** Clicks these buttons of a client, one after the other. */
export async function clickSteps(page: Page, client: string, ...names: string[]): Promise<void> {
  for (const name of names) {
    await stepButton(page, client, name).click();
    await settled(page);
  }
}

export async function chooseMode(page: Page, client: string, mode: string): Promise<void> {
  await page.getByRole('button', { name: `${client} · ` }).click();
  await chooseEntry(page, mode);
}
