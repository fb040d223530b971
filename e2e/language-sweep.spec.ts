// The language sweep: no screen shows an English word in the pseudo-language, and each fits every size in Chinese.

import { BUILT_IN } from '../src/lessons/catalogue.ts';
import { placeOf } from '../src/lessons/road.ts';
import { hasChineseFont } from '../src/scripts/system-tools.mjs';
import { readTranslations } from '../src/scripts/translation-files.mjs';
import { scramble } from '../src/testing/scrambled-language.ts';
import { PICTURES } from '../src/projections/pictures/views/names.ts';
import { isWholeMatrix } from '../src/testing/harness/whole-matrix.ts';
import { layoutInspector } from './support/layout-faults.ts';
import { SCREENS, type Reader, type State } from './support/screens.ts';
import { faultsWith, panelsFor, settle, SIZES, sweep } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';
import {
  dataOf,
  readTexts,
  untranslated,
  type Text,
  type TextReader,
} from './support/untranslated.ts';
import { byPicture, MOMENTS, openMoment, type Moment } from './support/moments.ts';
import { hidePaint } from './support/live-page.ts';

const { messages } = readTranslations('zh');
const chinese = (english: string): string => messages[english] ?? english;

const [WIDE, , , , PHONE] = SIZES;

test.use({ storageState: { cookies: [], origins: [] } });

test.beforeAll(() => expect(hasChineseFont(), 'This sweep needs a Chinese font.').toBe(true));

/** The twelve stops at their last step, and the first moment of one scene for each other picture and kind. */
function sampleOfMoments(): Moment[] {
  const momentsOf = (id: string): Moment[] => MOMENTS.filter(({ scene }) => scene === id);
  const stops = BUILT_IN.filter(({ id }) => placeOf(id)?.stop);
  const unseen = PICTURES.filter((name) => stops.every(({ picture }) => picture !== name));
  const others = new Set([
    ...unseen.map((name) => BUILT_IN.find(({ picture }) => picture === name)),
    ...['challenge', 'story', 'drill'].map((kind) =>
      BUILT_IN.find(({ id }) => placeOf(id)?.kind === kind),
    ),
  ]);
  return [
    ...stops.flatMap(({ id }) => momentsOf(id).slice(-1)),
    ...[...others].flatMap((scene) => (scene ? momentsOf(scene.id).slice(0, 1) : [])),
  ];
}

async function textsWith(
  reader: TextReader,
  shows: string,
  press: readonly string[] = [],
): Promise<Text[]> {
  await settle(reader, { shows, press: press.map(scramble) });
  return reader.evaluate((read) => read());
}

const SWEPT = byPicture(isWholeMatrix ? MOMENTS : sampleOfMoments());

test('every word of the lessons is translated', async ({ page }) => {
  test.setTimeout(SWEPT.length * test.info().timeout);
  for (const [, moments] of SWEPT)
    for (const moment of moments) {
      await page.setViewportSize(PHONE);
      await openMoment(page, moment, 'scrambled');
      const reader = await readTexts(page);
      const texts = await textsWith(reader, '.learn .stage');
      await page.setViewportSize(WIDE);
      for (const { shows, press } of panelsFor(moment, moments))
        texts.push(...(await textsWith(reader, shows, press)));
      const found = untranslated(texts, await dataOf(page));
      expect.soft(found, `?scene=${moment.scene}&${moment.place}`).toEqual([]);
    }
});

test('the lessons fit every size in Chinese', async ({ page }) => {
  test.setTimeout(SWEPT.length * test.info().timeout);
  for (const [, moments] of SWEPT)
    for (const moment of moments) {
      await openMoment(page, moment, 'zh');
      const faults = await sweep(page, panelsFor(moment, moments), chinese);
      expect.soft(faults, `?scene=${moment.scene}&${moment.place}`).toEqual([]);
    }
});

type Look = (state: State) => Promise<void>;

/** Hides what lies beneath a menu or a dialog while it looks, and then closes it. */
async function lookAtCover(page: Page, state: State, look: Look): Promise<void> {
  const content = `body :not(${state.shows}, ${state.shows} *) { visibility: hidden !important }
    ${state.shows} { visibility: visible }`;
  const style = await page.addStyleTag({ content });
  await look(state);
  await style.evaluate((element: Element) => element.remove());
  await page.keyboard.press('Escape');
}

/** Opens each state in turn, and calls `look` while it shows. */
async function walk(reader: Reader, states: readonly State[], look: Look): Promise<void> {
  const { page } = reader;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const state of states) {
    await page.setViewportSize(WIDE);
    await state.open(reader);
    await page.locator(state.shows).first().waitFor();
    // A resting pointer would open an explanation over whatever comes to lie under it.
    await page.mouse.move(-1, -1);
    await hidePaint(page);
    await (state.covers ? lookAtCover(page, state, look) : look(state));
  }
}

const sizesOf = ({ needsDesk }: State) => SIZES.filter((size) => !needsDesk || size !== PHONE);

for (const { name: screen, states } of SCREENS) {
  test(`${screen}: every word is translated`, async ({ page }) => {
    const texts: Text[] = [];
    const names: string[] = [];
    await walk({ page, language: 'scrambled', say: scramble, names }, states, async (state) => {
      const reader = await readTexts(page);
      for (const size of [WIDE, sizesOf(state).at(-1)!]) {
        await page.setViewportSize(size);
        texts.push(...(await textsWith(reader, state.shows)));
      }
    });
    expect(untranslated(texts, [...names, ...(await dataOf(page))])).toEqual([]);
  });

  test(`${screen}: Chinese fits every size`, async ({ page }) => {
    const found: string[] = [];
    await walk({ page, language: 'zh', say: chinese, names: [] }, states, async (state) => {
      const { name, shows } = state;
      const inspector = await page.evaluateHandle(layoutInspector);
      const hasCluster = shows.endsWith('.stage');
      for (const size of sizesOf(state)) {
        await page.setViewportSize(size);
        for (const { kind, what } of await faultsWith(inspector, { name, shows, press: [] }))
          if (hasCluster || kind !== 'missing cluster')
            found.push(`${size.width}×${size.height} with ${name}: ${kind}: ${what}`);
      }
    });
    expect(found).toEqual([]);
  });
}
