// Takes screenshots for manual review when LOOM_SHOTS names a folder. Tests make the same assertions either way.

import { join } from 'node:path';
import type { Locator, Page } from 'playwright/test';

const folder = process.env['LOOM_SHOTS'];
export const takesShots = folder !== undefined;

/** Takes a screenshot of the page or of one element, without waiting. */
export async function shoot(of: Page | Locator, name: string): Promise<void> {
  if (folder !== undefined) await of.screenshot({ path: join(folder, `${name}.png`) });
}

/** Takes a screenshot in each theme, once nothing is moving. */
export async function shootThemes(page: Page, name: string): Promise<void> {
  if (folder === undefined) return;
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await page.evaluate((t) => (document.documentElement.dataset['theme'] = t), theme);
    await page.evaluate(() =>
      Promise.allSettled(document.getAnimations().map((animation) => animation.finished)),
    );
    await shoot(page, `${name}-${theme}`);
  }
}
