// The scripts that set up the page for each screenshot in the manual. The manual's alt text describes each screenshot.

import type { Locator } from 'playwright';
import type { Demo } from '../package/demo.ts';
import type { ViewName } from '../projections/pictures/views/names.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';

/** Puts the page in the right state for a screenshot, and returns the element to capture. */
export type ScreenshotScript = (demo: Demo) => Promise<Locator>;

const EXACT = { exact: true, edition: NEWEST_EDITION, captions: false };

const inLesson =
  (id: string, step: number): ScreenshotScript =>
  async (demo) => {
    await demo.open(`?scene=${id}&step=${step}&present=0`, EXACT);
    return demo.loom.locator('.learn-picture');
  };

/** Opens the workbench view and runs `lines`. Then enters `typed` in the command palette, the only way to open some views. */
const onBench =
  (view: string, lines: readonly string[], typed?: string): ScreenshotScript =>
  async (demo) => {
    await demo.open(`?bench=${view}&seed=7&present=0`, EXACT);
    for (const line of lines) await demo.run(line);
    if (typed !== undefined) {
      await demo.loom.getByRole('button', { name: 'Search or type a command' }).click();
      const prompt = demo.loom.getByRole('dialog').getByRole('combobox');
      await prompt.fill(typed);
      await prompt.press('Enter');
      await prompt.waitFor({ state: 'hidden' });
    }
    return demo.loom.locator('.stage');
  };

const SETTLE = 'wait 3s';
const RAW_KEYS = [SETTLE, 'put ann 100', SETTLE, 'put bob 70', SETTLE];
const ACCOUNTS = [
  SETTLE,
  'begin',
  'put ann 100',
  'put bob 70',
  'put joe 30',
  'put zoe 100',
  'commit',
  SETTLE,
];
const TWO_REGIONS = [...ACCOUNTS, 'try split', SETTLE];
const TRANSFER = 'move 30 ann zoe';
const LOCKED = [TRANSFER, 'wait until {locks().length == 2}'];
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

type ScreenshotName = ViewName | 'bank' | 'traffic' | 'rule' | 'schedule' | 'crashes';

export const SCREENSHOT_SCRIPTS: Readonly<Record<ScreenshotName, ScreenshotScript>> = {
  logs: inLesson('figure-8', 6),
  election: inLesson('elect', 5),
  majority: inLesson('four-stores', 6),
  timestamps: inLesson('lose-pd-leader', 5),
  race: inLesson('txn-same-key', 6),
  merge: inLesson('merge', 8),
  freshness: inLesson('read-nearby', 4),
  ring: onBench('region', [...RAW_KEYS, 'put zoe 100', 'wait 48ms']),
  weave: onBench('regions', [...TWO_REGIONS, ...LOCKED, 'wait 15ms']),
  bank: async (demo) => {
    const stage = await onBench('regions', [...TWO_REGIONS, ...LOCKED])(demo);
    await demo.view('bank', 'ann', 'zoe');
    await demo.see('locks().length == 1');
    return stage;
  },
  traffic: async (demo) => {
    await demo.open('?traffic&present=0', EXACT);
    for (const line of ['wait 7s', 'load traffic 100/s', 'wait 8s']) await demo.run(line);
    return demo.loom.locator('.stage');
  },
  inside: onBench('region', [...ACCOUNTS, ...LOCKED], 'inside s3'),
  steps: onBench('transactions', [
    SETTLE,
    'try step read ann',
    'c2: try step write bob +30',
    'c2: try step commit',
    'try step read bob',
    'try step write bob -30',
    'try step commit',
  ]),
  schedule: async (demo) => {
    await demo.open('?schedule=read-skew&present=0', EXACT);
    return demo.loom.locator('.schedule-main');
  },
  crashes: async (demo) => {
    await demo.open('?schedule=read-skew&crashes&present=0', EXACT);
    await demo.click(demo.loom.locator('.crash-square').nth(3));
    return demo.loom.locator('.schedule-main');
  },
  map: inLesson('one-map', 5),
  versions: inLesson('versions-seek', 8),
  'range-or-hash': inLesson('range-or-hash', 5),
  'client-map': inLesson('client-map', 6),
  spacetime: async (demo) => {
    const stage = await onBench('messages', [...RAW_KEYS, 'put zoe 100', 'wait 200ms'])(demo);
    // The menu's first option shows everything, and the second shows the newest operation.
    await demo.loom.getByLabel('What the diagram is about').selectOption({ index: 1 });
    return stage;
  },
  calls: inLesson('first-program', 6),
  trace: onBench('region', [...TWO_REGIONS, `${TRANSFER} as T`, SETTLE], 'trace txn T'),
  rule: async (demo) => {
    await demo.open('?bench&seed=2&present=0', EXACT);
    for (const line of REFUSED_VOTE) await demo.run(line);
    await demo.loom.locator('main [data-message^="s1#"]').last().click();
    await demo.loom.getByRole('button', { name: 'Why?' }).click();
    await demo.loom.getByRole('button', { name: 'Show the rule' }).click();
    await demo.loom.locator('.rule-expression').waitFor();
    return demo.loom.locator('.rule-cover');
  },
  compare: onBench('regions', [], 'compare move 30 ann bob'),
};
