// Replays a cluster in memory to another point in time, without disturbing the live cluster or the page. It starts from
// the last savepoint (in-memory snapshot) that both histories share, and keeps the records that the page will need.

import { clonePlain } from '../../base/plain.ts';
import { divergenceTime, runTo, type Destination } from '../../lab/histories/destination.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import { Conductor, type ConductorOptions } from '../../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf, type Recording } from '../../sim/recording.ts';
import { replayBefore, type Cut } from '../../sim/replay.ts';
import { spacingAfter } from '../../sim/savepoint-spacing.ts';
import type { Micros } from '../../tikv/ids.ts';
import { savepointHook, type ClusterEnv } from './live-cluster.ts';
import type { ReadersState, Readers } from './readers.ts';
import type { Savepoints } from './savepoints.ts';

/** A contiguous segment of the journal, and the cluster state before its first record. */
interface RecordSegment {
  readonly begin: World;
  readonly records: JournalRecord[];
}

/** The number of records per segment. The page gets only the last two segments, since it would soon drop older ones. */
const SEGMENT_RECORDS = 100_000;

/** A background replay shows its progress only once it has taken this long. */
export const QUIET_MS = 400;

export interface BackgroundReplay {
  readonly readers: Readers;
  readonly conductor: Conductor;
  readonly hosts: MemoryHosts;
  /** Describes the recorded commands that the replay had to drop. */
  readonly dropped: readonly string[];
  /** The number of records that the replay's journal shares with the live journal. */
  readonly shared: number;
  /** Returns the records that the page has not seen yet, and sends later ones to `onRecords`. */
  readonly handOver: (onRecords: ClusterEnv['onRecords']) => RecordSegment;
}

export interface ReplayContext {
  newReaders(savepoints: Savepoints): Readers;
  environmentOf(readers: Readers): ClusterEnv;
}

type LiveReaders = Pick<Readers, 'lab' | 'savepoints'>;

/** Restores the readers and disks from the last savepoint before `instant`. The returned `start` resumes from there. */
function restore(cluster: ReplayContext, live: LiveReaders, recording: Recording, instant: Micros) {
  const readers = cluster.newReaders(live.savepoints.before(instant));
  const savepoint = readers.savepoints.newest;
  const hosts = memoryHosts({ images: savepoint?.disks ?? recording.base ?? [] });
  if (savepoint !== null) {
    readers.load(savepoint.followers as ReadersState);
    readers.lab.journal.recall(live.lab.journal);
  } else if (recording.base !== undefined) readers.lab.begin(recording.base);
  const start = (hooks: Pick<ConductorOptions, 'onRecords' | 'betweenWindows'>) => {
    const options = { ...planOf(recording), hosts, ...hooks };
    if (savepoint === null) return Conductor.start(options);
    const commands = recording.commands.slice(0, savepoint.commands);
    return Conductor.load(options, clonePlain(savepoint.conductor), commands);
  };
  return { readers, hosts, start };
}

/** Limits for `prepare`, in records: the least gap between savepoints, and the shortest and longest replay worth doing. */
const SAVEPOINT_GAP = 8000;
const MIN_REPLAY = 100;
const MAX_REPLAY = 300_000;

/** Takes savepoints up to just before a point in the past, so that branching from there needs almost no replay. */
export async function prepare(cluster: ReplayContext, live: LiveReaders, cut: Cut): Promise<void> {
  const recording = live.lab.conductor.recording();
  const { records, now } = live.lab.conductor;
  const savepointRecords = live.savepoints.before(cut.at).newest?.records ?? 0;
  const span = (cut.records ?? records) - savepointRecords;
  if (cut.at > now || span < MIN_REPLAY || (cut.records !== null && span > MAX_REPLAY)) return;
  const { readers, hosts, start } = restore(cluster, live, recording, cut.at);
  const { savepoints } = readers;
  const conductor = await start({
    onRecords: (batch) => void readers.take(batch),
    betweenWindows(running) {
      const { records: last = 0, bytes = 0 } = savepoints.newest ?? {};
      if (running.records < last + spacingAfter(bytes, SAVEPOINT_GAP)) return null;
      return savepoints.take(running, hosts, readers).then(() => undefined);
    },
  });
  await replayBefore(conductor, recording, cut.at, {});
  await savepoints.take(conductor, hosts, readers);
  live.savepoints.keepNear(savepoints);
}

/** Replays the cluster to `destination` in memory. Throws ReplayRefused, or whatever `onProgress` throws. */
export async function replayInBackground(
  cluster: ReplayContext,
  live: LiveReaders,
  destination: Destination,
  onProgress: (done: Micros, total: Micros) => Promise<void>,
): Promise<BackgroundReplay> {
  const { recording, cut } = destination;
  const divergesAt = divergenceTime(live.lab.conductor.recording(), destination);
  const { readers, hosts, start } = restore(cluster, live, recording, divergesAt ?? 0);
  const { lab } = readers;
  const newSegment = (): RecordSegment => ({ begin: keepWorld(lab.world), records: [] });
  // Collect records only from where the histories diverge (at once, if they share nothing). The page has the rest.
  let segments = divergesAt === null ? [newSegment()] : [];
  let onRecords: ClusterEnv['onRecords'] = (records) => {
    readers.take(records);
    const last = segments.at(-1);
    if (last === undefined) return;
    for (const record of records) last.records.push(record);
    if (last.records.length >= SEGMENT_RECORDS) segments = [last, newSegment()];
  };
  const conductor = await start({
    onRecords: (records) => onRecords(records),
    betweenWindows: savepointHook(hosts, cluster.environmentOf(readers), false),
  });
  const from = conductor.now;
  const to = cut?.at ?? recording.end?.at ?? from;
  const progress = {
    onProgress: ({ at }: { at: Micros }) => onProgress(Math.min(at, to) - from, to - from),
  };
  if (divergesAt !== null) {
    await replayBefore(conductor, recording, divergesAt, progress);
    segments = [newSegment()];
  }
  const shared = divergesAt === null ? 0 : conductor.records;
  const dropped = await runTo(conductor, destination, progress);
  lab.attach(conductor);
  const handOver: BackgroundReplay['handOver'] = (nextListener) => {
    const unseen = segments;
    onRecords = nextListener;
    segments = [];
    const begin = unseen[0]?.begin ?? lab.world;
    return { begin, records: unseen.flatMap(({ records }) => records) };
  };
  return { readers, conductor, hosts, dropped, shared, handOver };
}
