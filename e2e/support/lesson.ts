// Helpers that step through a lesson and check its results. They wait for each phase, so no click depends on timing.

import { readFileSync } from 'node:fs';
import { expect, type FrameLocator, type Locator, type Page } from 'playwright/test';
import { must } from '../../src/base/assert.ts';
import { inLanguage } from '../../src/language/authored.ts';
import { SCRIPTED } from '../../src/lessons/catalogue.ts';
import type { Golden, GoldenScene } from '../../src/scenes/golden.ts';
import { textSpansOf } from '../../src/scenes/scene-words.ts';
import { SETTLE_TIMEOUT_MS } from './settled.ts';

/** Waits until the lesson is between two steps. If a step has failed, it throws the page's error text. */
export async function stepEnded(within: Page | FrameLocator): Promise<void> {
  const failure = await within.locator('.lesson').evaluate(async (column, ms) => {
    // Loop, because the page can also go idle in the middle of a step. Looping in the page saves a round trip per frame.
    do {
      dispatchEvent(new Event('awaited'));
      await window.loomTest!.settled(AbortSignal.timeout(ms));
    } while (!document.querySelector('.lesson:is([data-phase=standing], [data-phase=failed])'));
    return column.matches('[data-phase=failed]') ? column.textContent : null;
  }, SETTLE_TIMEOUT_MS);
  if (failure !== null) throw new Error(failure);
}

/** Advances step by step until the lesson pauses and shows `goal`, skipping any questions along the way. */
export async function playUntil(within: Page | FrameLocator, goal: Locator): Promise<void> {
  const lesson = within.locator('.lesson');
  // A step that is already running was started at reading speed, so speed it up.
  await lesson.evaluate((column) => column.querySelector<HTMLElement>('.lesson-hurry')?.click());
  await stepEnded(within);
  await lesson.evaluate(() => window.lab.run('speed max'));
  while (!(await goal.isVisible())) {
    await lesson.locator('.scene-next, .lesson-show').first().click();
    await stepEnded(within);
  }
}

/** Expects the page to show the text of this step (by default, the last), ignoring interpolated values. */
export async function expectWordsOf(page: Page, lesson: string, step?: string): Promise<void> {
  const { script } = must(
    SCRIPTED.find(({ id }) => id === lesson),
    `the lesson ${lesson}`,
  );
  const { say } = must(
    script.findLast(({ id }) => step === undefined || id === step),
    `the step ${step}`,
  );
  const stretches = textSpansOf(inLanguage(must(say, 'its sentence')));
  const sentence = stretches.map(({ text }) => text).join('');
  // A closing's last words are in its comparison, which follows the column.
  const shown = page.locator('.lesson-words, .design-outcome').last();
  for (const words of sentence.split(/\{\{.*?\}\}/)) await expect(shown).toContainText(words);
}

const GOLDEN = new URL('../../src/lessons/scenes/golden.json', import.meta.url);

export const goldenOf = (lesson: string): GoldenScene =>
  must((JSON.parse(readFileSync(GOLDEN, 'utf8')) as Golden)[lesson], `the hash of ${lesson}`);
