// Goes through a lesson by its phases, so that no click has to meet a passing moment.

import type { FrameLocator, Locator, Page } from 'playwright/test';

/** Presses Next once after each step, until the lesson stands and shows `goal`. It gives up any question before that. */
export async function playUntil(within: Page | FrameLocator, goal: Locator): Promise<void> {
  const standing = within.locator('.lesson[data-phase=standing]');
  const lesson = within.locator('.lesson');
  // A step that is already running was started at a reader's speed.
  await lesson.evaluate((column) => column.querySelector<HTMLElement>('.lesson-hurry')?.click());
  await standing.waitFor();
  await lesson.evaluate(() => window.lab.run('speed max'));
  while (!(await goal.isVisible())) {
    await standing.locator('.scene-next, .lesson-show').first().click();
    await standing.waitFor();
  }
}
