// Visits each lesson and challenge once, to check its layout, highlights, translations and journal hash. Layout is
// checked at several window sizes: at the middle question, at the last step, and wherever a figure has draggable
// controls. The last step is also checked in Chinese, for untranslated words (see support/untranslated.ts), and against
// the golden hash. Core lessons have their highlights and summary line checked at every step. Each test loads the page
// once, for several scenes with the same picture. A picture's first test covers its core lessons, or else one scene, and
// the test named "more of" covers the rest. Screenshots are blank, so open the scene at the size given in the failure.

import { CHALLENGES, SCENES, SCRIPTED } from '../src/lessons/catalogue.ts';
import { placeOf } from '../src/lessons/road.ts';
import type { SceneSource } from '../src/scenes/scene-format.ts';
import { pictureOf } from '../src/scenes/scene-picture.ts';
import { hasChineseFont } from '../src/scripts/system-tools.mjs';
import { expectWordsOf, goldenOf, playUntil } from './support/lesson.ts';
import { expectMarks } from './support/marks.ts';
import { openMoment, PICTURED } from './support/moments.ts';
import { settled } from './support/settled.ts';
import { faultsAtEverySize, openPanel, PANELS, SIZES } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';
import { dataOf, readTexts, textsAt, untranslated } from './support/untranslated.ts';
import { sampled } from '../src/testing/harness/whole-matrix.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test.beforeAll(() => expect(hasChineseFont(), 'This sweep needs a Chinese font.').toBe(true));

const [WIDE, , , , , PHONE] = SIZES;

const isCoreLesson = ({ id }: SceneSource): boolean => Boolean(placeOf(id)?.stop);

/** Groups scenes by their final picture. Challenges form separate groups, because their layout differs. */
function kindOf({ script, picture, challenge }: SceneSource): string {
  const last = pictureOf({ picture: picture ?? null }, script.at(-1)) ?? 'regions';
  return challenge === undefined ? last : `${last} in a challenge`;
}

/** The number of steps before the middle question. Undefined for scenes outside the course, which skip that check. */
function stepsBeforeQuestion(scene: SceneSource): number | undefined {
  if (!SCENES.includes(scene) && !CHALLENGES.includes(scene)) return undefined;
  const questionSteps = scene.script.flatMap(({ ask }, i) => (ask === undefined ? [] : i));
  return questionSteps[Math.ceil(questionSteps.length / 2) - 1];
}

async function expectFit(page: Page, where: string): Promise<void> {
  expect.soft(await faultsAtEverySize(page), where).toEqual([]);
}

async function setLanguage(page: Page, language: string): Promise<void> {
  await page.evaluate((code) => window.loomTest!.chooseLanguage(code), language);
  await settled(page);
}

/** Expects the screen to fit in English and Chinese, and to show no English in the pseudo-language. */
async function expectEveryLanguage(page: Page, where: string): Promise<void> {
  await expectFit(page, where);
  await setLanguage(page, 'zh');
  await expectFit(page, `${where} in Chinese`);
  const reader = await readTexts(page);
  await setLanguage(page, 'scrambled');
  const texts = await textsAt(page, reader, [PHONE, WIDE]);
  expect.soft(untranslated(texts, await dataOf(page)), where).toEqual([]);
  await setLanguage(page, 'en');
}

/** Opens the lesson at the first step that has something to check, and presses Next from there to the end. */
async function playLesson(page: Page, scene: SceneSource): Promise<void> {
  const { id, script } = scene;
  const question = stepsBeforeQuestion(scene);
  const hasHandles = (step: number) => PICTURED.includes(id) && script[step - 1]?.try !== undefined;
  const steps = script
    .map((_, i) => i + 1)
    .filter((n) => isCoreLesson(scene) || hasHandles(n) || n === question || n === script.length);
  await openMoment(page, { scene: id, place: `step=${steps[0]}` });
  for (const step of steps) {
    const where = `?scene=${id}&step=${step}`;
    await playUntil(page, page.locator(`.lesson[data-step="${step}"]`));
    if (isCoreLesson(scene)) {
      await page.setViewportSize(WIDE);
      await expectMarks(page, where);
    }
    if (hasHandles(step) && step < script.length) await expectFit(page, where);
    if (step === question) {
      await playUntil(page, page.locator('.lesson-show'));
      await expectFit(page, `${where}, at its question`);
    }
  }
  // Skip the remaining checks for mystery cases, which play like lessons but have no golden hash.
  if (!SCRIPTED.includes(scene)) return;
  await expectWordsOf(page, id);
  expect.soft(await page.evaluate(() => window.lab.hash()), id).toBe(goldenOf(id).hash);
}

async function openChallenge(page: Page, scene: SceneSource): Promise<void> {
  if (stepsBeforeQuestion(scene) !== undefined) {
    await openMoment(page, { scene: scene.id, place: 'question=1' });
    await expectFit(page, `?scene=${scene.id}&question=1`);
  }
  await openMoment(page, { scene: scene.id, place: `step=${scene.script.length}` });
  await expect(page.locator('.challenge-tools')).toBeVisible();
  // A challenge starts its own clock, so the sweep stops it at an arbitrary moment. A message may then be anywhere on its
  // way, and where that has no free space, its label is meant to pass over other text.
  await page.addStyleTag({ content: '.flight-mark .pill { visibility: hidden }' });
}

async function checkScene(page: Page, scene: SceneSource): Promise<void> {
  await (scene.challenge === undefined ? playLesson : openChallenge)(page, scene);
  await expectEveryLanguage(page, `?scene=${scene.id}&step=${scene.script.length}`);
}

const EVERY_SCENE = [...SCRIPTED, ...CHALLENGES];
const namesOf = (scenes: readonly SceneSource[]): string => scenes.map(({ id }) => id).join(', ');

for (const kind of new Set(EVERY_SCENE.map(kindOf))) {
  const scenes = EVERY_SCENE.filter((scene) => kindOf(scene) === kind);
  const sample = scenes.some(isCoreLesson) ? scenes.filter(isCoreLesson) : scenes.slice(-1);
  const rest = scenes.filter((scene) => !sample.includes(scene));

  test(`${kind}: ${namesOf(sample)}`, async ({ page }) => {
    test.slow();
    for (const scene of sample) await checkScene(page, scene);
    // Scenes of the same kind share their panels, so check the panels on only one of them.
    // A schedule runs on clusters of its own, so it offers no panels.
    const panels = kind === 'schedule' ? [] : PANELS;
    for (const panel of sampled(kind.startsWith('cards') ? panels : [], panels)) {
      await openPanel(page, panel);
      await expectEveryLanguage(page, `?scene=${sample.at(-1)!.id} with ${panel.name}`);
    }
  });

  if (rest.length > 0)
    test(`more of ${kind}: ${namesOf(rest)}`, async ({ page }) => {
      test.slow();
      for (const scene of rest) await checkScene(page, scene);
    });
}
