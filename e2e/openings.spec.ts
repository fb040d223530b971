// Tests that each chapter's opening scene shows a naive design failing, that its closing scene shows TiKV succeeding, and
// that the two then appear side by side. It covers mouse, keyboard and touch.

import { must } from '../src/base/assert.ts';
import { mainText } from '../src/language/authored.ts';
import { OPENINGS } from '../src/lessons/openings/all.ts';
import { chapterSceneId, CHAPTERS, type Chapter } from '../src/lessons/road.ts';
import type { StepAction } from '../src/scenes/scene-format.ts';
import { isWholeMatrix } from '../src/testing/harness/whole-matrix.ts';
import { goldenOf, stepEnded } from './support/lesson.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

const FAST = 'host=one&storage=memory';

/**
 * For each chapter, a failure condition that is true after its opening scene but not after its closing scene. The last
 * two chapters end with transaction schedules instead.
 */
const FAILURES: Readonly<Partial<Record<Chapter['id'], string>>> = {
  leaders: "client('c1').last.value != '100' || !client('c1').last.ok",
  log: "client('c1').last.ok && client('c2').last.value != '70'",
  majorities: "client('c1').last.ok && client('c1').last.value != client('c2').last.value",
  regions: 'stores().some(s => cpu(s.id, 1).queue > 10)',
  growth: 'stores().some(s => cpu(s.id, 3).busy == 0)',
};

async function expectTrue(page: Page, condition: string): Promise<void> {
  const answer = await page.evaluate((it) => window.lab.until(it, { within: '1ms' }), condition);
  expect(answer, JSON.stringify(answer)).toMatchObject({ met: true });
}

/** Returns where to click for a step's action: on its target in the picture, or on its button if it has no target. */
async function pointOf(page: Page, { on }: StepAction, across = 0.5): Promise<[number, number]> {
  const target = page.locator(on === undefined ? '.lesson .step-action' : '.step-target > i');
  await expect(target).toBeInViewport();
  const { x, y, width, height } = must(await target.boundingBox(), 'the target’s box');
  return [x + width * across, y + height / 2];
}

async function tabToAction(page: Page): Promise<void> {
  const focused = page.locator('.lesson .step-action:focus');
  for (let tabs = 0; tabs < 30 && !(await focused.isVisible()); tabs++)
    await page.keyboard.press('Tab');
  await expect(focused).toBeVisible();
}

type InputMethod = (page: Page, action: StepAction, turn: number) => Promise<void>;

const INPUT_METHODS: Readonly<Record<string, InputMethod>> = {
  mouse: async (page, action) => page.mouse.click(...(await pointOf(page, action))),
  keyboard: (page) => tabToAction(page).then(() => page.keyboard.press('Enter')),
  // Alternate the tap position, because two quick taps on the same spot count as one double tap.
  touch: async (page, action, turn) =>
    page.touchscreen.tap(...(await pointOf(page, action, turn % 2 ? 0.25 : 0.75))),
};

const SAMPLE = ['log by mouse', 'leaders by keyboard', 'majorities by touch'];

/** Plays a scene, and returns the headline that its script gives the outcome. */
async function play(page: Page, id: string, input: InputMethod): Promise<string> {
  const { script } = must(
    OPENINGS.find((scene) => scene.id === id),
    id,
  );
  await page.goto(`/?scene=${id}&${FAST}`);
  await stepEnded(page);
  await page.evaluate(() => window.lab.run('speed max'));
  for (const [i, { action }] of script.slice(1).entries()) {
    await input(page, must(action, 'an action'), i);
    await page.locator(`.lesson[data-step="${i + 2}"]`).waitFor();
    await stepEnded(page);
  }
  expect(await page.evaluate(() => window.lab.hash())).toBe(goldenOf(id).hash);
  return mainText(must(script.at(-1)?.title, 'a last title'));
}

const outcomesOf = (page: Page) => page.locator('.design-outcome strong');

for (const [name, input] of Object.entries(INPUT_METHODS))
  test.describe(() => {
    const hasTouch = name === 'touch';
    const viewport = hasTouch ? { width: 390, height: 760 } : { width: 1366, height: 660 };
    test.use({ hasTouch, viewport });
    for (const chapter of CHAPTERS) {
      const title = `${chapter.id} by ${name}`;
      const condition = FAILURES[chapter.id];
      if (condition === undefined || (!isWholeMatrix && !SAMPLE.includes(title))) continue;
      test(`${title}: only the naive design fails`, async ({ page }) => {
        const failure = await play(page, chapterSceneId(chapter, 'opening'), input);
        await expectTrue(page, condition);
        const outcome = await play(page, chapterSceneId(chapter, 'closing'), input);
        await expect(outcomesOf(page)).toHaveText([failure, outcome]);
        for (const each of await outcomesOf(page).all()) await expect(each).toBeInViewport();
        await expectTrue(page, `!(${condition})`);
      });
    }
  });

test('a lesson, a presentation and an embed show both real runs if the opening was skipped, and can replay it', async ({
  page,
}) => {
  const survivorIn = (name: string) =>
    page.getByRole('region', { name, exact: true }).getByRole('gridcell', { name: 'Store 2' });
  for (const mode of ['', 'present&', 'embed&']) {
    await page.goto(`/?${mode}scene=log-closing&step=9&${FAST}`);
    await outcomesOf(page).first().waitFor();
    await expect(survivorIn('The simple design')).toContainText('100');
    await expect(survivorIn('TiKV')).toContainText('70');
    await expect(page.locator('.both-designs')).toHaveCSS('display', 'grid');
    await settled(page);
    if (mode === '') expect(await axeFindings(page)).toEqual([]);
    await page.getByRole('button', { name: 'Break it again' }).click();
    await page.locator('.step-target button').waitFor();
    await expect(page.locator('.lesson-words, .present-words, .embed-words')).toContainText(
      'switched off',
    );
  }
});

test.describe(() => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 760 } });
  test('on a phone, the withdrawals can be reordered and a crash chosen by touch', async ({
    page,
  }) => {
    const caption = page.locator('.schedule-caption');
    await page.goto(`/?scene=isolation-opening&${FAST}`);
    for (const name of [/^T1: Read/, /^T2: Read/, /^T2: Write/, /^T1: Write/])
      await page.getByRole('button', { name }).tap();
    await expect(caption).toContainText('Lost update: T1 overwrote T2’s change.');
    await expect(caption).toBeInViewport();
    await page.goto(`/?scene=isolation-closing&${FAST}`);
    await expect(caption).toHaveText('T1 fails, so nothing is lost.');
    await page.goto(`/?scene=transactions-closing&${FAST}`);
    await page.getByRole('button', { name: 'Kill it here' }).nth(3).tap();
    await expect(caption).toContainText('T1’s client dies, and all of T1 survives.');
  });
});

test('in a lesson, a presentation and an embed, the keyboard selects a square and Page Down continues', async ({
  page,
}) => {
  for (const mode of ['', 'present&', 'embed&']) {
    await page.goto(`/?${mode}scene=transactions-closing&${FAST}`);
    await page.getByRole('button', { name: 'Kill it here' }).first().press('ArrowRight');
    await expect(page.locator('.schedule-caption')).toContainText('nothing of T1 is left');
    await expect(page.locator('.crash-square b')).toHaveText(['nothing']);
    if (mode === '') expect(await axeFindings(page)).toEqual([]);
    await page.keyboard.press('PageDown');
    await expect(page.locator('.crash-square b')).toHaveCount(20);
    await expect(page.locator('.crash-square').last()).toBeInViewport();
    await expect(page.locator('.schedule-view')).toHaveCSS('display', 'grid');
  }
});
