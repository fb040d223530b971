// The storm profiles: which chapter each aims its faults at, and how often it draws them.

import type { SettingChanges } from '../../tikv/config.ts';
import type { Habits } from './bank-counter.ts';
import { QUIET_PD } from '../run/quiet-pd.ts';

export type FaultKind =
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

interface Aim {
  /** The percentage of actions that are faults. */
  readonly faults: number;
  /** How often each kind of fault is drawn. */
  readonly kinds: Readonly<Partial<Record<FaultKind, number>>>;
  readonly settings?: SettingChanges;
  /** Keys that the clients quarrel about. */
  readonly keys?: string;
  /** What clients do, if the keys are accounts. */
  readonly habits?: Habits;
}

/** A follower that lags a few entries gets a snapshot. */
export const SHORT_LOGS = {
  'raftstore.raft-log-gc-tick-interval': 100,
  'raftstore.raft-log-gc-threshold': 1,
  'raftstore.raft-log-gc-count-limit': 5,
} as const;

/** Members come and go on more stores than the Region begins with, and reads are answered from leases. */
const MEMBERS_MOVE = { 'replication.max-replicas': 3, 'client.lease-reads': true } as const;

/** A few keys fill a Region. */
const REGIONS_SPLIT = {
  ...MEMBERS_MOVE,
  'coprocessor.region-split-keys': 4,
  'coprocessor.region-max-keys': 6,
} as const;

/** Most of the time their Regions are idle, and tell little. */
const BANK = {
  'replication.max-replicas': 3,
  'coprocessor.region-split-keys': 8,
  'coprocessor.region-max-keys': 12,
  'raftstore.hibernate-regions': true,
  'raftstore.raft-heartbeat-ticks': 4,
} as const;

const LETTERS = 'abcdefghijklmnopqrst';

/** What Raft has to bear: members, leadership, logs and leases under faults. Clocks drift within what leases allow for. */
const RAFT = { campaign: 1, drift: 1, admin: 14, timer: 1 };

const AIMS = {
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
    settings: { ...QUIET_PD, ...MEMBERS_MOVE },
  },
  // Disks so slow that members have changed again, and the log is given up, before a store has taken in the last change.
  members: {
    faults: 50,
    kinds: { power: 1, cut: 1, heal: 2, behind: 16, campaign: 1, drift: 1, admin: 24 },
    settings: { ...QUIET_PD, ...SHORT_LOGS, 'replication.max-replicas': 5 },
  },
  // A store that is several membership changes behind runs for leader among those it still counts.
  stragglers: {
    faults: 70,
    kinds: { straggle: 1 },
    settings: { ...QUIET_PD, 'replication.max-replicas': 5, 'raftstore.check-quorum': false },
  },
  // No pre-vote, and messages arrive twice or a whole term late.
  elections: {
    faults: 45,
    kinds: { power: 4, cut: 6, link: 12, heal: 4, message: 3, campaign: 3, timer: 2 },
    settings: { ...QUIET_PD, 'raftstore.prevote': false, 'raftstore.check-quorum': false },
  },
  // What `raft` has, over Regions that split, and PD moves their replicas too.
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
    settings: { ...REGIONS_SPLIT, ...SHORT_LOGS },
    keys: LETTERS,
  },
  // Leaders that are cut off and voters that have just started, quicker than a lease ends. Nobody is made to time out by
  // hand: who does that takes back the promise that leases rest on.
  leases: {
    faults: 30,
    kinds: { power: 2, cut: 3, heal: 1, timer: 3 },
    settings: { ...QUIET_PD, ...MEMBERS_MOVE },
    keys: 'ab',
  },
  // Leaders that lose the other stores and not PD, Regions that split meanwhile, and words of stores that reach PD late.
  routes: {
    faults: 35,
    kinds: { power: 1, cut: 4, link: 5, heal: 5, admin: 12 },
    settings: REGIONS_SPLIT,
    keys: LETTERS,
  },
  calm: { faults: 0, kinds: {} },
  // Disks that call durable what is not. It breaks promises, and the judges must notice.
  liars: { faults: 40, kinds: { power: 10, disk: 5 } },
  // Faults while PD splits, moves and levels; who writes and what then holds is said in `kinds.ts`.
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
  // `bank-storm.ts` decides which nodes are struck in the middle of a transaction, and how.
  bank: {
    faults: 4,
    kinds: {
      cut: 2,
      heal: 10,
      disk: 1,
      message: 4,
      campaign: 1,
      drift: 1,
      admin: 10,
    },
    settings: BANK,
    keys: 'abcdef',
    habits: { collects: 2, adds: 10, looksBack: 12, thinks: 5, shops: 0 },
  },
  // Prewrites and commits that come too late: their transactions are over by then.
  late: {
    faults: 2,
    kinds: { heal: 1, campaign: 1, admin: 4 },
    settings: BANK,
    keys: 'abcdefgh',
    habits: { collects: 0, adds: 5, looksBack: 0, thinks: 0, shops: 80 },
  },
  // Clients leave locks on rarely used keys and read old versions, while garbage is collected.
  garbage: {
    faults: 2,
    kinds: { cut: 1, heal: 10, message: 2, admin: 4 },
    settings: BANK,
    keys: LETTERS,
    habits: { collects: 10, adds: 1, looksBack: 20, thinks: 60, shops: 0 },
  },
  // Commits stop at each step while Regions split and leaders change, and some transactions run at read committed.
  held: {
    faults: 3,
    kinds: { cut: 2, heal: 10, disk: 1, message: 4, campaign: 2, drift: 1, admin: 10 },
    settings: BANK,
    keys: 'abcdefgh',
    habits: { collects: 2, adds: 20, looksBack: 3, thinks: 3, shops: 0, replicas: 3, byHand: true },
  },
} satisfies Record<string, Aim>;

export type Profile = keyof typeof AIMS;

export const aimOf = (profile: Profile): Aim => AIMS[profile];

/** Where transactions move money. */
export const BANKS = ['bank', 'late', 'garbage', 'held'] as const;

export const isBank = (profile: Profile): boolean => BANKS.some((bank) => bank === profile);

/** Those that draw no objection over sound nodes, and need no writers of their own. */
export const PROFILES = (Object.keys(AIMS) as Profile[]).filter(
  (profile) => !['liars', 'splits', ...BANKS].includes(profile),
);

/** Clusters for one seed after the other: sizes that have a majority, and large ones. */
export const STORES_IN_TURN = [3, 5, 3, 7];
