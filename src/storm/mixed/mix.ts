// Chooses the workloads, faults and settings of a mixed storm (a randomized fault test). Each storm draws its own subset
// from its seed, so nobody has to think of the combination (Groce et al., "Swarm Testing", 2012). Omissions matter too: a
// cluster that is always partitioned never gets far enough to show other bugs. To add a feature, add a row here, and
// implement it in actions.ts if it is an action, or in mixed-storm.ts if it is a workload or tactic. Mark it `late`,
// because tests depend on what seeds 1 to 100 draw.

import { below, between, newRng, pick } from '../../base/rng.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { SHORT_LOGS } from '../profiles/profiles.ts';

const FOCUSES = ['transactions', 'garbage', 'placement', 'raft'] as const;
export type StormFocus = (typeof FOCUSES)[number];

interface MixFeature {
  /** The focus areas in which a test is much more likely to include this feature. */
  readonly in?: readonly StormFocus[];
  /** The percentage of storms that include the feature, regardless of their focus. */
  readonly percent?: number;
  readonly settings?: SettingChanges;
  /** Marks a feature that was added after tests came to rely on particular seeds. Only higher seeds include it. */
  readonly late?: true;
  /** Another feature that this one requires. */
  readonly needs?: 'pd-group' | 'merges' | 'resolved-ts' | 'traffic';
}

/** Seeds up to this one get no `late` features, so the storms that tests rely on do not change. */
const LAST_PINNED_SEED = 100;

const [TXN, GC, PLACEMENT, RAFT] = FOCUSES;

const NEEDS_PD_GROUP = { percent: 60, late: true, needs: 'pd-group' } as const;
const NEEDS_TRAFFIC = { percent: 35, late: true, needs: 'traffic' } as const;
const NEEDS_RESOLVED_TS = { percent: 40, needs: 'resolved-ts' } as const;

/** The client workloads. */
const WORKLOADS = {
  raw: { in: [RAFT, PLACEMENT] },
  '2pc': { in: [TXN, GC] },
  async: { in: [TXN, GC] },
  '1pc': { in: [TXN] },
  pessimistic: { in: [TXN, GC] },
  'follower-reads': { in: [TXN, RAFT] },
  // Most runs with resolved-ts include stale reads. The rest are free to force elections and shift the stores' clocks,
  // which would break the leases that stale reads use.
  'stale-reads': { ...NEEDS_RESOLVED_TS, percent: 90 },
  'old-reads': { in: [GC] },
  'long-transactions': { in: [GC] },
  gc: { in: [GC] },
  'unlocked-keys': { percent: 4 },
  // Enabled only on request, because traffic makes a test several times slower.
  traffic: {
    percent: 0,
    settings: {
      'cpu.request-time': 30,
      'coprocessor.region-split-keys': 60,
      'coprocessor.region-max-keys': 90,
    },
  },
} as const satisfies Record<string, MixFeature>;

/** The faults and administrator actions. */
const ACTIONS = {
  'store-crashes': { in: [RAFT, PLACEMENT] },
  'pd-crashes': { in: [TXN, GC, PLACEMENT] },
  'client-crashes': { in: [TXN, GC] },
  pauses: { in: [RAFT, GC] },
  partitions: { in: [RAFT] },
  'cut-links': { in: [RAFT, PLACEMENT] },
  'cut-off-leaders': { in: [RAFT] },
  'cut-off-pd': { in: [PLACEMENT] },
  'cut-off-clients': { in: [TXN] },
  'lost-answers': { in: [TXN] },
  'bad-links': { in: [RAFT] },
  'stray-messages': { in: [RAFT] },
  'late-calls': { in: [TXN, GC] },
  'late-raft': { in: [RAFT] },
  'late-pd': { in: [PLACEMENT] },
  'late-rounds': NEEDS_RESOLVED_TS,
  'switched-rounds': { ...NEEDS_RESOLVED_TS, percent: 25 },
  'slow-disks': { in: [RAFT] },
  'full-disks': {},
  'slow-stores': { percent: 20, late: true },
  'clock-drift': {},
  'clock-jumps': { in: [GC] },
  campaigns: { in: [RAFT, PLACEMENT] },
  transfers: { in: [RAFT, PLACEMENT, TXN] },
  'stalled-transfers': { in: [RAFT] },
  splits: { in: [TXN, GC, PLACEMENT] },
  merges: { percent: 35, late: true },
  members: { in: [RAFT, PLACEMENT] },
  operators: { in: [PLACEMENT] },
  schedulers: { in: [PLACEMENT] },
  'placement-rules': { in: [PLACEMENT] },
  'replica-counts': {},
  // New stores join only rarely, because a spare store hides most bugs in replica repair.
  joins: {},
  'deleted-stores': { in: [PLACEMENT] },
  'lost-stores': { in: [PLACEMENT] },
  'pd-handovers': NEEDS_PD_GROUP,
  'pd-partitions': NEEDS_PD_GROUP,
  'pd-leader-faults': NEEDS_PD_GROUP,
  'pd-clocks': NEEDS_PD_GROUP,
} as const satisfies Record<string, MixFeature>;

/** Tactics that target faults at specific situations. */
const TACTICS = {
  'lost-majority': { percent: 15, late: true },
  'lasting-full-disk': { percent: 10, late: true },
  'replaced-stores': { percent: 12, late: true, needs: 'merges' },
  zones: NEEDS_RESOLVED_TS,
  'hounded-retries': { in: [TXN] },
  'merges-under-commits': { percent: 20, late: true, needs: 'merges' },
  'pd-comebacks': { ...NEEDS_PD_GROUP, percent: 20 },
  // Kept rare, because it often leaves Regions leaderless, so little else gets tested.
  'shrinking-regions': { percent: 12 },
} as const satisfies Record<string, MixFeature>;

const SETTINGS = {
  'short-backoff': { in: [TXN], settings: { 'client.max-backoff': 1000 } },
  'short-timeout': { in: [TXN], settings: { 'client.rpc-timeout': 700 } },
  hibernation: { percent: 60, settings: { 'raftstore.hibernate-regions': true } },
  'lease-reads': { in: [RAFT], settings: { 'client.lease-reads': true } },
  'short-logs': { in: [RAFT], settings: SHORT_LOGS },
  'small-regions': {
    settings: { 'coprocessor.region-split-keys': 8, 'coprocessor.region-max-keys': 12 },
  },
  'merge-checker': {
    late: true,
    settings: { 'schedule.max-merge-region-keys': 3, 'schedule.split-merge-interval': 2000 },
  },
  'five-replicas': { percent: 10, late: true, settings: { 'replication.max-replicas': 5 } },
  'left-derive': { settings: { 'raftstore.right-derive-when-split': false } },
  'batch-append': { late: true, settings: { 'raftstore.messages-per-tick': 4096 } },
  'no-prevote': { settings: { 'raftstore.prevote': false } },
  // Never chosen at random, because leases are unsafe without CheckQuorum.
  'no-check-quorum': { percent: 0, settings: { 'raftstore.check-quorum': false } },
  // Makes timestamps consecutive numbers, so that one transaction's start_ts can equal another's commit_ts.
  'coarse-timestamps': {
    in: [TXN],
    settings: { 'pd.tso-update-physical-interval': 2000, 'pd.lease': 4000 },
  },
  'short-down-time': { in: [PLACEMENT], settings: { 'pd.max-store-down-time': 6000 } },
  'pd-group': { percent: 35, late: true, settings: { 'pd.members': 3 } },
  'five-pds': { ...NEEDS_PD_GROUP, percent: 20, settings: { 'pd.members': 5 } },
  // Enabled only on request, because resolved-ts rounds would change the journal of every existing seed.
  'resolved-ts': { percent: 0, settings: { 'resolved-ts.enable': true } },
  'quick-rounds': {
    ...NEEDS_RESOLVED_TS,
    percent: 60,
    settings: { 'resolved-ts.advance-ts-interval': 250 },
  },
  'load-splits': { percent: 60, needs: 'traffic', settings: { 'split.qps-threshold': 1 } },
  // Merges so eagerly that a load-based split lasts only while the Region stays hot.
  'eager-merges': {
    ...NEEDS_TRAFFIC,
    settings: {
      'schedule.max-merge-region-keys': 40,
      'schedule.max-merge-region-size': 10_000,
      'schedule.split-merge-interval': 2000,
    },
  },
  // Shortens the timeout so that a few queued requests are enough to miss a deadline.
  'tight-deadlines': { ...NEEDS_TRAFFIC, settings: { 'client.rpc-timeout': 500 } },
  'no-balancing': {
    in: [TXN, GC, PLACEMENT],
    settings: { 'schedule.leader-schedule-limit': 0, 'schedule.region-schedule-limit': 0 },
  },
} as const satisfies Record<string, MixFeature>;

export type MixAction = keyof typeof ACTIONS;
export type MixFeatureName =
  | keyof typeof WORKLOADS
  | MixAction
  | keyof typeof TACTICS
  | keyof typeof SETTINGS;

const MIX_FEATURES = { ...WORKLOADS, ...ACTIONS, ...TACTICS, ...SETTINGS } as Record<
  MixFeatureName,
  MixFeature
>;
export const MIX_FEATURE_NAMES = Object.keys(MIX_FEATURES) as readonly MixFeatureName[];

/** The percent chance of including a feature, depending on whether it belongs to the test's focus area. */
const IN_FOCUS_PERCENT = 60;
const OFF_FOCUS_PERCENT = 14;

export interface StormMix {
  readonly focus: StormFocus;
  readonly stores: number;
  readonly clients: number;
  /** How long faults are injected, in virtual seconds. */
  readonly seconds: number;
  /** The mean time between fault injections, in microseconds. */
  readonly pace: number;
  readonly drawn: readonly MixFeatureName[];
}

/** `fixed` forces features on or off, regardless of the seed. */
export function drawMix(
  seed: number,
  fixed: Partial<Record<MixFeatureName, boolean>> = {},
): StormMix {
  const rng = newRng(seed, 'mix');
  const focus = pick(rng, [TXN, TXN, TXN, GC, PLACEMENT, PLACEMENT, PLACEMENT, RAFT, RAFT]);
  // Each feature has its own random stream, so that adding one does not change the features of existing seeds.
  const isDrawn = (name: MixFeatureName): boolean => {
    const { in: focuses = [], percent, late, needs } = MIX_FEATURES[name];
    if (fixed[name] !== undefined) return fixed[name];
    if (late === true && seed <= LAST_PINNED_SEED) return false;
    if (needs !== undefined && !isDrawn(needs)) return false;
    const share = percent ?? (focuses.includes(focus) ? IN_FOCUS_PERCENT : OFF_FOCUS_PERCENT);
    return below(newRng(seed, `mix ${name}`), 100) < share;
  };
  const drawn = MIX_FEATURE_NAMES.filter(isDrawn);
  const hasWork = (['raw', '2pc', 'async', '1pc', 'pessimistic'] as const).some(isDrawn);
  return {
    focus,
    stores: pick(rng, focus === PLACEMENT ? [4, 4, 4, 5, 6] : [3, 3, 3, 4, 5]),
    clients: between(rng, focus === PLACEMENT ? 2 : 3, 4),
    // GC tests run longer, because a version must be 20 s old before it can be collected.
    seconds: focus === GC ? 36 : 12,
    pace: pick(rng, [300_000, 600_000, 1_200_000]),
    drawn: hasWork ? drawn : [focus === TXN || focus === GC ? 'async' : 'raw', ...drawn],
  };
}

export const actionsOf = ({ drawn }: StormMix): MixAction[] =>
  drawn.filter((name): name is MixAction => name in ACTIONS);

export const settingsOf = ({ drawn }: StormMix): SettingChanges =>
  Object.assign(
    // Send fewer heartbeats, because they account for most of the journal and most of the run time.
    { 'replication.max-replicas': 3, 'raftstore.raft-heartbeat-ticks': 4 },
    ...drawn.map((name) => MIX_FEATURES[name].settings),
  ) as SettingChanges;

// Untranslated: only `loom storm` prints this.
export const mixText = ({ stores, clients, seconds, drawn }: StormMix): string =>
  `${stores} stores, ${clients} clients, ${seconds} s: ${drawn.join(' ')}`;

/**
 * A random mix with resolved-ts and at least one commit mode. It omits `unlocked-keys`, which leaves locks that no client
 * would resolve.
 */
export const staleReadMix = (seed: number): StormMix =>
  drawMix(seed, {
    'resolved-ts': true,
    'unlocked-keys': false,
    [pick(newRng(seed, 'commits'), ['2pc', 'async', '1pc'])]: true,
  });

/** A random mix with heavy traffic. It omits `small-regions`, since the growing data would create hundreds of Regions. */
export const trafficMix = (seed: number): StormMix =>
  drawMix(seed, {
    traffic: true,
    'small-regions': false,
    ...(seed % 5 === 0 && { 'resolved-ts': true, 'unlocked-keys': false }),
  });

/** Builds a mix of frequent resolved-ts rounds, every commit mode and the given features, with nothing random. */
export const safeTsMix =
  (...more: MixFeatureName[]) =>
  (): StormMix => ({
    focus: TXN,
    stores: 3,
    clients: 3,
    seconds: 12,
    pace: 600_000,
    drawn: ['2pc', 'async', '1pc', 'resolved-ts', 'quick-rounds', 'no-balancing', ...more],
  });

/** Tests only PD leadership. With odd seeds, PD's lease outlasts an election. */
export const pdGroupMix = (seed: number): StormMix => ({
  focus: TXN,
  stores: 3,
  clients: 4,
  seconds: 20,
  pace: 1_200_000,
  drawn: [
    '2pc',
    'pd-group',
    'pd-handovers',
    'pd-clocks',
    'pd-leader-faults',
    'no-balancing',
    ...(seed % 2 === 0 ? [] : (['coarse-timestamps', 'pd-partitions'] as const)),
  ],
});

/** Tests only merges. Odd seeds use raw keys and lease reads, and even seeds use transactions. */
export const mergeMix = (seed: number): StormMix => ({
  focus: RAFT,
  stores: 3,
  clients: 4,
  seconds: 12,
  pace: 600_000,
  drawn:
    seed % 2 === 0
      ? ['async', '1pc', 'merges', 'transfers', 'late-pd', 'cut-off-pd', 'no-balancing']
      : ['raw', 'lease-reads', 'merges', 'transfers', 'cut-links', 'no-balancing'],
});

/**
 * Delays commits across merges. Other faults are left out, because a new leader fetches a fresh timestamp, which would
 * hide a stale one.
 */
export const mergeUnderCommitsMix = (): StormMix => ({
  focus: TXN,
  stores: 3,
  clients: 4,
  seconds: 20,
  pace: 1_200_000,
  drawn: ['async', '1pc', 'merges', 'merges-under-commits', 'no-balancing'],
});

/** Tests deposed PD leaders that rejoin the group, with a lease that outlasts an election. */
export const pdRejoinMix = (): StormMix => ({
  focus: TXN,
  stores: 3,
  clients: 2,
  seconds: 30,
  pace: 1_200_000,
  drawn: ['2pc', 'pd-group', 'pd-comebacks', 'coarse-timestamps', 'no-balancing'],
});

/** Tests only a lost majority. With five replicas, two survive and can disagree. */
export const recoveryMix = (): StormMix => ({
  focus: RAFT,
  stores: 5,
  clients: 3,
  seconds: 16,
  pace: 600_000,
  drawn: ['raw', 'lost-majority', 'five-replicas', 'cut-links', 'partitions', 'members'],
});

/** One store is lost, and another store's disk stays almost full. */
export const fullDiskMix = (): StormMix => ({
  focus: PLACEMENT,
  stores: 3,
  clients: 2,
  seconds: 6,
  pace: 600_000,
  drawn: ['raw', 'lost-stores', 'lasting-full-disk', 'no-balancing'],
});

/** Splits and merges Regions while one store is down and all the others are replaced. */
export const replacementMix = (): StormMix => ({
  focus: PLACEMENT,
  stores: 3,
  clients: 2,
  seconds: 24,
  pace: 1_200_000,
  drawn: ['raw', 'merges', 'replaced-stores', 'short-down-time', 'no-balancing'],
});

/** Replicas are removed before their snapshots arrive, and their Regions are then merged away. */
export const emptyPeerMix = (): StormMix => ({
  focus: PLACEMENT,
  stores: 5,
  clients: 2,
  seconds: 14,
  pace: 300_000,
  drawn: ['raw', 'merges', 'members', 'cut-links', 'no-balancing'],
});

/** Placement rules change in a cluster that has few stores to spare. */
export const tightRulesMix = (seed: number): StormMix => ({
  focus: PLACEMENT,
  stores: 3 + (seed % 2),
  clients: 2,
  seconds: 6,
  pace: 600_000,
  drawn: ['raw', 'placement-rules', 'no-balancing'],
});
