// A cluster's settings, under TiKV's and PD's names. Each has Loom's default (`teach`), scaled so that a person can
// watch, and TiKV's default. Durations are in milliseconds and sizes in bytes. All are integers, because the journal's
// hash accepts no fractions.

/* oxlint-disable max-lines -- one table lists every setting */

export interface NumberSetting {
  readonly teach: number;
  readonly tikv: number;
  readonly unit: 'ms' | 'bytes' | 'count';
  readonly min: number;
  readonly max: number;
  readonly what: string;
}

export interface SwitchSetting {
  readonly teach: boolean;
  readonly tikv: boolean;
  readonly unit: 'switch';
  readonly what: string;
}

export type Setting = NumberSetting | SwitchSetting;

/** [Loom's value, TiKV's value]. */
type Values = readonly [teach: number, tikv: number];
type Bounds = readonly [min: number, max: number];

const numbers =
  (unit: NumberSetting['unit'], usual: Bounds) =>
  ([teach, tikv]: Values, what: string, [min, max] = usual): NumberSetting => ({
    teach,
    tikv,
    unit,
    min,
    max,
    what,
  });
const ms = numbers('ms', [1, 3_600_000]);
const count = numbers('count', [1, 1_000_000]);
const bytes = numbers('bytes', [1, 2 ** 40]);
const flag = (teach: boolean, tikv: boolean, what: string): SwitchSetting => ({
  teach,
  tikv,
  unit: 'switch',
  what,
});

export const SETTINGS = {
  'raftstore.raft-base-tick-interval': ms(
    [100, 1000],
    'The length of one Raft tick.',
    [10, 10_000],
  ),
  'raftstore.raft-heartbeat-ticks': count(
    [2, 2],
    'How many ticks pass between a leader’s heartbeats.',
    [1, 100],
  ),
  'raftstore.raft-election-timeout-ticks': count(
    [10, 10],
    'How many ticks a store waits for a leader before it starts an election. The real wait is random, up to twice as long.',
    [2, 1000],
  ),
  'raftstore.raft-max-size-per-msg': bytes(
    [256, 1048576],
    'The most bytes of entries in one append message.',
  ),
  'raftstore.raft-max-inflight-msgs': count(
    [4, 256],
    'How many append messages to one follower may be unanswered.',
    [1, 16384],
  ),
  'raftstore.raft-entry-max-size': bytes(
    [65536, 8388608],
    'The largest entry that a leader accepts.',
  ),
  'raftstore.prevote': flag(
    true,
    true,
    'A store asks whether it could win before it starts an election.',
  ),
  'raftstore.check-quorum': flag(true, true, 'A leader steps down if no majority answers.'),
  'raftstore.pd-heartbeat-tick-interval': ms(
    [2000, 60000],
    'How often a leader reports its Region to PD.',
    [100, 3_600_000],
  ),
  'raftstore.pd-store-heartbeat-tick-interval': ms(
    [1000, 10000],
    'How often a store reports to PD.',
    [100, 3_600_000],
  ),
  'raftstore.raft-read-index-retry-interval-ticks': count(
    [4, 4],
    'How many ticks a store waits before it repeats a lost read-index request.',
    [1, 1000],
  ),
  'raftstore.follower-read-max-log-gap': count(
    [16, 100],
    'A follower that is this many entries behind rejects reads.',
  ),
  'raftstore.raft-log-gc-tick-interval': ms(
    [500, 3000],
    'How often a leader checks whether it can delete old log entries.',
    [10, 3_600_000],
  ),
  'raftstore.raft-log-gc-threshold': count(
    [8, 50],
    'A leader deletes entries when every replica has at least this many.',
  ),
  'raftstore.raft-log-gc-count-limit': count(
    [24, 196608],
    'With more applied entries than this, a leader deletes the older half, even if a replica still needs it.',
  ),
  'raftstore.raft-log-gc-size-limit': bytes(
    [65536, 201326592],
    'With a log larger than this, a leader deletes the older half, even if a replica still needs it.',
  ),
  'raftstore.raft-log-reserve-max-ticks': count(
    [6, 6],
    'After this many checks, a leader deletes smaller numbers of entries too.',
  ),
  'raftstore.max-apply-unpersisted-log-limit': count(
    [1024, 1024],
    'How many committed entries a leader may apply before its own disk has them. With 0 it waits for its disk.',
    [0, 1_000_000],
  ),
  'raftstore.leader-transfer-max-log-lag': count(
    [16, 128],
    'A leader transfers its leadership only to a peer that is fewer entries behind.',
  ),
  'raftstore.raft-store-max-leader-lease': ms(
    [900, 9000],
    'How long a leader may answer reads alone after a majority has confirmed it.',
    [1, 3_600_000],
  ),
  'raftstore.check-leader-lease-interval': ms(
    [225, 2250],
    'How often an idle leader checks whether to renew its lease.',
    [1, 3_600_000],
  ),
  'raftstore.peer-stale-state-check-interval': ms(
    [2000, 300_000],
    'How often a peer checks when it last heard from a leader.',
    [10, 3_600_000],
  ),
  'raftstore.max-leader-missing-duration': ms(
    [12000, 7_200_000],
    'After this time without a leader, a peer asks PD whether it is still a member.',
    [10, 36_000_000],
  ),
  'raftstore.abnormal-leader-missing-duration': ms(
    [4000, 600_000],
    'After this time without a leader, a peer asks the other peers whether it is still a member.',
    [10, 36_000_000],
  ),
  'raftstore.max-peer-down-duration': ms(
    [6000, 600_000],
    'After this time without an answer, a leader reports a peer as down.',
    [10, 36_000_000],
  ),
  'raftstore.split-region-check-tick-interval': ms(
    [500, 10_000],
    'How often a leader checks whether its Region is too large.',
    [10, 3_600_000],
  ),
  'raftstore.merge-max-log-gap': count(
    [10, 10],
    'A leader begins a merge only if no replica lacks more entries than this.',
  ),
  'raftstore.merge-check-tick-interval': ms(
    [200, 2000],
    'How often a frozen replica checks whether its merge can be committed or must be rolled back.',
    [10, 3_600_000],
  ),
  'raftstore.hibernate-regions': flag(false, true, 'Idle Regions hibernate: their timers stop.'),
  'raftstore.right-derive-when-split': flag(
    true,
    true,
    'After a split, the right part keeps the Region’s id. Otherwise the left part does.',
  ),
  'raftstore.capacity': bytes(
    [1048576, 0],
    'The capacity that a store reports to PD. (In TiKV, 0 means the size of its disk.)',
  ),
  'coprocessor.region-split-size': bytes(
    [2048, 268435456],
    'The size of each part when a Region is split by size.',
  ),
  'coprocessor.region-max-size': bytes(
    [3072, 402653184],
    'A Region with more data than this is split.',
  ),
  'coprocessor.region-split-keys': count(
    [16, 2_560_000],
    'The number of keys in each part when a Region is split by keys.',
    [1, 100_000_000],
  ),
  'coprocessor.region-max-keys': count(
    [24, 3_840_000],
    'A Region with more keys than this is split.',
    [1, 100_000_000],
  ),
  'coprocessor.batch-split-limit': count(
    [3, 10],
    'The most new Regions that one split check creates.',
  ),
  'server.snap-io-max-bytes-per-sec': bytes(
    [16384, 104857600],
    'The most bytes of snapshots that a store generates, and that a link carries, per second.',
  ),
  'server.snap-chunk-len': bytes(
    [128, 1048576],
    'The size of a snapshot chunk. (In TiKV a constant, SNAP_CHUNK_LEN.)',
  ),
  'server.concurrent-send-snap-limit': count(
    [4, 32],
    'How many snapshots a store sends at the same time. More fail and are tried again.',
    [1, 1000],
  ),
  'server.concurrent-recv-snap-limit': count(
    [4, 32],
    'How many snapshots a store receives at the same time. More fail and are tried again.',
    [1, 1000],
  ),
  'storage.scheduler-pending-commands': count(
    [32, 0],
    'With this many commands under way, a store rejects transactional writes as busy. For raw commands the limit is twice as high. (TiKV counts bytes instead.)',
  ),
  'replication.max-replicas': count(
    [7, 3],
    'How many replicas PD keeps of each Region. If the cluster starts with fewer stores, PD keeps one replica on each of them.',
    [1, 7],
  ),
  'schedule.leader-schedule-limit': count(
    [2, 4],
    'How many operators balance leaders at the same time. 0 turns this off.',
    [0, 1000],
  ),
  'schedule.leader-tolerance': count(
    [1, 10],
    'PD moves a leader only if its store leads more than this many Regions more than another. (PD derives this from tolerant-size-ratio.)',
    [1, 1000],
  ),
  'schedule.region-schedule-limit': count(
    [2, 2048],
    'How many operators balance replicas at the same time. 0 turns this off.',
    [0, 4096],
  ),
  'schedule.replica-schedule-limit': count(
    [2, 64],
    'How many operators repair Regions at the same time. 0 turns this off.',
    [0, 4096],
  ),
  'schedule.hot-region-schedule-limit': count(
    [1, 4],
    'How many operators move hot Regions at the same time. 0 turns this off.',
    [0, 1000],
  ),
  'schedule.merge-schedule-limit': count(
    [8, 8],
    'How many operators merge Regions at the same time. Each merge takes two.',
    [0, 1000],
  ),
  'schedule.max-merge-region-keys': count(
    [0, 540_000],
    'PD merges a Region with at most this many keys into a neighbor. 0 turns this off.',
    [0, 100_000_000],
  ),
  'schedule.max-merge-region-size': bytes(
    [432, 56623104],
    'PD merges a Region only if it holds at most this much data. (PD counts MiB.)',
  ),
  'schedule.split-merge-interval': ms(
    [60_000, 3_600_000],
    'PD does not merge a Region for this long after its split, or after PD started.',
    [0, 36_000_000],
  ),
  'schedule.hot-region-cache-hits-threshold': count(
    [2, 3],
    'How many hot heartbeats in a row make a Region hot.',
    [1, 100],
  ),
  'schedule.max-snapshot-count': count(
    [2, 64],
    'PD gives no new replica to a store that handles more snapshots than this.',
    [1, 1000],
  ),
  'schedule.max-pending-peer-count': count(
    [4, 64],
    'PD gives no new replica to a store with more replicas than this that lag behind.',
    [1, 1000],
  ),
  'schedule.patrol-region-interval': ms(
    [200, 10],
    'How often PD checks the replicas of some Regions.',
    [10, 60_000],
  ),
  'schedule.enable-make-up-replica': flag(true, true, 'PD adds replicas that are missing.'),
  'schedule.enable-remove-extra-replica': flag(true, true, 'PD removes extra replicas.'),
  'schedule.enable-remove-down-replica': flag(true, true, 'PD replaces replicas on dead stores.'),
  'schedule.enable-replace-offline-replica': flag(
    true,
    true,
    'PD moves replicas off a store that is being emptied.',
  ),
  'schedule.enable-location-replacement': flag(
    true,
    true,
    'PD moves replicas to stores with different location labels.',
  ),
  'client.lease-reads': flag(
    false,
    true,
    'A leader with a valid lease reads at once, for gets, scans and transactions. Otherwise every read asks a majority.',
  ),
  'pd.members': count(
    [1, 3],
    'How many members PD has: 1, 3 or 5. Several members elect a leader, and replace it if it fails.',
    [1, 5],
  ),
  'pd.lease': ms(
    [1000, 5000],
    'How far ahead PD reserves timestamps on disk. In a group it is also the lease of PD’s leader, which lasts at least one election timeout.',
    [100, 3_600_000],
  ),
  'pd.tso-update-physical-interval': ms(
    [50, 50],
    'How often PD moves the physical part of its timestamps.',
    [1, 10_000],
  ),
  'pd.max-store-disconnect': ms(
    [3000, 20000],
    'After this time without a heartbeat, PD marks a store as disconnected.',
    [100, 3_600_000],
  ),
  'pd.max-store-down-time': ms(
    [15000, 1800000],
    'After this time without a heartbeat, PD replaces a store’s replicas.',
    [1000, 3_600_000],
  ),
  'client.rpc-timeout': ms(
    [2000, 60000],
    'How long a client waits for the answer to one request.',
    [100, 3_600_000],
  ),
  'client.max-backoff': ms(
    [20000, 40000],
    'How long a client waits between tries in total before it gives up.',
    [100, 3_600_000],
  ),
  'network.latency': ms([30, 1], 'The average latency of a link, one way.', [1, 10_000]),
  'network.jitter': ms(
    [10, 0],
    'How much the latency of a message can vary, up or down.',
    [0, 10_000],
  ),
  'disk.fsync': ms([10, 1], 'How long a synced write takes.', [1, 60_000]),
  'disk.fsync-jitter': ms(
    [2, 0],
    'How much the time of a synced write can vary, up or down.',
    [0, 60_000],
  ),
} as const satisfies Record<string, Setting>;

export type SettingName = keyof typeof SETTINGS;
export type Settings = {
  readonly [Name in SettingName]: (typeof SETTINGS)[Name]['teach'] extends boolean
    ? boolean
    : number;
};
/** What a recording stores: only what differs from the values that Loom starts with. */
export type SettingChanges = { readonly [Name in SettingName]?: Settings[Name] };

/** What a cluster that the page makes differs in: PD merges Regions that have shrunk to a fifth of a split's part. */
export const PAGE_SETTINGS: SettingChanges = { 'schedule.max-merge-region-keys': 3 };

/** A whole set of values from changes; the changes were checked by `settingsProblem`. */
export function settingsFrom(changes: SettingChanges): Settings {
  const settings: Record<string, number | boolean> = {};
  for (const [name, setting] of Object.entries(SETTINGS)) settings[name] = setting.teach;
  for (const [name, value] of Object.entries(changes)) settings[name] = value;
  return settings as unknown as Settings;
}

/** Why these changes are invalid, as a sentence with the setting's name and a remedy. Null if they are valid. */
export function settingsProblem(changes: Readonly<Record<string, unknown>>): string | null {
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

/** The relations that keep a cluster able to elect and to answer. (TiKV: raftstore/src/store/config.rs validate) */
function relationProblem(s: Settings): string | null {
  const tick = s['raftstore.raft-base-tick-interval'];
  const heartbeat = s['raftstore.raft-heartbeat-ticks'];
  const election = s['raftstore.raft-election-timeout-ticks'];
  const slowest = s['network.latency'] + s['network.jitter'];
  if (s['pd.members'] % 2 === 0)
    return 'pd.members must be 1, 3 or 5: an even number survives no more failures than one less.';
  if (heartbeat >= election)
    return 'raftstore.raft-heartbeat-ticks must be below raftstore.raft-election-timeout-ticks, or followers time out between heartbeats.';
  if (s['raftstore.raft-store-max-leader-lease'] >= election * tick)
    return 'raftstore.raft-store-max-leader-lease must be below the election timeout, or two leaders could answer reads.';
  if (s['network.latency'] - s['network.jitter'] < 1)
    return 'network.latency less network.jitter must be at least 1 ms: nothing in the simulation is faster.';
  if (3 * slowest >= election * tick)
    return 'network.latency is too large for the election timeout: elections would never end. Raise raftstore.raft-election-timeout-ticks or lower network.latency.';
  if (s['disk.fsync'] - s['disk.fsync-jitter'] < 1)
    return 'disk.fsync less disk.fsync-jitter must be at least 1 ms.';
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

/** Whole microseconds. */
export const microsOf = (milliseconds: number): number => Math.round(milliseconds * 1000);
