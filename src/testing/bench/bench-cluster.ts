// Benchmarks whole clusters in Node with in-memory disks: idle and under load with all judges (invariant checkers)
// running, with many idle Regions, and when stepping back in a long session.

import { below, newRng } from '../../base/rng.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { WorldHistory, recordsUntil } from '../../projections/fold/world-history.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import { newWorld, type World } from '../../projections/state/world.ts';
import { Conductor } from '../../sim/conductor.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { Micros } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { medians, percentile, timed, type Measurement } from './measurements.ts';
import { NO_SPLITS, QUIET_PD } from '../../storm/run/quiet-pd.ts';

const SECOND: Micros = 1_000_000;

const start = (
  seed: number,
  stores: number,
  onRecords: (records: readonly JournalRecord[]) => void,
  settings: SettingChanges = {},
): Promise<Conductor> =>
  Conductor.start({
    seed,
    cluster: { stores, clients: 1, settings },
    hosts: memoryHosts(),
    onRecords,
  });

/** Measures five stores for a minute, both idle and with a put every 20 virtual milliseconds. */
export const measureCluster = (rounds: number): Promise<Measurement[]> =>
  medians(rounds, async (seed) => {
    const monitor = new InvariantMonitor();
    let judging = 0;
    const conductor = await start(seed, 5, (records) => {
      const began = performance.now();
      monitor.observe(records);
      judging += performance.now() - began;
    });
    await conductor.advance(5 * SECOND);
    const idle = await measureMinute(conductor, 'idle', () =>
      conductor.advance(conductor.now + 60 * SECOND),
    );
    judging = 0;
    const loaded = await measureMinute(conductor, '50 puts a virtual second', () =>
      putOften(conductor, 60 * 50, SECOND / 50),
    );
    const share = (100 * judging) / loaded.wall;
    return [
      ...idle.figures,
      ...loaded.figures,
      { name: 'all judges over it, of the time it takes', value: share, unit: '%' },
    ];
  });

async function measureMinute(conductor: Conductor, label: string, work: () => Promise<unknown>) {
  const before = conductor.records;
  const { wall } = await timed(work);
  const name = `five stores in Node, ${label}`;
  const records = (conductor.records - before) / 60;
  const figures = [
    { name, value: 60_000 / wall, unit: 'virtual s/s' },
    { name, value: records, unit: 'records/virtual s' },
  ];
  return { wall, figures };
}

async function putOften(conductor: Conductor, times: number, every: Micros): Promise<void> {
  for (let i = 0; i < times; i++) {
    const request = { type: 'put', key: `k${i % 100}`, value: `v${i}` } as const;
    await conductor.give({ type: 'request', client: 'c1', request });
    await conductor.advance(conductor.now + every);
  }
}

/** This duration is a whole multiple of every timer interval in a hibernating store. */
const MEASURED_SECONDS = 4;
/** The number of keys per split request. */
const BATCH = 50;

/**
 * Measures the cost of idle Regions on three stores, with and without hibernation. The single-Region case separates the
 * per-store cost from the per-Region cost. As in TiKV, the leader of a hibernating Region still contacts PD and its
 * followers occasionally.
 */
export async function measureRegions(rounds: number): Promise<Measurement[]> {
  const figures: Measurement[] = [];
  for (const regions of [1, 10, 100, 1000])
    for (const sleeps of [true, false]) {
      const conductor = await idleRegions(regions, sleeps);
      const name = `three stores, idle Regions ${sleeps ? 'asleep' : 'awake'}: ${regions}`;
      const cost = async () => {
        const before = conductor.records;
        const { wall } = await timed(() =>
          conductor.advance(conductor.now + MEASURED_SECONDS * SECOND),
        );
        const records = (conductor.records - before) / MEASURED_SECONDS;
        return [
          { name, value: (wall * 1000) / MEASURED_SECONDS, unit: 'µs/virtual s' },
          { name, value: records, unit: 'records/virtual s' },
        ];
      };
      figures.push(...(await medians(rounds, cost)));
    }
  return figures;
}

/**
 * Starts three stores with this many Regions. Waits until every split is applied and every Region has a leader and, if
 * `sleeps` is set, is hibernating.
 */
async function idleRegions(regions: number, sleeps: boolean): Promise<Conductor> {
  const world = newWorld();
  let isWatched = true;
  const watch = (records: readonly JournalRecord[]) => {
    if (isWatched) for (const record of records) foldRecord(world, record);
  };
  const settings = { ...QUIET_PD, ...NO_SPLITS, 'raftstore.hibernate-regions': sleeps };
  const conductor = await start(7, 3, watch, settings);
  const until = async (what: string, holds: () => boolean): Promise<void> => {
    const end = conductor.now + 300 * SECOND;
    while (!holds()) {
      if (conductor.now >= end) throw new Error(`${what}: not in 300 virtual seconds`);
      await conductor.advance(conductor.now + SECOND);
    }
  };
  const replicas = () => storesOf(world).flatMap((id) => Object.values(world.replicas[id] ?? {}));
  const haveLeaders = (count: number) => () =>
    replicas().length === 3 * count &&
    Object.values(world.regions).every(({ region }) => leaderOf(world, region.id) !== null);
  await until('a leader', haveLeaders(1));
  for (let made = 1; made < regions;) {
    const count = Math.min(BATCH, regions - made);
    const keys = Array.from({ length: count }, (_, i) =>
      boundOf('raw', `k${`${made + i}`.padStart(6, '0')}`),
    );
    const node = leaderOf(world, 1)?.store ?? 's1';
    const request = { type: 'split', policy: 'usekey', keys } as const;
    await conductor.give({ type: 'admin', node, region: 1, request });
    made += count;
    await until('a split', haveLeaders(made));
  }
  if (sleeps) await until('sleep', () => replicas().every(({ sleep }) => sleep.asleep));
  isWatched = false;
  return conductor;
}

const SEEKS = 200;

/**
 * Measures seeking in the timeline. Runs three stores for ten virtual minutes with puts and kills, then scrubs back and
 * forth and jumps at random. Only rebuilding the past state is timed, not drawing it.
 */
export async function measurePast(): Promise<Measurement[]> {
  const records: JournalRecord[] = [];
  const conductor = await start(7, 3, (batch) => records.push(...batch));
  for (let ten = 0; ten < 60; ten++) {
    // Once a minute, a store is down for ten seconds.
    if (ten % 6 === 3) await conductor.give({ type: 'kill', node: 's1' });
    if (ten % 6 === 4) await conductor.give({ type: 'restart', node: 's1' });
    await putOften(conductor, 100, SECOND / 10);
  }
  const past = new WorldHistory();
  const world = newWorld();
  for (const record of records) {
    foldRecord(world, record);
    past.note(world);
  }
  const times: { readonly wall: number; readonly thread: number }[] = [];
  let from: World | null = null;
  for (const at of seekTimes(conductor.now))
    times.push(
      await timed(() => (from = past.worldAfter(records, recordsUntil(records, at), from))),
    );
  const name = `looking back in ten minutes, ${records.length} records: a seek, p95`;
  const p95 = (clock: 'wall' | 'thread') =>
    percentile(
      times.map((time) => time[clock]),
      95,
    );
  return [
    { name, value: p95('wall'), unit: 'ms' },
    { name: `${name}, on the processor`, value: p95('thread'), unit: 'ms' },
  ];
}

/** The seek positions: backward over the whole timeline, forward again, and then random jumps. */
function seekTimes(end: Micros): Micros[] {
  const back = Array.from({ length: SEEKS }, (_, i) => Math.floor((end * (SEEKS - i)) / SEEKS));
  const rng = newRng(5, 'seeks');
  const anywhere = Array.from({ length: SEEKS }, () => below(rng, end));
  return [...back, ...back.toReversed(), ...anywhere];
}
