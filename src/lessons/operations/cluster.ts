// The small cluster that the operator's challenges begin with, and the conditions that they share.

import type { StepSource } from '../../scenes/scene-format.ts';

/** Six keys make three Regions under these settings. Hot Regions stay where they are. */
export const SMALL_REGIONS = {
  'replication.max-replicas': 3,
  'coprocessor.region-split-keys': 2,
  'coprocessor.region-max-keys': 3,
  'schedule.hot-region-schedule-limit': 0,
} as const;

const KEYS = ['key0000', 'key0170', 'key0330', 'key0500', 'key0670', 'key0830'];

/** The shared first step, without its text. Each Region gets a third of the keys of a uniform load. */
export const THREE_REGIONS = {
  id: 'cluster',
  do: [`batch-put ${KEYS.map((key) => `${key} 1`).join(' ')}`],
  until: "regions().length == 3 && seen('pd/split-reported') && quiet()",
} satisfies Omit<StepSource, 'say'>;

/** An application that never stops. Its keys must not split the Regions further. */
export const APPLICATION = [
  'config set coprocessor.region-max-keys 2000',
  'config set coprocessor.region-max-size 1048576',
  'load uniform 2/s',
];

/**
 * After a repair, every Region has three voters, all on running stores. The referee evaluates conditions after every
 * record, so here and in the challenges a cheap check comes before `regions()`.
 */
export const THREE_VOTERS =
  "seen('pd/operator-ended') && regions().every(r => r.voters.length == 3 && r.voters.every(s => store(s).up))";

/** `kill` also accepts the application or PD as a target, which no challenge intends. */
export const ONLY_STORES = {
  text: 'You stopped something that is not a store.',
  when: "!node('c1').up || !node('pd1').up",
};
