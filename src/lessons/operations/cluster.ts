// The small starting cluster and the conditions that the operator challenges share.

import type { StepSource } from '../../scenes/scene-format.ts';

/** Settings under which six keys split into three Regions. Hot Region scheduling is disabled. */
export const SMALL_REGIONS = {
  'replication.max-replicas': 3,
  'coprocessor.region-split-keys': 2,
  'coprocessor.region-max-keys': 3,
  'schedule.hot-region-schedule-limit': 0,
} as const;

const KEYS = ['key0000', 'key0170', 'key0330', 'key0500', 'key0670', 'key0830'];

/** The first step of most operator challenges, without its text. It creates three Regions that share a uniform load equally. */
export const THREE_REGIONS = {
  id: 'cluster',
  do: [`batch-put ${KEYS.map((key) => `${key} 1`).join(' ')}`],
  until: "regions().length == 3 && seen('pd/split-reported') && quiet()",
} satisfies Omit<StepSource, 'say'>;

/** Starts a continuous background load, after raising the split limits so that its keys cause no more splits. */
export const APPLICATION = [
  'config set coprocessor.region-max-keys 2000',
  'config set coprocessor.region-max-size 1048576',
  'load uniform 2/s',
];

/**
 * True once a repair is done: every Region has three voters, all on running stores. Conditions are evaluated after
 * every journal record, so this and the challenges' own conditions do a cheap check before calling `regions()`.
 */
export const THREE_VOTERS =
  "seen('pd/operator-ended') && regions().every(r => r.voters.length == 3 && r.voters.every(s => store(s).up))";

/** Fails the challenge if the student kills the client or PD, which the `kill` command would otherwise allow. */
export const ONLY_STORES = {
  text: 'You stopped something that is not a store.',
  when: "!node('c1').up || !node('pd1').up",
};
