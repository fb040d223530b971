// The layout sweep: looks for faults in the open screen at every size, with time stopped.

import type { JSHandle, Page } from 'playwright/test';
import type { Exercise } from '../../src/exercises/exercise.ts';
import { RULE_ANSWERS } from '../../src/testing/fixtures/rule-answers.ts';
import { isWholeMatrix } from '../../src/testing/harness/whole-matrix.ts';
import { layoutInspector, type Fault } from './layout-faults.ts';
import type { Moment } from './moments.ts';
import { hidePaint } from './live-page.ts';

export const SIZES = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 1024, height: 730 },
  { width: 900, height: 600 },
  { width: 390, height: 844 },
] as const;

/** A state of the screen: the buttons that lead there from the one before, and what shows once it is there. */
interface Panel {
  readonly name: string;
  readonly press: readonly string[];
  readonly shows: string;
}

export const PANELS: readonly Panel[] = [
  { name: 'no panel', press: [], shows: '.learn .stage' },
  { name: 'Timeline', press: ['Timeline'], shows: '.deck' },
  { name: 'Events', press: ['Timeline', 'Events'], shows: '.learn-events section' },
  { name: 'the workbench', press: ['Events', 'Workbench'], shows: '.bench .stage' },
];

export type Inspector = JSHandle<() => Fault[]>;

/** Presses the panel's buttons, and waits until the page has stopped changing. Any handle of the page will do. */
export function settle(inPage: JSHandle<unknown>, panel: Omit<Panel, 'name'>): Promise<void> {
  return inPage.evaluate(async (_, { press, shows }) => {
    let changed = false;
    // For a while after each change, the animation sets the same attributes again in every frame.
    const isNews = ({ target, attributeName, oldValue }: MutationRecord) =>
      attributeName === null || (target as Element).getAttribute(attributeName) !== oldValue;
    const observer = new MutationObserver((records) => (changed ||= records.some(isNews)));
    observer.observe(document.body, { subtree: true, childList: true, attributeOldValue: true });
    const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    for (const words of press) {
      // Not by its position: a covered button is a finding, and must not end the sweep.
      const buttons = document.querySelectorAll<HTMLElement>('.learn-parts button, .lesson-link');
      const button = [...buttons].find(({ textContent }) => textContent.trim() === words);
      if (button === undefined) throw new Error(`There is no button “${words}”.`);
      button.click();
      await Promise.resolve();
    }
    // A picture learns its new size in one frame, and is drawn again in the next.
    for (let frames = 0, quiet = 0; quiet < 2; frames++) {
      if (frames > 600) throw new Error(`The page does not come to rest with ${shows}.`);
      if (window.lab.status().playing) await window.lab.stop();
      changed = false;
      await frame();
      await document.fonts.ready;
      const isThere =
        document.querySelector(shows)?.checkVisibility() &&
        !document.querySelector('[data-loading], .cluster-picture[data-gliding]');
      quiet = changed || !isThere ? 0 : quiet + 1;
    }
    observer.disconnect();
  }, panel);
}

export async function faultsWith(
  inspector: Inspector,
  panel: Panel = PANELS[0]!,
): Promise<Fault[]> {
  await settle(inspector, panel);
  return inspector.evaluate((inspect) => inspect());
}

/** The moments of one picture share their panels, so only the last one tries them all. */
export const panelsFor = (moment: Moment, ofPicture: readonly Moment[]): readonly Panel[] =>
  isWholeMatrix || moment === ofPicture.at(-1) ? PANELS : PANELS.slice(0, 1);

/** Every fault of the open moment, each as one line that says where it is. `say` gives a button's words in the page's language. */
export async function sweep(
  page: Page,
  panels: readonly Panel[],
  say = (english: string): string => english,
): Promise<string[]> {
  const inspector = await page.evaluateHandle(layoutInspector);
  const found: string[] = [];
  for (const panel of panels)
    for (const [i, size] of SIZES.entries()) {
      await page.setViewportSize(size);
      const press = i === 0 ? panel.press.map(say) : [];
      for (const { kind, what } of await faultsWith(inspector, { ...panel, press }))
        found.push(`${size.width}×${size.height} with ${panel.name}: ${kind}: ${what}`);
    }
  return found;
}

/** The same for an exercise: its editor with the right rule, and the reproduction of an unsafe one. Neither shows a cluster. */
export async function sweepRule(page: Page, { name, answer }: Exercise): Promise<string[]> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/?host=one&storage=memory&${new URLSearchParams({ rule: name, answer })}`);
  await hidePaint(page);
  const inspector = await page.evaluateHandle(layoutInspector);
  const found: string[] = [];
  const look = async (screen: string): Promise<void> => {
    const shows = `.rules[data-screen=${screen}]`;
    await page.locator(shows).waitFor();
    for (const size of SIZES) {
      await page.setViewportSize(size);
      const faults = await faultsWith(inspector, { name: screen, press: [], shows });
      for (const { kind, what } of faults.filter(({ kind }) => kind !== 'missing cluster'))
        found.push(`${size.width}×${size.height} on the screen “${screen}”: ${kind}: ${what}`);
    }
  };
  await look('write');
  const unsafe = RULE_ANSWERS.find(({ exercise, kind }) => exercise === name && kind === 'unsafe');
  await page
    .locator('.rule-editor')
    .getByRole('textbox')
    .fill(unsafe?.text ?? '');
  await page.getByRole('button', { name: 'Test my rule' }).click();
  await look('refuted');
  return found;
}
