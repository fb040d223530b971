// Helpers for visual tests. They render static pictures from journal records, access the live page through `window.lab`,
// and check layout and accessibility.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type Axe from 'axe-core';
import { expect, type Locator, type Page } from 'playwright/test';
import type { JournalRecord } from '../../src/sim/record.ts';
import { takesShots, shootThemes } from './shots.ts';
import { settled } from './settled.ts';

export interface StillPicture {
  readonly records: readonly JournalRecord[];
  /** The time to show, in microseconds. */
  readonly at: number;
  readonly state?: Record<string, unknown>;
  readonly language?: string | undefined;
}

/** Sends a still picture to the page, without waiting for it to render. */
export async function sendStaticPage(
  page: Page,
  { language, ...still }: StillPicture,
): Promise<void> {
  await page.goto(language ? `/?still&lang=${language}` : '/?still');
  await page.waitForFunction(() => 'loomStill' in window);
  // Pass a single string, because Playwright is slow to serialize ten thousand objects.
  await page.evaluate((picture) => {
    (window as unknown as { loomStill: (still: unknown) => void }).loomStill(JSON.parse(picture));
  }, JSON.stringify(still));
}

/** Draws a still picture. */
export async function showStaticPage(page: Page, still: StillPicture): Promise<void> {
  await sendStaticPage(page, still);
  await page.locator('.store-head').first().waitFor({ state: 'attached' });
  await settled(page);
}

const SIZES = {
  desk: { width: 1440, height: 900 },
  projector: { width: 1280, height: 720 },
  drawer: { width: 1100, height: 700 },
  phone: { width: 390, height: 844 },
};

/** Checks that the picture is complete and readable at every size, without a scrollbar. */
export async function fitsEverySize(page: Page, name: string): Promise<void> {
  for (const [size, viewport] of Object.entries(SIZES)) {
    await page.setViewportSize(viewport);
    await settled(page);
    const wrong = [
      ...((await scrolls(page)) ? ['The page scrolls.'] : []),
      ...(await smallTexts(page)),
      ...(await overlappingTexts(page)),
    ];
    expect(wrong, `${name}, ${size}`).toEqual([]);
    await shootThemes(page, `${name} ${size}`);
  }
}

/** Lists the text rendered smaller than 12 px, with its size. */
export function smallTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const text = node.textContent?.trim() ?? '';
      if (element === null || text === '' || element.closest('.unseen, script, style') !== null)
        continue;
      if (element.getClientRects().length === 0) continue;
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const scale = matrix === null ? 1 : Math.hypot(matrix.a, matrix.b);
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
      if (size < 11.99) found.push(`${text.slice(0, 40)}: ${size.toFixed(1)} px`);
    }
    return found;
  });
}

/** Lists overlapping text in the picture. */
export function overlappingTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const seen = [...document.querySelectorAll('.cluster-layer text')]
      .filter((text) => text.textContent?.trim() !== '' && text.getClientRects().length > 0)
      .filter((text) => getComputedStyle(text).visibility === 'visible')
      .map((text) => ({ text, box: text.getBoundingClientRect() }));
    seen.forEach((a, i) => {
      for (const b of seen.slice(i + 1)) {
        const wide = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const high = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        if (wide > 2 && high > 4)
          found.push(`overlap: ${a.text.textContent} / ${b.text.textContent}`);
      }
    });
    return found;
  });
}

/**
 * Lists the text in the cluster picture that is cut short with an ellipsis, by CSS or by a card that lacks the room.
 */
export const truncatedTexts = (page: Page): Promise<string[]> =>
  page
    .locator('.cluster-picture *')
    .evaluateAll((all) =>
      all
        .filter((it) =>
          it.matches('.replica-note > :not([data-kind=lock]), .role-word, .column-state')
            ? it.textContent.endsWith('…')
            : it.matches('.actor-main')
              ? it.scrollHeight > it.clientHeight + 1
              : it.scrollWidth > it.clientWidth && getComputedStyle(it).textOverflow === 'ellipsis',
        )
        .map((it) => `“${it.textContent}” is truncated`),
    );

/** Whether the page as a whole scrolls in either direction. */
export const scrolls = (page: Page): Promise<boolean> =>
  page.evaluate(() => {
    const { scrollWidth, scrollHeight, clientWidth, clientHeight } = document.documentElement;
    return scrollWidth > clientWidth || scrollHeight > clientHeight;
  });

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/**
 * Lists axe's serious and critical findings in both themes, with their elements. A whole screen takes about a second of
 * CPU time, so one test scans each screen, and the others scan only the `part` that they opened.
 */
export async function axeFindings(page: Page, part = page.locator('html')): Promise<string[]> {
  await part.first().waitFor();
  await settled(page);
  // Wait for the cards to stop moving. They overlap and fade as they move, which can happen even on a settled page.
  await page.locator('.cluster-picture[data-gliding]').waitFor({ state: 'detached' });
  return axeFindingsNow(part);
}

/** Scans without waiting, for tests that keep the page from settling. */
export async function axeFindingsNow(part: Locator): Promise<string[]> {
  const page = part.page();
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(`${readFileSync(AXE, 'utf8')};undefined`);
  return scan(part);
}

const scan = (part: Locator): Promise<string[]> =>
  part.evaluateAll(async (elements) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    // A card, tile or message draws data, which its name puts into words. That text is not a label to be repeated.
    const isDrawnData = (rule: string, { element }: Axe.NodeResult): boolean =>
      rule === 'label-content-name-mismatch' &&
      Boolean(element?.closest('.cluster-picture, [data-mark]'));
    const findings = async (options: Axe.RunOptions) => {
      // Finish transitions first, so that contrast is measured on the final colors.
      for (const animation of document.getAnimations()) animation.finish();
      const { violations } = await axe.run(elements, {
        resultTypes: ['violations'],
        elementRef: true,
        ...options,
      });
      return violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .flatMap(({ id, nodes }) =>
          nodes
            .filter((node) => !isDrawnData(id, node))
            .map((node) => `${id}: ${node.html.slice(0, 160)}`),
        );
    };
    const { dataset } = document.documentElement;
    const changeTheme = () => (dataset['theme'] = dataset['theme'] === 'dark' ? 'light' : 'dark');
    // Disable two rules that scan every element but never report anything serious.
    const first = await findings({
      rules: { region: { enabled: false }, 'aria-allowed-role': { enabled: false } },
    });
    // In the other theme, run only the color rules, because nothing else differs.
    changeTheme();
    const second = await findings({ runOnly: ['color-contrast', 'link-in-text-block'] });
    changeTheme();
    for (const animation of document.getAnimations()) animation.finish();
    return [...first, ...second.map((finding) => `in the other theme, ${finding}`)];
  });

/** Checks the page for accessibility, and takes screenshots at three sizes. */
export async function checkAndShoot(page: Page, name: string): Promise<void> {
  expect(await axeFindings(page)).toEqual([]);
  if (!takesShots) return;
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await shootThemes(page, `${name}-${width}`);
  }
}
