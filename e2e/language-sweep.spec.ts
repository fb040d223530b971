// Checks every screen outside the lessons: none may show English in the pseudo-language, and each must fit every window
// size in Chinese.

import { hasChineseFont } from '../src/scripts/system-tools.mjs';
import { readTranslations } from '../src/scripts/translation-files.mjs';
import { scramble } from '../src/testing/scrambled-language.ts';
import { SCREENS, type LocalizedPage, type ScreenState } from './support/screens.ts';
import { faultsAtEverySize, SIZES } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';
import { dataOf, readTexts, untranslated, type PageText, textsAt } from './support/untranslated.ts';
import { hidePaint } from './support/live-page.ts';
import { settled } from './support/settled.ts';

const { messages } = readTranslations('zh');
const chinese = (english: string): string => messages[english] ?? english;

const [WIDE, , , , , PHONE] = SIZES;

test.use({ storageState: { cookies: [], origins: [] } });

test.beforeAll(() => expect(hasChineseFont(), 'This sweep needs a Chinese font.').toBe(true));

type Check = (state: ScreenState) => Promise<void>;

/** Runs a check with everything beneath a menu or dialog hidden, and then closes the menu or dialog. */
async function checkOverlay(page: Page, state: ScreenState, check: Check): Promise<void> {
  const content = `body :not(${state.shows}, ${state.shows} *) { visibility: hidden !important }
    ${state.shows} { visibility: visible }`;
  const style = await page.addStyleTag({ content });
  await check(state);
  await style.evaluate((element: Element) => element.remove());
  await page.keyboard.press('Escape');
}

/** Opens each state in turn, and calls `check` while it is on screen. */
async function checkEach(
  reader: LocalizedPage,
  states: readonly ScreenState[],
  check: Check,
): Promise<void> {
  const { page } = reader;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const state of states) {
    await page.setViewportSize(WIDE);
    await state.open(reader);
    await page.locator(state.shows).first().waitFor();
    await settled(page);
    await page.evaluate(() => window.lab.stop());
    // Move the pointer away, or it would open a tooltip for whatever ends up under it.
    await page.mouse.move(-1, -1);
    await hidePaint(page);
    await (state.covers ? checkOverlay(page, state, check) : check(state));
  }
}

const sizesOf = ({ needsDesk }: ScreenState) =>
  SIZES.filter((size) => !needsDesk || size !== PHONE);

for (const { name: screen, states } of SCREENS) {
  test(`${screen}: every word is translated`, async ({ page }) => {
    const texts: PageText[] = [];
    const names: string[] = [];
    await checkEach(
      { page, language: 'scrambled', say: scramble, names },
      states,
      async (state) => {
        texts.push(...(await textsAt(page, await readTexts(page), [WIDE, sizesOf(state).at(-1)!])));
      },
    );
    expect(untranslated(texts, [...names, ...(await dataOf(page))])).toEqual([]);
  });

  test(`${screen}: Chinese fits every size`, async ({ page }) => {
    const found: string[] = [];
    await checkEach({ page, language: 'zh', say: chinese, names: [] }, states, async (state) => {
      const sweep = { sizes: sizesOf(state), hasCluster: state.shows.endsWith('.stage') };
      for (const fault of await faultsAtEverySize(page, sweep))
        found.push(`With ${state.name} at ${fault}`);
    });
    expect(found).toEqual([]);
  });
}
