// Assembles a running cluster from its conductor (the simulation driver), its node hosts and the writer of its recording.
// There is one function for each way to start it: new, from a recording, after a reload (restart-cluster.ts), or from the
// disks alone (from-disks.ts). (determinism.md#reloads-and-crashes)

import type { Dialect } from '../../projections/state/dialect.ts';
import { must } from '../../base/assert.ts';
import { clonePlain } from '../../base/plain.ts';
import { runOpening, type Opening } from '../../lab/sample-data/sample-writes.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { rebase, type RebaseResult } from '../../sim/rebase.ts';
import {
  planOf,
  RECORDING_FORMAT,
  type ClusterStart,
  type Recording,
  type TimedCommand,
} from '../../sim/recording.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { Checkpoints, CheckpointSchedule, type JournalReaders } from '../storage/checkpoints.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import { DatabaseWatch, type Interruption } from '../storage/database-watch.ts';
import { DiskLog, LogRefused } from '../storage/disk-log.ts';
import { browserHosts, type BrowserHosts, type HostsOptions } from '../hosts/hosts.ts';
import { diskName, diskEpochOf, fillDisk } from '../storage/idb-disk.ts';
import { disksByName, fillDisks, type NamedDisks, type OnFilling } from '../storage/fill-disks.ts';
import { HostPlacement } from '../hosts/host-placement.ts';
import type { Savepoints } from './savepoints.ts';
import { WriteAhead } from '../storage/write-ahead.ts';

/** The services that a cluster needs from the thread it runs in. */
export interface ClusterEnv extends Pick<HostsOptions, 'locks' | 'spawn' | 'onDeath'> {
  /** Whether nodes may run together in this thread (host-placement.ts). */
  readonly mayGather: boolean;
  readonly dialect: Dialect;
  /** Whether a heavy load is running, or many Regions exchange heartbeats. */
  readonly isHeavy?: () => boolean;
  /** Source fingerprints: `build` covers all of Loom, and `engine` only the code whose state goes into checkpoints. */
  readonly build: string;
  readonly engine: string;
  readonly onRecords: (records: readonly JournalRecord[]) => void;
  /** Resolves once the page can take more records. Returns null if it already can. */
  readonly waitForPage: () => Promise<void> | null;
  /** Whether the engine is in the middle of a long call, such as `wait 10m`. */
  readonly rushes?: () => boolean;
  /** Signals that the next records belong to a history that starts from these disk images. */
  readonly onBase: (base: NonNullable<Recording['base']>) => void;
  /** The journal readers whose state goes into checkpoints, and the number of records between checkpoints. */
  readonly followers: JournalReaders;
  readonly checkpointEvery: number;
  readonly savepoints: Savepoints;
  /** Reports replay progress in virtual time. `whose` is `own` after a reload, and `opened` for a recording. */
  readonly onProgress: (done: Micros, total: Micros, whose: 'own' | 'opened') => Promise<void>;
  readonly onFilling?: OnFilling;
  readonly onNotStored: (reason: string) => void;
  readonly onBehind: (isBehind: boolean) => void;
  readonly onInterrupted: (interruption: Interruption) => void;
  /** Called with the error when the browser rejects writes and the cluster has to wait, and with null when it resumes. */
  readonly onStuck: (error: unknown) => void;
  /** Called after a reload has repaired missing, damaged or changed disks from the history. */
  readonly onMended: (repairs: DiskRepairs) => void;
  readonly wallMs: () => number;
}

/** The repairs made after a reload: stores that lost their disks and were destroyed, and disks rebuilt from the history. */
export interface DiskRepairs {
  readonly destroyed: readonly NodeId[];
  readonly restored: readonly NodeId[];
}

export interface LiveCluster {
  readonly conductor: Conductor;
  /** Null if the cluster is only in memory. */
  readonly hosts: BrowserHosts | null;
  /** Stores the engine's current time, at most once a second unless `now` is set. */
  noteClock(now: boolean): void;
  /** Resolves once everything so far is stored, and is therefore safe to show. Returns null if it already is. */
  settle(): Promise<void> | null;
  /** Takes a checkpoint if one is due, and otherwise returns null. */
  checkpoint(): Promise<void> | null;
  /** Moves every node to its own worker, if workers are available. */
  moveToWorkers(): Promise<void>;
  /** Reports that time has started or stopped advancing. If it advances almost constantly, the nodes move into one thread. */
  setAdvancing(isAdvancing: boolean): void;
  /** Stops retrying writes that the browser rejects. */
  giveUp(): void;
  /** Handles a storage interruption. After a loss, the nodes keep running from memory. An upgrade aborts any wait in progress. */
  interrupt(kind: Interruption['kind']): void;
  /** Stops every node, as closing the tab would. */
  stop(): Promise<void>;
}

type ClusterParts = ReturnType<typeof clusterParts>;

/** Creates the components that every stored cluster needs, however it is started. */
export function clusterParts(
  databases: StoredCluster,
  environment: ClusterEnv,
  storedCommands: readonly TimedCommand[],
  /** The record count at the checkpoint that the cluster starts from. */
  checkpointRecords = 0,
) {
  const { entry, session } = databases;
  const { wallMs } = environment;
  const commands = [...storedCommands];
  let isOpening = true;
  let isReplaying = storedCommands.length > 0;
  const interruptions = new Set<Interruption['kind']>();
  const isLost = (): boolean => interruptions.has('lost');
  const interrupt = (kind: Interruption['kind']): void => {
    interruptions.add(kind);
    checkpoints.end();
  };
  const watch = new DatabaseWatch((interruption) => {
    interrupt(interruption.kind);
    environment.onInterrupted(interruption);
  });
  const hosts = browserHosts({
    watch,
    cluster: entry.id,
    generation: entry.generation,
    locks: environment.locks,
    spawn: environment.spawn,
    era: (node) => diskEpochOf(node, commands),
    opening: () => isOpening,
    onDeath: environment.onDeath,
  });
  let running: Conductor | null = null;
  const log = new DiskLog(entry, {
    position: () => must(running, 'a running cluster').position,
    onStuck: environment.onStuck,
    watch,
    isLost,
  });
  const settle = () => log.settle();
  const { mayGather, isHeavy = () => false } = environment;
  const mayPart = environment.spawn !== null;
  const placement = new HostPlacement({ hosts, log, mayGather, mayPart, isHeavy, wallMs });
  const checkpoints = new Checkpoints(databases, environment.followers, {
    last: checkpointRecords,
    every: environment.checkpointEvery,
    bytes: environment.savepoints.newest?.bytes,
    wallMs,
    engine: environment.engine,
    imageOf: (disk) => log.imageOf(disk),
    // Keep each checkpoint as an in-memory savepoint too.
    onTaken: (at, checkpoint) => environment.savepoints.add(at, checkpoint),
  });
  const writeAhead = new WriteAhead({
    session,
    generation: entry.generation,
    stored: storedCommands.length,
    onRefused: (reason) => (isLost() ? undefined : environment.onNotStored(reason)),
    onBehind: (isBehind) => environment.onBehind(isBehind || isLost()),
    settle,
  });
  const options = {
    onRecords: environment.onRecords,
    beforeCommand: async (timed: TimedCommand, index: number): Promise<void> => {
      commands[index] = timed;
      if (!isReplaying) await writeAhead.command(timed, index);
    },
    // Runs between time slices. The simulation waits for the first of these steps that returns a promise.
    betweenWindows: (conductor: Conductor) => {
      if (isOpening) return null;
      if (isLost()) return environment.waitForPage();
      if (interruptions.has('upgrade')) throw new LogRefused();
      return (
        checkpoints.note(conductor, environment.rushes?.()) ??
        placement.note(conductor) ??
        environment.waitForPage()
      );
    },
  };
  /** Ends the replay. Commands so far are already stored, and later ones are new. */
  const endReplay = (replayed: readonly TimedCommand[]): void => {
    commands.length = replayed.length;
    isReplaying = false;
  };
  /** Caches disk images that were just written or verified, so that they need not be read again. */
  const cacheDisks = (disks: NamedDisks): void => {
    for (const [name, image] of disks) log.known.set(name, image);
  };
  const stop = async (): Promise<void> => {
    try {
      await hosts.stop();
    } finally {
      await log.close().finally(() => watch.clear());
    }
  };
  const start = async (conductor: Conductor): Promise<LiveCluster> => {
    isOpening = false;
    running = conductor;
    log.known.clear();
    for (const [node, life] of conductor.generations())
      await watch.addIfThere(diskName(entry.id, entry.generation, node, life));
    return {
      conductor,
      hosts,
      settle,
      noteClock: (now) => writeAhead.clock(() => conductor.position, wallMs(), now),
      checkpoint: () => checkpoints.note(conductor),
      moveToWorkers: () => placement.moveToWorkers(conductor),
      setAdvancing: (isAdvancing) => placement.setAdvancing(isAdvancing),
      giveUp: () => log.giveUp(),
      interrupt,
      stop,
    };
  };
  return { hosts, options, endReplay, cacheDisks, start, stop };
}

/** Runs a start function. If it fails, stops the nodes that it has already started. */
export async function startOrStop(
  parts: ClusterParts,
  start: () => Promise<Conductor>,
): Promise<LiveCluster> {
  try {
    const cluster = await parts.start(await start());
    cluster.noteClock(true);
    // Take a checkpoint, so that the next reload need not repeat this replay.
    await cluster.checkpoint();
    return cluster;
  } catch (error) {
    await parts.stop();
    throw error;
  }
}

/** Waits for a cluster to start, then runs `complete` on it. Stops the cluster if that fails. */
export async function finishStartup(
  starting: Promise<LiveCluster>,
  complete: (live: LiveCluster) => Promise<void>,
): Promise<LiveCluster> {
  const live = await starting;
  try {
    await complete(live);
    return live;
  } catch (error) {
    await live.stop();
    throw error;
  }
}

/** Starts a stored or in-memory cluster at time zero. Its disks are empty, unless the recording includes initial images. */
export async function startAtBeginning(
  databases: StoredCluster | null,
  plan: ClusterStart,
  environment: ClusterEnv,
): Promise<LiveCluster> {
  const { base } = plan;
  if (base !== undefined) environment.onBase(base);
  if (databases === null) {
    const { onRecords } = environment;
    const hosts = memoryHosts({ images: base ?? [] });
    const betweenWindows = savepointHook(hosts, environment);
    return inMemory(await Conductor.start({ ...plan, hosts, onRecords, betweenWindows }));
  }
  const { id, generation } = databases.entry;
  for (const [node, image] of base ?? []) await fillDisk(diskName(id, generation, node), image);
  const recording = { format: RECORDING_FORMAT, ...plan } as const;
  await databases.session.begin(generation, { recording, build: environment.build });
  const parts = clusterParts(databases, environment, []);
  return startOrStop(parts, () =>
    Conductor.start({ ...plan, ...parts.options, hosts: parts.hosts }),
  );
}

/** Starts a new cluster and runs its initial setup, such as loading sample data, without showing it. */
export async function startNew(
  databases: StoredCluster | null,
  plan: ClusterStart,
  environment: ClusterEnv,
  opening: Opening = 'empty',
): Promise<LiveCluster> {
  const cluster = await startAtBeginning(databases, plan, environment);
  await runOpening(cluster.conductor, opening, environment.dialect);
  cluster.noteClock(true);
  return cluster;
}

/**
 * Returns a hook that takes periodic savepoints of an in-memory cluster. Unless `isEager` is set, the first one is
 * delayed by a full checkpoint interval, so that short replays take none.
 */
export function savepointHook(hosts: MemoryHosts, environment: ClusterEnv, isEager = true) {
  const { savepoints, followers, checkpointEvery: every, wallMs } = environment;
  const last = (savepoints.newest?.records ?? 0) + (isEager ? 0 : every);
  const schedule = new CheckpointSchedule({ last, every, bytes: savepoints.newest?.bytes, wallMs });
  const take = (conductor: Conductor): Promise<number> =>
    savepoints.take(conductor, hosts, followers);
  return (conductor: Conductor): Promise<void> | null => schedule.note(conductor, take);
}

export const inMemory = (conductor: Conductor): LiveCluster => ({
  conductor,
  hosts: null,
  noteClock: () => undefined,
  settle: () => null,
  checkpoint: () => null,
  moveToWorkers: () => Promise.resolve(),
  setAdvancing: () => undefined,
  giveUp: () => undefined,
  interrupt: () => undefined,
  stop: () => Promise.resolve(),
});

/**
 * Replays a recording to its end in memory, then stores the disks and continues from there. `onRun` receives the replay's
 * result before anything is stored, and may reject it by throwing.
 */
export async function startFromRecording(
  databases: StoredCluster | null,
  recording: Recording,
  environment: ClusterEnv,
  onRun: (rebased: RebaseResult) => void = () => undefined,
): Promise<LiveCluster> {
  const { base } = recording;
  const replayHosts = memoryHosts({ images: base ?? [] });
  if (base !== undefined) environment.onBase(base);
  const { onRecords } = environment;
  const total = recording.end?.at ?? 0;
  const onProgress = ({ at }: { at: Micros }): Promise<void> =>
    environment.onProgress(Math.min(at, total), total, 'opened');
  const rebased = await rebase(recording, null, {
    hosts: replayHosts,
    onRecords,
    onProgress,
    betweenWindows: savepointHook(replayHosts, environment),
  });
  onRun(rebased);
  const { conductor } = rebased;
  if (databases === null) return inMemory(conductor);
  return storeAndResume(databases, { conductor, hosts: replayHosts }, environment);
}

interface Replayed {
  readonly conductor: Conductor;
  readonly hosts: MemoryHosts;
}

/** Continues in memory with a copy of a replayed cluster, whose records now go to this environment. */
export async function resumeInMemory(
  { conductor, hosts: memory }: Replayed,
  environment: ClusterEnv,
): Promise<LiveCluster> {
  const hosts = memoryHosts({ images: memory.images() });
  const options = {
    ...planOf(conductor.recording()),
    hosts,
    onRecords: environment.onRecords,
    betweenWindows: savepointHook(hosts, environment),
  };
  const saved = clonePlain(await conductor.save());
  return inMemory(await Conductor.load(options, saved, conductor.commands));
}

export function storeRecording(
  { entry, session }: StoredCluster,
  conductor: Conductor,
  build: string,
): Promise<void> {
  const recording = { format: RECORDING_FORMAT, ...planOf(conductor.recording()) } as const;
  return session.begin(
    entry.generation,
    { recording, build },
    conductor.commands,
    conductor.position,
  );
}

/** Stores the recording and disks of a cluster that ran in memory, and continues on those databases. */
export async function storeAndResume(
  databases: StoredCluster,
  { conductor, hosts: memory }: Replayed,
  environment: ClusterEnv,
): Promise<LiveCluster> {
  await storeRecording(databases, conductor, environment.build);
  const disks = disksByName(databases, conductor, memory.images());
  await fillDisks(disks, environment.onFilling);
  return resumeStored(databases, { conductor, disks }, environment);
}

/** Continues a cluster that ran in memory, on databases that already hold its recording and these disks. */
export async function resumeStored(
  databases: StoredCluster,
  { conductor, disks }: { readonly conductor: Conductor; readonly disks: NamedDisks },
  environment: ClusterEnv,
): Promise<LiveCluster> {
  const plan = planOf(conductor.recording());
  const commands = [...conductor.commands];
  const saved = await conductor.save();
  const parts = clusterParts(databases, environment, commands);
  parts.endReplay(commands);
  parts.cacheDisks(disks);
  return startOrStop(parts, () =>
    Conductor.load({ ...plan, ...parts.options, hosts: parts.hosts }, saved, commands),
  );
}
