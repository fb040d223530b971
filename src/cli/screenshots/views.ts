// The screenshots of the views and figures: one for each name that a lesson or a demo can ask for.

import type { ViewName } from '../../projections/pictures/views/names.ts';
import { EXACT, inLesson, onBench, type ScreenshotScript, SETTLE } from './setups.ts';

const RAW_KEYS = [SETTLE, 'put ann 100 --raw', SETTLE, 'put bob 70', SETTLE];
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
const WRITE_CONFLICT = [
  'try step read ann',
  'c2: try step write ann +30',
  'c2: try step commit',
  'try step read ann',
  'try step write ann -20',
  'try step commit',
];

export const VIEW_SCREENSHOTS: Readonly<Record<ViewName | 'bank', ScreenshotScript>> = {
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
  inside: onBench('region', [...ACCOUNTS, ...LOCKED], 'inside s3'),
  steps: async (demo) => {
    await demo.page.setViewportSize({ width: 1180, height: 600 });
    await onBench('transactions', [SETTLE, ...WRITE_CONFLICT])(demo);
    return demo.loom.locator('.bench');
  },
  schedule: async (demo) => {
    await demo.open('?schedule=read-skew&present=0', EXACT);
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
  compare: onBench('regions', [], 'compare move 30 ann bob'),
};
