// Defines the profiles of storms (randomized fault tests): which part of the engine each targets, and how often it
// injects each kind of fault.

import type { SettingChanges } from '../../tikv/config.ts';
import type { BankClientOptions } from './bank-client.ts';
import { QUIET_PD } from '../run/quiet-pd.ts';

export type StormFaultKind =
  | 'power'
  | 'pause'
  | 'cut'
  | 'link'
  | 'heal'
  | 'disk'
  | 'behind'
  | 'straggle'
  | 'message'
  | 'campaign'
  | 'destroy'
  | 'clock'
  | 'drift'
  | 'admin'
  | 'timer';

interface ProfileConfig {
  /** The percentage of actions that are faults. */
  readonly faults: number;
  /** How often each kind of fault is drawn. */
  readonly kinds: Readonly<Partial<Record<StormFaultKind, number>>>;
  readonly settings?: SettingChanges;
  /** The keys that the clients contend for, one per letter. */
  readonly keys?: string;
  /** The bank workload's options, if the keys are accounts. */
  readonly habits?: BankClientOptions;
}

/** Compacts logs so aggressively that a follower only a few entries behind needs a snapshot. */
export const SHORT_LOGS = {
  'raftstore.raft-log-gc-tick-interval': 100,
  'raftstore.raft-log-gc-threshold': 1,
  'raftstore.raft-log-gc-count-limit': 5,
} as const;

/** Leaves spare stores for membership changes, and serves reads from leases. */
const SPARE_STORES = { 'replication.max-replicas': 3, 'client.lease-reads': true } as const;

/** Makes Regions so small that a few keys trigger a split. */
const TINY_REGIONS = {
  ...SPARE_STORES,
  'coprocessor.region-split-keys': 4,
  'coprocessor.region-max-keys': 6,
} as const;

/** Settings for the bank-transfer workload. Its Regions are mostly idle, so hibernation and fewer heartbeats save work. */
const BANK = {
  'replication.max-replicas': 3,
  'coprocessor.region-split-keys': 8,
  'coprocessor.region-max-keys': 12,
  'raftstore.hibernate-regions': true,
  'raftstore.raft-heartbeat-ticks': 4,
} as const;

const LETTERS = 'abcdefghijklmnopqrst';

/** Weights for the faults that exercise membership, leadership, logs and leases. Clock drift stays within what leases allow. */
const RAFT = { campaign: 1, drift: 1, admin: 14, timer: 1 };

const PROFILE_CONFIGS = {
  mixed: {
    faults: 30,
    kinds: {
      power: 8,
      pause: 4,
      cut: 4,
      link: 4,
      heal: 5,
      disk: 2,
      message: 4,
      campaign: 1,
      clock: 1,
    },
  },
  power: { faults: 25, kinds: { power: 10, pause: 3, destroy: 1 } },
  network: { faults: 30, kinds: { cut: 6, link: 6, heal: 6, campaign: 1 } },
  disks: { faults: 30, kinds: { power: 4, heal: 1, disk: 6 } },
  messages: { faults: 60, kinds: { power: 1, link: 2, heal: 1, message: 10 } },
  raft: {
    faults: 35,
    kinds: { power: 6, pause: 2, cut: 3, link: 2, heal: 5, disk: 2, message: 2, ...RAFT },
    settings: { ...QUIET_PD, ...SPARE_STORES },
  },
  // Disks are so slow that the membership changes again and the log is compacted before a store applies a change.
  members: {
    faults: 50,
    kinds: { power: 1, cut: 1, heal: 2, behind: 16, campaign: 1, drift: 1, admin: 24 },
    settings: { ...QUIET_PD, ...SHORT_LOGS, 'replication.max-replicas': 5 },
  },
  // A store that has missed several membership changes requests votes from the voters in its outdated configuration.
  stragglers: {
    faults: 70,
    kinds: { straggle: 1 },
    settings: { ...QUIET_PD, 'replication.max-replicas': 5, 'raftstore.check-quorum': false },
  },
  // Pre-vote is off, and messages arrive twice or a whole term late.
  elections: {
    faults: 45,
    kinds: { power: 4, cut: 6, link: 12, heal: 4, message: 3, campaign: 3, timer: 2 },
    settings: { ...QUIET_PD, 'raftstore.prevote': false, 'raftstore.check-quorum': false },
  },
  // Like `raft`, but Regions also split and PD moves their replicas.
  regions: {
    faults: 30,
    kinds: {
      power: 6,
      pause: 2,
      cut: 3,
      link: 2,
      heal: 6,
      disk: 2,
      behind: 6,
      message: 2,
      ...RAFT,
    },
    settings: { ...TINY_REGIONS, ...SHORT_LOGS },
    keys: LETTERS,
  },
  // Cuts off leaders and restarts voters before a lease expires. It never forces an election, because leases rely on
  // followers waiting out the election timeout.
  leases: {
    faults: 30,
    kinds: { power: 2, cut: 3, heal: 1, timer: 3 },
    settings: { ...QUIET_PD, ...SPARE_STORES },
    keys: 'ab',
  },
  // Leaders are cut off from other stores but not from PD, Regions split meanwhile, and reports reach PD late.
  routes: {
    faults: 35,
    kinds: { power: 1, cut: 4, link: 5, heal: 5, admin: 12 },
    settings: TINY_REGIONS,
    keys: LETTERS,
  },
  calm: { faults: 0, kinds: {} },
  // Disks falsely report writes as durable. That violates invariants, and the checks must notice.
  liars: { faults: 40, kinds: { power: 10, disk: 5 } },
  // Injects faults while PD splits, moves and balances Regions. The workload and checks are in `kinds.ts`.
  splits: {
    faults: 15,
    kinds: {
      power: 6,
      pause: 2,
      cut: 3,
      link: 2,
      heal: 6,
      disk: 3,
      message: 3,
      campaign: 1,
      drift: 1,
      timer: 1,
    },
  },
  // `tuning-storm.ts` adds Requests, and changes to Tune's controls.
  tuning: {
    faults: 12,
    kinds: { power: 6, pause: 3, cut: 5, link: 2, heal: 8, disk: 1, message: 2, drift: 1 },
    settings: SPARE_STORES,
  },
  // `bank-storm.ts` adds further faults in the middle of transactions.
  bank: {
    faults: 4,
    kinds: { cut: 2, heal: 10, disk: 1, message: 4, campaign: 1, drift: 1, admin: 10 },
    settings: BANK,
    keys: 'abcdef',
    habits: { gcPercent: 2, sumPercent: 10, pastSumPercent: 12, idlePercent: 5, hotSpotPercent: 0 },
  },
  // Prewrites and commits arrive after their transactions have ended.
  late: {
    faults: 2,
    kinds: { heal: 1, campaign: 1, admin: 4 },
    settings: BANK,
    keys: 'abcdefgh',
    habits: { gcPercent: 0, sumPercent: 5, pastSumPercent: 0, idlePercent: 0, hotSpotPercent: 80 },
  },
  // Clients leave locks on rarely used keys and read old versions, while garbage is collected.
  garbage: {
    faults: 2,
    kinds: { cut: 1, heal: 10, message: 2, admin: 4 },
    settings: BANK,
    keys: LETTERS,
    habits: {
      gcPercent: 10,
      sumPercent: 1,
      pastSumPercent: 20,
      idlePercent: 60,
      hotSpotPercent: 0,
    },
  },
  // Commits pause at each step while Regions split and leaders change. Some transactions use read committed.
  held: {
    faults: 3,
    kinds: { cut: 2, heal: 10, disk: 1, message: 4, campaign: 2, drift: 1, admin: 10 },
    settings: BANK,
    keys: 'abcdefgh',
    habits: {
      gcPercent: 2,
      sumPercent: 20,
      pastSumPercent: 3,
      idlePercent: 3,
      hotSpotPercent: 0,
      replicas: 3,
      isStepwise: true,
    },
  },
} satisfies Record<string, ProfileConfig>;

export type StormProfile = keyof typeof PROFILE_CONFIGS;

export const profileConfigOf = (profile: StormProfile): ProfileConfig => PROFILE_CONFIGS[profile];

export const BANK_PROFILES = ['bank', 'late', 'garbage', 'held'] as const;

export const isBank = (profile: StormProfile): boolean =>
  BANK_PROFILES.some((bank) => bank === profile);

/** The profiles that use the default workload and must cause no violation on a correct engine. */
export const PROFILES = (Object.keys(PROFILE_CONFIGS) as StormProfile[]).filter(
  (profile) => !['liars', 'splits', 'tuning', ...BANK_PROFILES].includes(profile),
);

/** The cluster sizes that consecutive seeds cycle through. */
export const STORES_IN_TURN = [3, 5, 3, 7];
