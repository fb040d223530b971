// Reads a node's disk at any moment of a recording, including writes that are not synced yet. Unsynced writes have no
// event, and adding one would change every hash, so the inspector replays the recording in memory and reads that copy.
// It never touches the running cluster.

import { workQueue } from '../base/work-queue.ts';
import { clonePlain, type Plain } from '../base/plain.ts';
import { sizeOf } from '../base/size.ts';
import type { DiskImage, DiskOp } from '../tikv/disk.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import { Conductor } from './conductor.ts';
import type { DiskState } from './disk.ts';
import type { Hosts } from './host.ts';
import { MemoryDisk } from './memory-disk.ts';
import { NodeLoop } from './node-loop.ts';
import { planOf, type Recording } from './recording.ts';
import { replayOn, replayOnTo, type Cut } from './replay.ts';
import { newestWithin, spacingAfter } from './savepoint-spacing.ts';

export interface InspectedDisk {
  /** The contents that would survive a power cut at this moment. */
  readonly durable: DiskImage;
  /** The contents as the node sees them, including its unsynced writes. */
  readonly written: DiskImage;
}

/** A saved state from which a replay can resume. */
export interface InspectorCheckpoint {
  readonly at: Micros;
  /** The length of the journal at the checkpoint. */
  readonly records: number;
  /** The number of commands issued before the checkpoint. */
  readonly commands: number;
  readonly conductor: Plain;
  readonly disks: NonNullable<Recording['base']>;
  /** The approximate size. */
  readonly bytes: number;
}

export interface InspectorOptions {
  /** Returns the running cluster's latest checkpoint before `at`, if it has one. */
  readonly pointBefore?: (at: Micros) => InspectorCheckpoint | null;
  /** Called periodically during a long replay. It may yield the thread. */
  readonly onProgress?: () => Promise<void>;
}

/** The fewest records between the inspector's own checkpoints, which keep replays short when stepping backward. */
const CHECKPOINT_EVERY = 4000;
/** Their total size. The newest is kept even if it is larger. */
const CHECKPOINT_BYTES_MAX = 8 * 2 ** 20;

class InspectedHosts implements Hosts {
  readonly disks: Map<NodeId, MemoryDisk>;
  readonly loops = new Map<NodeId, NodeLoop>();

  constructor(images: InspectorCheckpoint['disks']) {
    this.disks = new Map(images.map(([node, image]) => [node, new MemoryDisk(image)]));
  }

  readonly start: Hosts['start'] = (boot, saved) => {
    const disk = this.disks.get(boot.node) ?? new MemoryDisk();
    const loop =
      saved === undefined ? new NodeLoop(boot, disk) : NodeLoop.resumeFrom(boot, disk, saved);
    this.disks.set(boot.node, disk);
    this.loops.set(boot.node, loop);
    return { run: (request) => loop.run(request), stop: () => void this.loops.delete(boot.node) };
  };

  wipe(node: NodeId): void {
    this.disks.delete(node);
  }
}

/** The disk's unsynced operations, oldest first per queue. The two queues share no rows, so either can go first. */
const unsyncedOps = ({ unflushed, pending }: Readonly<DiskState>): DiskOp[] =>
  [unflushed, ...Object.values(pending).map(({ writes, first }) => writes.slice(first))]
    .flat()
    .flatMap(({ write }) => write.ops);

interface ReplayedCopy {
  readonly conductor: Conductor;
  readonly hosts: InspectedHosts;
  /** The point in the recording that this copy was last replayed to. */
  readonly cut: Cut;
}

/** Inspects the disks of a single run. Its recording may grow between calls, but must not be replaced. */
export class DiskInspector {
  readonly #options: InspectorOptions;
  #copy: ReplayedCopy | null = null;
  #checkpoints: readonly InspectorCheckpoint[] = [];
  /** Settles when the latest inspection ends, so that inspections run one at a time. */
  readonly #inTurn = workQueue();

  constructor(options: InspectorOptions = {}) {
    this.#options = options;
  }

  /** Returns a node's disk at `cut`, or at the end of the recording if `cut` is null. A missing disk is returned as empty. */
  inspect(recording: Recording, cut: Cut | null, node: NodeId): Promise<InspectedDisk> {
    return this.#inTurn(async () => {
      const { disks, loops } = await this.#replay(recording, cut);
      const durable = disks.get(node)?.load() ?? {};
      const loop = loops.get(node);
      const ops = loop === undefined ? [] : unsyncedOps(loop.disk);
      if (ops.length === 0) return { durable, written: durable };
      const written = new MemoryDisk(durable);
      written.commit(ops);
      return { durable, written: written.load() };
    });
  }

  async #replay(recording: Recording, past: Cut | null): Promise<InspectedHosts> {
    const cut = past ?? { at: recording.end?.at ?? 0, records: null };
    const { conductor, hosts } = await this.#copyBefore(recording, cut);
    // Clear the cached copy first, because if the replay throws, its position is unknown.
    this.#copy = null;
    if (past === null) await replayOn(conductor, recording, this.#options);
    else await replayOnTo(conductor, recording, past, this.#options);
    this.#copy = { conductor, hosts, cut };
    return hosts;
  }

  /** Returns a cluster to replay from: the cached copy, unless it is already past `cut` or a checkpoint is closer. */
  async #copyBefore(recording: Recording, cut: Cut): Promise<Omit<ReplayedCopy, 'cut'>> {
    const point = [...this.#checkpoints, this.#options.pointBefore?.(cut.at) ?? []]
      .flat()
      .filter(({ at }) => at < cut.at)
      .toSorted((a, b) => b.records - a.records)[0];
    const copy = this.#copy;
    if (copy !== null && !hasPassed(copy, cut) && copy.conductor.records >= (point?.records ?? 0))
      return copy;
    const hosts = new InspectedHosts(point?.disks ?? recording.base ?? []);
    let last = point ?? { records: 0, bytes: 0 };
    const betweenWindows = (conductor: Conductor): Promise<void> | null => {
      if (conductor.records < last.records + spacingAfter(last.bytes, CHECKPOINT_EVERY))
        return null;
      return this.#saveCheckpoint(conductor, hosts).then((saved) => void (last = saved));
    };
    const options = { ...planOf(recording), hosts, betweenWindows };
    if (point === undefined) return { hosts, conductor: await Conductor.start(options) };
    const commands = recording.commands.slice(0, point.commands);
    return {
      hosts,
      conductor: await Conductor.load(options, clonePlain(point.conductor), commands),
    };
  }

  async #saveCheckpoint(conductor: Conductor, hosts: InspectedHosts): Promise<InspectorCheckpoint> {
    const contents = {
      at: conductor.now,
      records: conductor.records,
      commands: conductor.commands.length,
      conductor: clonePlain(await conductor.save()),
      disks: [...hosts.disks].map(([node, disk]) => [node, disk.load()] as const),
    };
    const point = { ...contents, bytes: sizeOf(contents) };
    const points = [...this.#checkpoints, point];
    this.#checkpoints = newestWithin(points, CHECKPOINT_BYTES_MAX, ({ bytes }) => bytes);
    return point;
  }
}

const hasPassed = ({ conductor, cut: last }: ReplayedCopy, { at, records }: Cut): boolean =>
  last.at > at || (last.at === at && (last.records ?? conductor.records) > (records ?? Infinity));
