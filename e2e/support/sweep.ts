// The layout sweep: opens a lesson or a challenge with time stopped, and looks for faults at every size with every panel.

import type { JSHandle, Page } from 'playwright/test';
import type { Exercise } from '../../src/exercises/exercise.ts';
import { CHALLENGES, SCENES, SCRIPTED } from '../../src/lessons/catalogue.ts';
import { RULE_ANSWERS } from '../../src/testing/fixtures/rule-answers.ts';
import { layoutInspector, type Fault } from './layout-faults.ts';

export const SIZES = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 1024, height: 730 },
  { width: 900, height: 600 },
  { width: 390, height: 844 },
] as const;

/** One place in a scene. */
export interface Moment {
  readonly name: string;
  readonly query: string;
  readonly isChallenge: boolean;
}

/** For each figure, the lesson that shows the most of it. */
export const PICTURED = [
  'figure-8',
  'split-vote',
  'four-stores',
  'lose-pd-leader',
  'txn-lock-first',
  'merge-fails',
];

/**
 * Each lesson at its last step, those of the course also at their middle question, and the pictured ones at each step that
 * has handles. Each challenge once it is open.
 */
export const MOMENTS: readonly Moment[] = [...SCRIPTED, ...CHALLENGES].flatMap((scene) => {
  const { id, script, challenge } = scene;
  const questions = script.filter(({ ask }) => ask !== undefined).length;
  const isOfTrack = !SCENES.includes(scene) && !CHALLENGES.includes(scene);
  const places = [
    ...(questions > 0 && !isOfTrack ? [`question=${Math.ceil(questions / 2)}`] : []),
    ...script
      .slice(0, -1)
      .flatMap((step, i) => (step.try && PICTURED.includes(id) ? `step=${i + 1}` : [])),
    `step=${script.length}`,
  ];
  return places.map((place) => ({
    name: `${id} at ${place.replace('=', ' ')}`,
    query: `?host=one&storage=memory&scene=${id}&${place}`,
    isChallenge: challenge !== undefined && place.startsWith('step'),
  }));
});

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

export async function openMoment(page: Page, { query, isChallenge }: Moment): Promise<Inspector> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/${query}`);
  // Painting costs more than everything else, and nothing that is measured depends on it.
  await page.addStyleTag({ content: 'html { opacity: 0 }' });
  await page.locator(isChallenge ? '.challenge-tools' : '.lesson[data-phase=standing]').waitFor();
  await page.evaluate(() => window.lab.stop().then(() => document.fonts.ready.then(() => null)));
  return page.evaluateHandle(layoutInspector);
}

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
    // A picture learns its new size in one frame, and is drawn anew in the next.
    for (let frames = 0, quiet = 0; quiet < 2; frames++) {
      if (frames > 600) throw new Error(`The page does not come to rest with ${shows}.`);
      if (window.lab.status().playing) await window.lab.stop();
      changed = false;
      await frame();
      await document.fonts.ready;
      quiet = changed || !document.querySelector(shows)?.checkVisibility() ? 0 : quiet + 1;
    }
    observer.disconnect();
  }, panel);
}

export async function faultsWith(
  inspector: Inspector,
  panel: Panel = PANELS[0]!,
): Promise<Fault[]> {
  await settle(inspector, panel);
  return inspector.evaluate(async (inspect) => {
    if (inspect().length === 0) return [];
    // With reduced motion, the messages are drawn only four times a second.
    await new Promise((done) => setTimeout(done, 300));
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    return inspect();
  });
}

/** Every fault of the open moment, each as one line that says where it is. `say` gives a button's words in the page's language. */
export async function sweep(
  page: Page,
  inspector: Inspector,
  say = (english: string): string => english,
): Promise<string[]> {
  const found: string[] = [];
  for (const [i, size] of SIZES.entries()) {
    await page.setViewportSize(size);
    for (const panel of PANELS) {
      const press = i > 0 && panel === PANELS[0] ? ['Close the tools'] : panel.press;
      const faults = await faultsWith(inspector, { ...panel, press: press.map(say) });
      const where = `${size.width}×${size.height} with ${panel.name}`;
      found.push(...faults.map(({ kind, what }) => `${where}: ${kind}: ${what}`));
    }
  }
  return found;
}

/** The same for an exercise: its editor with the right rule, and the reproduction of an unsafe one. Neither shows a cluster. */
export async function sweepRule(page: Page, { name, answer }: Exercise): Promise<string[]> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/?host=one&storage=memory&${new URLSearchParams({ rule: name, answer })}`);
  await page.addStyleTag({ content: 'html { opacity: 0 }' });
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
