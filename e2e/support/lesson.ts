// Goes through a lesson by its phases, so that no click has to meet a passing moment.

import type { FrameLocator, Locator, Page } from 'playwright/test';

/** Presses Next once after each step, until the lesson stands and shows `goal`. It gives up any question before that. */
export async function playUntil(within: Page | FrameLocator, goal: Locator): Promise<void> {
  const standing = within.locator('.lesson[data-phase=standing]');
  for (;;) {
    // A short step may be over already, and then there is no button to speed it up.
    await within
      .locator('.lesson')
      .evaluate((lesson) => lesson.querySelector<HTMLElement>('.lesson-hurry')?.click());
    await standing.waitFor();
    if (await goal.isVisible()) return;
    await standing.locator('.scene-next, .lesson-show').first().click();
  }
}
