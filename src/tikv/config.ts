// A cluster's settings, under TiKV's and PD's names. Each has TiKV's default and Loom's (`teach`), which is scaled so
// that a person can follow along. Durations are in milliseconds and sizes in bytes. All are integers, because the
// journal's hash does not accept fractions. `projections/topics/cluster/setting-words.ts` describes each setting.

export interface NumberSetting {
  readonly teach: number;
  readonly tikv: number;
  readonly unit: 'ms' | 'bytes' | 'count';
  readonly min: number;
  readonly max: number;
}

export interface SwitchSetting {
  readonly teach: boolean;
  readonly tikv: boolean;
  readonly unit: 'switch';
}

export type Setting = NumberSetting | SwitchSetting;

/** [Loom's value, TiKV's value]. */
type Values = readonly [teach: number, tikv: number];
type Bounds = readonly [min: number, max: number];

const numberSetting =
  (unit: NumberSetting['unit'], defaultBounds: Bounds) =>
  ([teach, tikv]: Values, [min, max] = defaultBounds): NumberSetting => ({
    teach,
    tikv,
    unit,
    min,
    max,
  });
const ms = numberSetting('ms', [1, 3_600_000]);
const count = numberSetting('count', [1, 1_000_000]);
const bytes = numberSetting('bytes', [1, 2 ** 40]);
const flag = (teach: boolean, tikv: boolean): SwitchSetting => ({
  teach,
  tikv,
  unit: 'switch',
});

export const SETTINGS = {
  'raftstore.raft-base-tick-interval': ms([100, 1000], [1, 10_000]),
  'raftstore.raft-heartbeat-ticks': count([2, 2], [1, 100]),
  'raftstore.raft-election-timeout-ticks': count([10, 10], [2, 1000]),
  'raftstore.raft-max-election-timeout-ticks': count([0, 0], [0, 10_000]),
  'raftstore.raft-max-size-per-msg': bytes([256, 1048576]),
  'raftstore.raft-max-inflight-msgs': count([4, 256], [1, 16384]),
  'raftstore.raft-entry-max-size': bytes([65536, 8388608]),
  'raftstore.messages-per-tick': count([1, 4096]),
  'raftstore.prevote': flag(true, true),
  'raftstore.check-quorum': flag(true, true),
  'raftstore.pd-heartbeat-tick-interval': ms([2000, 60000], [100, 3_600_000]),
  'raftstore.pd-store-heartbeat-tick-interval': ms([1000, 10000], [100, 3_600_000]),
  'raftstore.raft-read-index-retry-interval-ticks': count([4, 4], [1, 1000]),
  'raftstore.follower-read-max-log-gap': count([16, 100]),
  'raftstore.raft-log-gc-tick-interval': ms([500, 3000], [10, 3_600_000]),
  'raftstore.raft-log-gc-threshold': count([8, 50]),
  'raftstore.raft-log-gc-count-limit': count([24, 196608]),
  'raftstore.raft-log-gc-size-limit': bytes([65536, 201326592]),
  'raftstore.raft-log-reserve-max-ticks': count([6, 6]),
  'raftstore.raft-log-keep-entries': count([0, 0], [0, 1_000_000]),
  'raftstore.max-apply-unpersisted-log-limit': count([1024, 1024], [0, 1_000_000]),
  'raftstore.leader-transfer-max-log-lag': count([16, 128]),
  'raftstore.raft-store-max-leader-lease': ms([900, 9000], [1, 3_600_000]),
  'raftstore.check-leader-lease-interval': ms([225, 2250], [1, 3_600_000]),
  'raftstore.peer-stale-state-check-interval': ms([2000, 300_000], [10, 3_600_000]),
  'raftstore.max-leader-missing-duration': ms([12000, 7_200_000], [10, 36_000_000]),
  'raftstore.abnormal-leader-missing-duration': ms([4000, 600_000], [10, 36_000_000]),
  'raftstore.max-peer-down-duration': ms([6000, 600_000], [10, 36_000_000]),
  'raftstore.split-region-check-tick-interval': ms([500, 10_000], [10, 3_600_000]),
  'raftstore.merge-max-log-gap': count([10, 10]),
  'raftstore.merge-check-tick-interval': ms([200, 2000], [10, 3_600_000]),
  'raftstore.hibernate-regions': flag(false, true),
  'raftstore.right-derive-when-split': flag(true, true),
  'raftstore.capacity': bytes([1048576, 0]),
  'coprocessor.region-split-size': bytes([2048, 268435456]),
  'coprocessor.region-max-size': bytes([3072, 402653184]),
  'coprocessor.region-split-keys': count([16, 2_560_000], [1, 100_000_000]),
  'coprocessor.region-max-keys': count([24, 3_840_000], [1, 100_000_000]),
  'coprocessor.batch-split-limit': count([3, 10]),
  'split.qps-threshold': count([0, 3000], [0, 1_000_000]),
  'server.snap-io-max-bytes-per-sec': bytes([16384, 104857600]),
  'server.snap-chunk-len': bytes([128, 1048576]),
  'server.concurrent-send-snap-limit': count([4, 32], [1, 1000]),
  'server.concurrent-recv-snap-limit': count([4, 32], [1, 1000]),
  'storage.scheduler-pending-commands': count([32, 0]),
  'resolved-ts.enable': flag(false, true),
  'resolved-ts.advance-ts-interval': ms([1000, 20_000], [100, 3_600_000]),
  'replication.max-replicas': count([7, 3], [1, 7]),
  'schedule.leader-schedule-limit': count([2, 4], [0, 1000]),
  'schedule.leader-tolerance': count([1, 10], [1, 1000]),
  'schedule.region-schedule-limit': count([2, 2048], [0, 4096]),
  'schedule.replica-schedule-limit': count([2, 64], [0, 4096]),
  'schedule.hot-region-schedule-limit': count([1, 4], [0, 1000]),
  'schedule.merge-schedule-limit': count([8, 8], [0, 1000]),
  'schedule.max-merge-region-keys': count([0, 540_000], [0, 100_000_000]),
  'schedule.max-merge-region-size': bytes([432, 56623104]),
  'schedule.split-merge-interval': ms([60_000, 3_600_000], [0, 36_000_000]),
  'schedule.hot-region-cache-hits-threshold': count([2, 3], [1, 100]),
  'schedule.max-snapshot-count': count([2, 64], [1, 1000]),
  'schedule.max-pending-peer-count': count([4, 64], [1, 1000]),
  'schedule.patrol-region-interval': ms([200, 10], [10, 60_000]),
  'schedule.enable-make-up-replica': flag(true, true),
  'schedule.enable-remove-extra-replica': flag(true, true),
  'schedule.enable-remove-down-replica': flag(true, true),
  'schedule.enable-replace-offline-replica': flag(true, true),
  'schedule.enable-location-replacement': flag(true, true),
  'client.lease-reads': flag(false, true),
  'client.raw-keys': flag(false, false),
  'pd.members': count([1, 3], [1, 5]),
  'pd.lease': ms([1000, 5000], [100, 3_600_000]),
  'pd.tso-update-physical-interval': ms([50, 50], [1, 10_000]),
  'pd.min-region-size': bytes([128, 1048576], [1, 2 ** 30]),
  'pd.max-store-disconnect': ms([3000, 20000], [100, 3_600_000]),
  'pd.max-store-down-time': ms([15000, 1800000], [1000, 3_600_000]),
  'client.rpc-timeout': ms([2000, 60000], [100, 3_600_000]),
  'client.max-backoff': ms([20000, 40000], [100, 3_600_000]),
  'client.gc-state-cache-interval': ms([10_000, 100_000], [1000, 100_000]),
  'network.latency': ms([30, 1], [1, 10_000]),
  'network.jitter': ms([10, 0], [0, 10_000]),
  'network.zones': count([1, 1], [1, 3]),
  'cpu.request-time': ms([0, 0], [0, 1000]),
  'cpu.queue-limit': count([40, 0], [1, 1000]),
  'disk.fsync': ms([10, 1], [1, 60_000]),
  'disk.fsync-jitter': ms([2, 0], [0, 60_000]),
} as const satisfies Record<string, Setting>;

export type SettingName = keyof typeof SETTINGS;
export type Settings = {
  readonly [Name in SettingName]: (typeof SETTINGS)[Name]['teach'] extends boolean
    ? boolean
    : number;
};
/** The settings that differ from Loom's defaults. A recording stores only these. */
export type SettingChanges = { readonly [Name in SettingName]?: Settings[Name] };

/**
 * Overrides for the page's clusters up to edition 6. PD merges a Region once it has shrunk to a fifth of the size of a
 * newly split one.
 */
export const EARLY_PAGE_SETTINGS: SettingChanges = { 'schedule.max-merge-region-keys': 3 };

/** Overrides for the page's clusters. Logs keep what the user just did, and are compacted when they grow, not by time. */
export const PAGE_SETTINGS: SettingChanges = {
  ...EARLY_PAGE_SETTINGS,
  'raftstore.raft-log-keep-entries': 12,
  'raftstore.raft-log-reserve-max-ticks': 1_000_000,
};

const DEFAULTS = Object.fromEntries(
  Object.entries(SETTINGS).map(([name, { teach }]) => [name, teach]),
) as Settings;

/** Builds complete settings from changes checked by `settingsProblem`. All results share one object shape to keep reads fast. */
export const settingsFrom = (changes: SettingChanges): Settings => ({ ...DEFAULTS, ...changes });

/** Returns a sentence that names the invalid setting and suggests a fix, or null if the changes are valid. */
export const settingsProblem = (changes: Readonly<Record<string, unknown>>): string | null =>
  runningProblem(changes) ?? firstElectionProblem(settingsFrom(changes));

/** Like `settingsProblem`, for a running cluster, whose delay may have been tuned to exceed its election timeout. */
export function runningProblem(changes: Readonly<Record<string, unknown>>): string | null {
  for (const [name, value] of Object.entries(changes)) {
    const setting = Object.hasOwn(SETTINGS, name)
      ? (SETTINGS as Record<string, Setting>)[name]
      : undefined;
    if (setting === undefined) return `There is no setting ${name}.`;
    const problem = valueProblem(setting, value);
    if (problem !== null) return `${name}: ${problem}`;
  }
  return relationProblem(settingsFrom(changes));
}

function valueProblem(setting: Setting, value: unknown): string | null {
  if (setting.unit === 'switch')
    return typeof value === 'boolean' ? null : 'must be true or false.';
  if (typeof value !== 'number' || !Number.isFinite(value)) return 'must be a number.';
  if (!Number.isInteger(value))
    return `must be a whole number${setting.unit === 'ms' ? ' of milliseconds' : ''}.`;
  if (value < setting.min) return `must be at least ${setting.min}.`;
  return value > setting.max ? `must be at most ${setting.max}.` : null;
}

/**
 * Checks the constraints between settings that a cluster needs to elect leaders and serve requests. (TiKV:
 * raftstore/src/store/config.rs validate)
 */
function relationProblem(s: Settings): string | null {
  const tick = s['raftstore.raft-base-tick-interval'];
  const heartbeat = s['raftstore.raft-heartbeat-ticks'];
  const election = s['raftstore.raft-election-timeout-ticks'];
  if (s['pd.members'] % 2 === 0)
    return 'pd.members must be 1, 3 or 5: an even number survives no more failures than one less.';
  if (heartbeat >= election)
    return 'raftstore.raft-heartbeat-ticks must be below raftstore.raft-election-timeout-ticks, or followers time out between heartbeats.';
  if (maxElectionTicks(s) <= election)
    return 'raftstore.raft-max-election-timeout-ticks must be above raftstore.raft-election-timeout-ticks, or 0 for twice as many.';
  if (s['raftstore.raft-store-max-leader-lease'] >= election * tick)
    return 'raftstore.raft-store-max-leader-lease must be below the election timeout, or two leaders could answer reads.';
  if (s['network.latency'] - s['network.jitter'] < 1)
    return `network.latency must be at least 1 ms above network.jitter, which is ${s['network.jitter']} ms.`;
  if (s['disk.fsync'] - s['disk.fsync-jitter'] < 1)
    return `disk.fsync must be at least 1 ms above disk.fsync-jitter, which is ${s['disk.fsync-jitter']} ms.`;
  if (s['coprocessor.region-max-size'] < s['coprocessor.region-split-size'])
    return 'coprocessor.region-max-size must be at least coprocessor.region-split-size.';
  if (s['coprocessor.region-max-keys'] < s['coprocessor.region-split-keys'])
    return 'coprocessor.region-max-keys must be at least coprocessor.region-split-keys.';
  if (s['pd.max-store-disconnect'] <= 2 * s['raftstore.pd-store-heartbeat-tick-interval'])
    return 'pd.max-store-disconnect must be above two store heartbeats.';
  return s['pd.max-store-down-time'] <= s['pd.max-store-disconnect']
    ? 'pd.max-store-down-time must be above pd.max-store-disconnect.'
    : null;
}

function firstElectionProblem(s: Settings): string | null {
  const slowest = s['network.latency'] + s['network.jitter'];
  const timeout =
    s['raftstore.raft-election-timeout-ticks'] * s['raftstore.raft-base-tick-interval'];
  return 3 * slowest >= timeout
    ? 'network.latency is too large for the election timeout: elections would never end. Raise raftstore.raft-election-timeout-ticks or lower network.latency.'
    : null;
}

/** The exclusive upper bound on a store's random election timeout, in ticks. */
export const maxElectionTicks = (settings: Settings): number =>
  settings['raftstore.raft-max-election-timeout-ticks'] ||
  2 * settings['raftstore.raft-election-timeout-ticks'];

/** Converts milliseconds to whole microseconds. */
export const microsOf = (milliseconds: number): number => Math.round(milliseconds * 1000);
