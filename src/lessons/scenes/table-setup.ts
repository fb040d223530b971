// The shared setup of the lessons that use the table of transaction steps: the initial accounts, and two conditions.

import type { SceneSource } from '../../scenes/scene-format.ts';
import { BANK } from './accounts.ts';

/** Every request has its answer, and no lock is left. Unlike `settled()`, this is false while a client is blocked. */
export const ALL_FINISHED = 'ops().every(o => o.ended) && locks().length == 0';

/** The timestamp of the key's newest version, as the pictures number it. */
export const newestStamp = (key: string): string => `position(versions('${key}').at(0).commitTs)`;

/** The table hides any transaction named `setup`. */
export const hundredEach = (...keys: readonly string[]): string[] => [
  'begin as setup',
  ...keys.map((key) => `put ${key} 100`),
  'commit',
  `wait until {${ALL_FINISHED} && quiet()}`,
];

/** ann and bob have 100 each. S1 leads her Region, and S2 leads his. */
export const ACCOUNTS_IN_TABLE = {
  ...BANK,
  picture: 'steps',
  setup: [
    ...hundredEach('ann', 'bob'),
    'split bob --txn',
    'wait until {regions().length == 2 && regions().every(r => r.leader != null) && quiet()}',
    'transfer-leader r1 s2',
    "wait until {leader('r1') == 's2' && quiet()}",
  ],
} as const satisfies Partial<SceneSource>;
