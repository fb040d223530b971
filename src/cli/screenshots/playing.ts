// The screenshots of the screens on which a learner acts on a cluster or a schedule.

import type { Locator } from 'playwright';
import type { Demo } from '../../package/demo.ts';
import { drawMarkers } from './markers.ts';
import { EXACT, type ScreenshotScript, SETTLE } from './setups.ts';

/** Opens Loom in a small window, so that the headline and the picture are both legible in the manual's column. */
async function openSmall(demo: Demo, query: string, height: number, width = 1140): Promise<void> {
  await demo.page.setViewportSize({ width, height });
  await demo.open(`${query}&present=0`, EXACT);
}

async function runAll(demo: Demo, lines: readonly string[]): Promise<void> {
  for (const line of lines) await demo.run(line);
}

const button = (demo: Demo, name: string | RegExp): Locator =>
  demo.loom.getByRole('button', { name }).first();

const wholeWindow = (demo: Demo): Locator => demo.page.locator('iframe');

/** Shows controls that a demo hides from its viewers, but that the manual tells its readers to use. */
async function reveal(demo: Demo, selector: string): Promise<void> {
  await demo.loom.addStyleTag({ content: `.bench ${selector} { display: flex !important }` });
}

const FIRST_WRITE = [SETTLE, 'try write', 'wait 1s'];

export const PLAYING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {
  'first-screen': async (demo) => {
    await openSmall(demo, '?seed=1', 560, 1040);
    await button(demo, 'Kill the leader').click();
    await demo.wait('4s');
    return wholeWindow(demo);
  },
  lesson: async (demo) => {
    await openSmall(demo, '?scene=lose-the-leader&step=2', 620, 1040);
    await demo.click(button(demo, 'Kill S1'));
    await button(demo, 'Show me the answer').waitFor();
    return wholeWindow(demo);
  },
  course: async (demo) => {
    await openSmall(demo, '?bench', 720, 1240);
    await button(demo, 'Course').click();
    await button(demo, 'For operators').waitFor();
    return demo.loom.getByRole('main');
  },
  workbench: async (demo) => {
    await openSmall(demo, '?bench&seed=7', 740, 1240);
    await runAll(demo, [...FIRST_WRITE, 'try kill', SETTLE, 'try write']);
    await demo.see("region('r1').lastIndex > region('r1').commit");
    await demo.wait('25ms');
    const { loom } = demo;
    await reveal(demo, '.story-links');
    await drawMarkers([
      { part: loom.locator('main').first(), at: [0.22, 0.35] },
      { part: loom.locator('.headline-words'), at: [1, 0.2] },
      { part: button(demo, /^Bring S/), at: [1, 0.5] },
      { part: loom.getByRole('list', { name: 'Story' }), at: [0.93, 0.5] },
      { part: loom.getByRole('region', { name: 'Try' }), at: [0, 0.5] },
      { part: loom.locator('.speed-button'), at: [0.5, 0] },
      { part: loom.locator('.deck-timeline'), at: [0.9, 0.4] },
      { part: button(demo, 'Messages'), at: [1, 0.5] },
      { part: button(demo, 'Course'), at: [1, 0.5] },
      { part: loom.locator('.invariants-chip'), at: [0.5, 1.25] },
      { part: button(demo, 'Search or type a command'), at: [0.5, 1.25] },
      { part: loom.getByRole('group', { name: 'Requests', exact: true }), at: [0, 0.5] },
    ]);
    return wholeWindow(demo);
  },
  tabs: async (demo) => {
    await openSmall(demo, '?bench&seed=7', 620);
    await runAll(demo, FIRST_WRITE);
    await button(demo, 'Messages').click();
    // The menu's first option shows everything, and the second shows the newest operation.
    await demo.loom.getByLabel('What the diagram is about').selectOption({ index: 1 });
    return wholeWindow(demo);
  },
  figure: async (demo) => {
    await openSmall(demo, '?bench=logs&seed=7', 640);
    await runAll(demo, [...FIRST_WRITE, 'try cut', SETTLE]);
    return wholeWindow(demo);
  },
  histories: async (demo) => {
    await openSmall(demo, '?bench&seed=7', 680);
    await runAll(demo, [...FIRST_WRITE, 'try kill', SETTLE]);
    await button(demo, /c1 wrote ann/).click();
    await reveal(demo, '.notice-bar');
    await button(demo, 'Back to now').waitFor();
    return wholeWindow(demo);
  },
  traffic: async (demo) => {
    await openSmall(demo, '?traffic', 680);
    await runAll(demo, ['wait 7s', 'load traffic 100/s', 'wait 8s']);
    await button(demo, 'Split the data').waitFor();
    return wholeWindow(demo);
  },
  puzzle: async (demo) => {
    await openSmall(demo, '?puzzle=last-seat', 470, 1040);
    for (const step of [
      'T1: Read',
      'T2: Read',
      'T1: Write',
      'T1: Commit',
      'T2: Write',
      'T2: Commit',
    ])
      await button(demo, step).click();
    await button(demo, 'Now fix it').waitFor();
    return demo.loom.getByRole('main');
  },
  crashes: async (demo) => {
    await demo.open('?schedule=read-skew&crashes&present=0', EXACT);
    await demo.click(demo.loom.locator('.crash-square').nth(3));
    return demo.loom.locator('.schedule-main');
  },
};
