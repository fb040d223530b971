// Runs a cluster in memory to another moment, beside the live one and unseen by the page. It starts from the last
// savepoint that both histories share, and keeps the records that the page will need.

import { clonePlain } from '../../base/plain.ts';
import { partingOf, runTo, type Destination } from '../../lab/histories/destination.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { Dropped } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf } from '../../sim/recording.ts';
import { replayBefore } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { savingFrom, type Surroundings } from './live-cluster.ts';
import type { Known, Readers } from './readers.ts';
import type { Savepoints } from './savepoints.ts';

/** Records, and the world before the first of them. */
interface Stretch {
  readonly begin: World;
  readonly records: JournalRecord[];
}

/** The page gets at most two stretches of this many records. It would soon drop older ones anyway. */
const STRETCH = 100_000;

export interface Rehearsal {
  readonly readers: Readers;
  readonly conductor: Conductor;
  readonly hosts: MemoryHosts;
  readonly dropped: readonly Dropped[];
  /** How many records the journal has in common with the live one. */
  readonly shared: number;
  /** Returns what the page has not seen. Later records go to `onRecords`. */
  readonly handOver: (onRecords: Surroundings['onRecords']) => Stretch;
}

/** @throws ReplayRefused, or what `onProgress` throws. */
export async function rehearse(
  cluster: {
    newReaders(savepoints: Savepoints): Readers;
    surroundings(readers: Readers): Surroundings;
  },
  live: Pick<Readers, 'lab' | 'savepoints'>,
  destination: Destination,
  onProgress: (done: Micros, of: Micros) => Promise<void>,
): Promise<Rehearsal> {
  const { recording, cut } = destination;
  const parting = partingOf(live.lab.conductor.recording(), destination);
  const readers = cluster.newReaders(live.savepoints.before(parting ?? 0));
  const { lab } = readers;
  const point = readers.savepoints.newest;
  const hosts = memoryHosts({ images: point?.disks ?? recording.base ?? [] });
  if (point !== null) {
    readers.load(structuredClone(point.followers) as Known);
    lab.journal.recall(live.lab.journal);
  } else if (recording.base !== undefined) lab.begin(recording.base);

  const newStretch = (): Stretch => ({ begin: keepWorld(lab.world), records: [] });
  let stretches = parting === null ? [newStretch()] : [];
  let onRecords: Surroundings['onRecords'] = (records) => {
    readers.take(records);
    const last = stretches.at(-1);
    if (last === undefined) return;
    for (const record of records) last.records.push(record);
    if (last.records.length >= STRETCH) stretches = [last, newStretch()];
  };
  const options = {
    ...planOf(recording),
    hosts,
    onRecords: (records: readonly JournalRecord[]) => onRecords(records),
    betweenWindows: savingFrom(hosts, cluster.surroundings(readers), false),
  };
  const conductor = await (point === null
    ? Conductor.start(options)
    : Conductor.load(
        options,
        clonePlain(point.conductor),
        recording.commands.slice(0, point.commands),
      ));

  const from = conductor.now;
  const to = cut?.at ?? recording.end?.at ?? from;
  const progress = {
    onProgress: ({ at }: { at: Micros }) => onProgress(Math.min(at, to) - from, to - from),
  };
  if (parting !== null) {
    await replayBefore(conductor, recording, parting, progress);
    stretches = [newStretch()];
  }
  const shared = parting === null ? 0 : conductor.records;
  const dropped = await runTo(conductor, destination, progress);
  lab.attach(conductor);
  const handOver: Rehearsal['handOver'] = (next) => {
    const unseen = stretches;
    [onRecords, stretches] = [next, []];
    const begin = unseen[0]?.begin ?? lab.world;
    return { begin, records: unseen.flatMap(({ records }) => records) };
  };
  return { readers, conductor, hosts, dropped, shared, handOver };
}
