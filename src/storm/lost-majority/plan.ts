// Draws the plan for a lost-majority storm (a randomized recovery test) from its seed.

import { between, chance, newRng, pick } from '../../base/rng.ts';
import type { TxnMode } from '../../tikv/client/request.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { SHORT_LOGS } from '../profiles/profiles.ts';

/** The operation in progress when the stores die. */
export type LossMoment = 'merge' | 'move' | 'split' | 'commit';

/** How a survivor falls behind. `deaf` can send but not receive. `ahead` is an isolated leader with unreplicated entries. */
export type SurvivorLag =
  | 'none'
  | 'isolated'
  | 'cut-from-leader'
  | 'deaf'
  | 'down'
  | 'slow-disk'
  | 'ahead';

/** The optional complications, each with the percentage of plans that include it. */
const FEATURES = {
  learner: 15,
  'pd-group': 10,
  hibernation: 40,
  gc: 15,
  'almost-full': 12,
  'short-logs': 20,
  'left-derive': 25,
  balancing: 10,
  'dying-clients': 25,
  'healed-first': 35,
  // The survivor misses several complete changes, so there are tombstones and Regions that it does not know about.
  'far-behind': 25,
  // The failed stores' last messages arrive after the recovery.
  'late-messages': 20,
  // The survivor is a leader that applied entries before they were on disk, and then lost power.
  'applied-ahead': 6,
  // The stores die as soon as a survivor has stored a membership change.
  'change-in-tail': 25,
  // PD restarts before the recovery, and so forgets which changes it had approved.
  'pd-restarts': 20,
  // A survivor that missed its removal receives nothing from the other stores until the recovery command, which is issued
  // as early as possible.
  'late-news': 20,
} as const;

export type LossFeature = keyof typeof FEATURES;

export interface LossPlan {
  readonly stores: number;
  readonly replicas: number;
  readonly moment: LossMoment;
  readonly lag: SurvivorLag;
  /** The transaction modes to use. Empty if the test uses only raw keys. */
  readonly modes: readonly TxnMode[];
  /** How many new stores join after the recovery, relative to the replicas that are missing. */
  readonly refill: 'enough' | 'too-few' | 'none';
  readonly features: readonly LossFeature[];
}

const MODES: readonly TxnMode[] = [
  {},
  { asyncCommit: true },
  { onePc: true },
  { onePc: true, asyncCommit: true },
  { pessimistic: true },
  { pessimistic: true, asyncCommit: true },
];

export function drawLoss(seed: number, givenStores?: number): LossPlan {
  const rng = newRng(seed, 'lost majority');
  const moments: LossMoment[] = ['merge', 'merge', 'move', 'move', 'split', 'commit', 'commit'];
  const moment = pick(rng, moments);
  const drawn = pick(rng, moment === 'move' ? [4, 4, 5, 5, 6, 7] : [3, 3, 3, 4, 4, 5, 5, 6, 7]);
  const stores = givenStores ?? drawn;
  const hasTxns = moment === 'commit' || chance(rng, 400_000);
  return {
    stores,
    replicas: stores >= 5 && chance(rng, 400_000) ? 5 : 3,
    moment,
    lag: pick<SurvivorLag>(rng, [
      'none',
      'isolated',
      'isolated',
      'cut-from-leader',
      'cut-from-leader',
      'deaf',
      'down',
      'slow-disk',
      'ahead',
    ]),
    modes: Array.from({ length: hasTxns ? between(rng, 1, 3) : 0 }, () => pick(rng, MODES)),
    refill: pick(rng, ['enough', 'enough', 'enough', 'too-few', 'none'] as const),
    // Give each feature its own random stream, so that adding a feature does not change the plans of existing seeds.
    features: (Object.keys(FEATURES) as LossFeature[]).filter((name) =>
      chance(newRng(seed, `lost majority ${name}`), FEATURES[name] * 10_000),
    ),
  };
}

export function settingsFor({ replicas, features }: LossPlan): SettingChanges {
  const has = (name: LossFeature) => features.includes(name);
  return {
    'replication.max-replicas': replicas,
    // Send fewer heartbeats, because they account for most of the journal and most of the run time.
    'raftstore.raft-heartbeat-ticks': 4,
    'schedule.replica-schedule-limit': 8,
    ...(has('pd-group') && { 'pd.members': 3 }),
    ...(has('hibernation') && { 'raftstore.hibernate-regions': true }),
    ...(has('short-logs') && SHORT_LOGS),
    ...(has('left-derive') && { 'raftstore.right-derive-when-split': false }),
    ...(!has('balancing') && {
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
      'schedule.hot-region-schedule-limit': 0,
    }),
  };
}

// Untranslated: only `loom storm` prints this.
export const lossText = ({ stores, replicas, moment, lag, refill, features }: LossPlan): string =>
  `${stores} stores, ${replicas} replicas, during a ${moment}, lag ${lag}, refill ${refill}: ${features.join(' ')}`;
