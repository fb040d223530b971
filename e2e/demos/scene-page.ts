// The fixture of the demos: a page on which a scene is played. See README.md.

import { readFileSync } from 'node:fs';
import { must } from '../../src/base/assert.ts';
import type { Golden, GoldenScene } from '../../src/scenes/golden.ts';
import { stretchesOf } from '../../src/scenes/scene-words.ts';
import { SCENES } from '../../src/lessons/catalogue.ts';
import { shoot, takesShots } from '../support/shots.ts';
import { test as base, expect, type Locator, type Page } from '../support/test.ts';
import { inLanguage } from '../../src/language/authored.ts';

const GOLDEN = new URL('../../src/lessons/scenes/golden.json', import.meta.url);

export class ScenePage {
  readonly page: Page;
  /** The sentence under the picture. */
  readonly sentence: Locator;
  /** What the picture says is true now. */
  readonly verdict: Locator;
  #id = '';
  #shots = 0;

  constructor(page: Page) {
    this.page = page;
    this.sentence = page.locator('.lesson-words');
    this.verdict = page.locator('.picture-verdict');
  }

  /** Opens the page at the scene, by its link; it is played up to this step. */
  async open(id: string, step = 1): Promise<void> {
    this.#id = id;
    await this.page.goto(`/?scene=${id}&step=${step}&host=one&storage=memory`);
    await this.#stands();
    // As fast as it goes: what is seen on the way is for people.
    await this.page.evaluate(async () => {
      await window.lab.play('max');
      await window.lab.stop();
    });
    await this.#shoot();
  }

  /** Goes on, and waits until the step has come about. Questions are answered with "I don't know". */
  async next(): Promise<void> {
    const step = () => this.page.locator('.lesson').getAttribute('data-step');
    const before = await step();
    const onward = this.page.locator('.scene-next, .lesson-show');
    // A press within a moment of the end of a long step is taken for haste about that one.
    while ((await step()) === before) {
      await onward.first().click();
      await this.#stands();
    }
    await this.#shoot();
  }

  /** Opens the page at the scene's last step. Where pictures are taken, each step has one. */
  async openAtTheEnd(id: string): Promise<void> {
    this.#id = id;
    await this.open(id, takesShots ? 1 : Object.keys(this.golden.steps).length);
    await this.toTheEnd();
  }

  async toTheEnd(): Promise<void> {
    while ((await this.page.locator('.scene-next, .lesson-show').count()) > 0) await this.next();
  }

  /** The page says what the scene has for this step, or for its last one, around the values that it fills in. */
  async says(step?: string): Promise<void> {
    const { script } = must(
      SCENES.find(({ id }) => id === this.#id),
      `the scene ${this.#id}`,
    );
    const { say } = must(
      script.findLast(({ id }) => step === undefined || id === step),
      `the step ${step}`,
    );
    const stretches = stretchesOf(inLanguage(must(say, 'its sentence')));
    const sentence = stretches.map(({ text }) => text).join('');
    for (const words of sentence.split(/\{\{.*?\}\}/))
      await expect(this.sentence).toContainText(words);
  }

  /** The journal's fingerprint, of the scene's cluster. */
  hash(): Promise<string> {
    return this.page.evaluate(() => window.lab.hash());
  }

  /** What the scene must come to, as it is kept beside the scenes. */
  get golden(): GoldenScene {
    const golden = JSON.parse(readFileSync(GOLDEN, 'utf8')) as Golden;
    return golden[this.#id] ?? { hash: 'none', steps: {} };
  }

  /** Between two steps, or where one did not come about: then the page says why, and so does the test. */
  async #stands(): Promise<void> {
    const lesson = this.page.locator('.lesson');
    await this.page.locator('.lesson:is([data-phase="standing"], [data-phase="failed"])').waitFor();
    if ((await lesson.getAttribute('data-phase')) === 'failed')
      throw new Error(await this.sentence.innerText());
  }

  /** A picture of each step. */
  async #shoot(): Promise<void> {
    this.#shots += 1;
    await shoot(this.page, `${this.#id}-${this.#shots}`);
  }
}

export const test = base.extend<{ scene: ScenePage }>({
  scene: async ({ page }, give) => give(new ScenePage(page)),
});

export { expect } from 'playwright/test';
