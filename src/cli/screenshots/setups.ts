// Ways to open the page for a screenshot, which the scripts of several pages share.

import type { Locator } from 'playwright';
import type { Demo } from '../../package/demo.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';

/** Puts the page in the right state for a screenshot, and returns the element to capture. */
export type ScreenshotScript = (demo: Demo) => Promise<Locator>;

export const EXACT = { exact: true, edition: NEWEST_EDITION, captions: false };

export const inLesson =
  (id: string, step: number): ScreenshotScript =>
  async (demo) => {
    await demo.open(`?scene=${id}&step=${step}&present=0`, EXACT);
    return demo.loom.locator('.learn-picture');
  };

/** Opens the workbench view and runs `lines`. Then enters `typed` in the command palette, the only way to open some views. */
export const onBench =
  (view: string, lines: readonly string[], typed?: string): ScreenshotScript =>
  async (demo) => {
    await demo.open(`?bench=${view}&seed=7&present=0`, EXACT);
    for (const line of lines) await demo.run(line);
    if (typed !== undefined) {
      await demo.loom.getByRole('button', { name: 'Search or type a command' }).click();
      const prompt = demo.loom.getByRole('dialog').getByRole('combobox');
      await prompt.fill(typed);
      await prompt.press('Enter');
      await prompt.waitFor({ state: 'hidden' });
    }
    return demo.loom.locator('.stage');
  };

export const SETTLE = 'wait 3s';
