// The shared setup of the lessons that use the table of transaction steps: the initial accounts, and two conditions.

import type { SceneSource } from '../../scenes/scene-format.ts';
import { BANK } from './accounts.ts';

/** Holds once every request has completed and no locks remain. Unlike `settled()`, it is false while a client is blocked. */
export const ALL_FINISHED = 'ops().every(o => o.ended) && locks().length == 0';

/** Returns an expression for the commit timestamp of the key's newest version, in the short form shown on screen. */
export const newestStamp = (key: string): string => `position(versions('${key}').at(0).commitTs)`;

/** Returns console lines that set each key to 100. The transaction is named `setup`, which hides it from the table. */
export const hundredEach = (...keys: readonly string[]): string[] => [
  'begin as setup',
  ...keys.map((key) => `put ${key} 100`),
  'commit',
  `wait until {${ALL_FINISHED} && quiet()}`,
];

/** Two accounts with 100 each. S1 leads the Region of `ann`, and S2 leads the Region of `bob`. */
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
