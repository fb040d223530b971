// The screenshots of the tools that explain a run or measure many.

import type { Demo } from '../../package/demo.ts';
import { EXACT, type ScreenshotScript, SETTLE } from './setups.ts';

const REFUSED_VOTE = [
  SETTLE,
  'isolate s3',
  'put ann 1',
  'wait 500ms',
  'kill leader',
  'heal',
  'set-timer s1 1900ms',
  'wait 1200ms',
  'campaign s3',
  'wait 55ms',
];

const SLOW_WRITE = [SETTLE, 'put ann 100', 'wait 1s', 'kill leader', 'put ann 5', 'wait 4s'];
const LOST_WRITE = [
  'put ann 100',
  'wait 4s',
  'isolate s1',
  'wait 4s',
  'put ann 60',
  'wait 1s',
  'destroy s2',
  'destroy s3',
  'heal',
  'wait 4s',
];
const HUNG_DISK = [SETTLE, 'put ann 100', 'wait 1s', 'disk leader stuck', 'put ann 1', 'wait 1s'];

/** A small window keeps the text legible when the manual scales a whole screen down to its column. */
const SMALL_WINDOW = { width: 1024, height: 640 };
/** How long to wait for a result that takes hundreds of runs. */
const MANY_RUNS = { timeout: 600_000 };

async function onSmallBench(demo: Demo, seed: number, lines: readonly string[]): Promise<void> {
  await demo.page.setViewportSize(SMALL_WINDOW);
  await demo.open(`?bench&seed=${seed}&present=0`, EXACT);
  for (const line of lines) await demo.run(line);
}

const press = (demo: Demo, name: string): Promise<void> =>
  demo.loom.getByRole('button', { name }).first().click();

async function chooseInPalette(demo: Demo, name: string): Promise<void> {
  await press(demo, 'Search or type a command');
  await demo.loom.getByRole('dialog').getByRole('combobox').fill(name);
  await demo.loom.getByRole('option', { name }).first().click();
}

export const EXPLAINING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {
  rule: async (demo) => {
    await demo.open('?bench&seed=2&api=raw&present=0', EXACT);
    for (const line of REFUSED_VOTE) await demo.run(line);
    await demo.loom.locator('main [data-message^="s1#"]').last().click();
    await demo.loom.getByRole('button', { name: 'Why?' }).click();
    await demo.loom.getByRole('button', { name: 'Show the rule' }).click();
    await demo.loom.locator('.rule-expression').waitFor();
    return demo.loom.locator('.rule-cover');
  },
  why: async (demo) => {
    await onSmallBench(demo, 1, SLOW_WRITE);
    await press(demo, 'Why so slow?');
    await demo.loom.getByRole('button', { name: 'Open the trace' }).waitFor();
    return demo.loom.locator('.bench');
  },
  'what-if': async (demo) => {
    await onSmallBench(demo, 1, SLOW_WRITE);
    await press(demo, 'Why so slow?');
    await press(demo, 'What if you had not?');
    await demo.loom.locator('.what-if-pictures').waitFor();
    return demo.loom.locator('.what-if');
  },
  experiment: async (demo) => {
    await demo.open('?bench&present=0', EXACT);
    await chooseInPalette(demo, 'Does every replica help?');
    await press(demo, 'Skip the guess');
    await demo.loom.locator('[data-stage=result]').waitFor(MANY_RUNS);
    return demo.loom.locator('.plot-area');
  },
  odds: async (demo) => {
    await demo.open('?bench&seed=7&present=0', EXACT);
    // An exact demo begins after the first election, and the page's example kills the leader at exactly 4 s.
    const untilKill = Math.round((4000 - Number(await demo.value('now'))) * 1000);
    for (const line of [`wait ${untilKill}us`, 'kill leader', 'wait 5s']) await demo.run(line);
    await chooseInPalette(demo, 'When was it decided?');
    await demo.loom.locator('[data-stage=done]').waitFor(MANY_RUNS);
    return demo.loom.locator('.plot-area');
  },
  harm: async (demo) => {
    await demo.open('?bench&present=0', EXACT);
    await demo.loom.locator('.invariants-chip').click();
    await press(demo, 'Find the harm');
    await press(demo, 'Find a reproduction');
    await demo.loom.locator('.harm-steps').waitFor(MANY_RUNS);
    return demo.loom.locator('.harm');
  },
  recovery: async (demo) => {
    await onSmallBench(demo, 1, LOST_WRITE);
    // In a small window, the dialog leaves out the stores and their past.
    await demo.page.setViewportSize({ width: 1280, height: 940 });
    await chooseInPalette(demo, 'Recover the Regions');
    await demo.loom.getByRole('button', { name: 'Recover and lose one write' }).waitFor();
    return demo.loom.getByRole('dialog');
  },
  'hung-disk': async (demo) => {
    await onSmallBench(demo, 1, HUNG_DISK);
    return demo.loom.locator('.stage');
  },
};
