// The Playwright fixture for the demos: a page on which a scene (a lesson or challenge) is played. See README.md.

import { expectWordsOf, playUntil, stepEnded } from '../support/lesson.ts';
import { shoot } from '../support/shots.ts';
import { test as base, type Locator, type Page } from '../support/test.ts';

export class ScenePage {
  readonly page: Page;
  /** The sentence under the picture. */
  readonly sentence: Locator;
  /** The picture's summary of the current state. */
  readonly verdict: Locator;
  #id = '';
  #shots = 0;

  constructor(page: Page) {
    this.page = page;
    this.sentence = page.locator('.lesson-words');
    this.verdict = page.locator('.picture-verdict');
  }

  /** Opens the scene by URL, at the given step. */
  async open(id: string, step = 1): Promise<void> {
    this.#id = id;
    await this.page.goto(`/?scene=${id}&step=${step}&host=one&storage=memory`);
    await stepEnded(this.page);
    // Play at top speed, because the test does not need to watch the animation.
    await this.page.evaluate(async () => {
      await window.lab.play('max');
      await window.lab.stop();
    });
    await this.#shoot();
  }

  /** Advances, and waits until the step has finished. Questions are skipped without an answer. */
  async next(): Promise<void> {
    const step = await this.page.locator('.lesson').getAttribute('data-step');
    await playUntil(this.page, this.page.locator(`.lesson:not([data-step="${step}"])`));
    await this.#shoot();
  }

  async toTheEnd(): Promise<void> {
    while ((await this.page.locator('.scene-next, .lesson-show').count()) > 0) await this.next();
  }

  says(step?: string): Promise<void> {
    return expectWordsOf(this.page, this.#id, step);
  }

  /** Takes a screenshot of the current step. */
  async #shoot(): Promise<void> {
    this.#shots += 1;
    await shoot(this.page, `${this.#id}-${this.#shots}`);
  }
}

export const test = base.extend<{ scene: ScenePage }>({
  scene: async ({ page }, give) => give(new ScenePage(page)),
});

export { expect } from 'playwright/test';
