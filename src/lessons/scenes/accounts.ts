// The shared setup of the transaction lessons: two accounts with 100 each, in two Regions.

import type { SceneSource, StepSource } from '../../scenes/scene-format.ts';

/** Disables PD's leader and replica balancing, so that no unrelated moves disturb the lesson. */
export const STILL_PD = {
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
} as const;

/** Links and disks have no jitter, and PD balances neither leaders nor replicas. */
export const STEADY = {
  'network.jitter': 0,
  'disk.fsync-jitter': 0,
  ...STILL_PD,
};

/** Settings that split each account into its own Region. */
export const KEYS_APART = {
  ...STEADY,
  'coprocessor.region-split-keys': 1,
  'coprocessor.region-max-keys': 1,
};

export const BANK: Pick<SceneSource, 'cluster' | 'steer' | 'picture'> = {
  picture: 'bank',
  cluster: {
    stores: 3,
    clients: 2,
    config: STEADY,
    accounts: ['ann', 'bob'],
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
};

export const TWO_REGIONS: StepSource = {
  id: 'accounts',
  do: ['begin as setup', 'put ann 100', 'put bob 100', 'commit'],
  until: "txn('setup').phase == 'done' && locks().length == 0 && quiet()",
  within: '15s',
  say: 'ann and bob have 100 each. The total is 200, and no transfer may change it.',
};

export const SPLIT: StepSource = {
  id: 'two-regions',
  do: ['split bob --txn'],
  until: 'regions().length == 2 && regions().every(r => r.leader != null) && quiet()',
  within: '10s',
  expect: ["key('ann').region != key('bob').region"],
  bind: { $left: 'regions().map(r => r.id).find(id => id != 1)' },
  say: 'ann and bob are in different Regions now. No single log entry can change both.',
};
