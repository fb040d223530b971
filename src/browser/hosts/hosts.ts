// Runs a cluster's nodes in a browser: each in its own worker, or all in this thread (at high speed, on low-end machines,
// and in browsers without nested workers). Each node has its own database either way. A worker crash is detected when its
// lock is released. (determinism.md#disk-commits, #power-cuts, #crashed-workers, #one-owner)
// Untranslated file: the reason a node’s thread ended is only used in bug reports.

import type { Plain } from '../../base/plain.ts';
import {
  HostDied,
  type Boot,
  type Hosts,
  type NodeHost,
  type RunRequest,
  type RunResult,
} from '../../sim/host.ts';
import type { InputKey } from '../../sim/input-key.ts';
import { NodeLoop } from '../../sim/node-loop.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { DatabaseWatch } from '../storage/database-watch.ts';
import type { DiskLog } from '../storage/disk-log.ts';
import { diskName, type IdbDisk } from '../storage/idb-disk.ts';
import {
  IdbNode,
  committedUpTo,
  openDisk,
  type NodeAnswer,
  type DiskLocation,
} from './idb-node.ts';
import type { Locks, Release } from '../storage/locks.ts';
import { deleteDatabase, reportIfSlow } from '../protocol/database-requests.ts';
import { connect, type Caller, type Port } from '../protocol/rpc.ts';
import { DamagedData, reasonOf } from '../protocol/open-database.ts';
import { awaitStartup } from '../protocol/worker-startup.ts';

/** The RPC methods that a node's worker serves (node.worker.ts). */
export interface NodeCalls {
  /** Resolves once the worker has started. */
  greet(): void;
  start(boot: Boot, place: DiskLocation, saved?: Plain): void;
  run(request: RunRequest): NodeAnswer;
  /** Acquires the named Web Lock and holds it until the worker terminates. */
  hold(name: string): void;
  held(): ReadonlySet<string>;
}

/** A worker that runs one node. */
export interface NodeThread extends Port {
  terminate(): void;
  addEventListener(type: 'message' | 'error', listener: (event: MessageEvent) => void): void;
}

export interface HostsOptions {
  readonly cluster: string;
  readonly generation: number;
  readonly locks: Locks;
  readonly watch: DatabaseWatch;
  /** Creates a worker for a node. If null, nodes run in this thread. */
  readonly spawn: (() => NodeThread) | null;
  /** Returns the disk epoch (restart count) for a node that starts now (idb-disk.ts). */
  readonly era: (node: NodeId) => number;
  /** True while the cluster is being opened. A node's failure to start then fails the open, and is not a crash. */
  readonly opening: () => boolean;
  /** Called when a node dies unexpectedly. The simulation's conductor also gets a `HostDied` on its next request. */
  readonly onDeath: (node: NodeId, reason: string, storageFull: boolean) => void;
}

export interface BrowserHosts extends Hosts {
  /** If set, nodes started from now on run in this thread and share this log. If null, each node commits its own writes. */
  log: DiskLog | null;
  /** Starts workers for this many nodes in advance, so that the nodes can start without delay. */
  prepare(count: number): Promise<void>;
  /** The nodes that currently run in their own workers. */
  workers(): NodeId[];
  /** Terminates a node's worker without warning, as a browser crash would. Returns false if the node has no worker. */
  terminate(node: NodeId): boolean;
  stop(): Promise<void>;
}

/** Thrown when a node fails to start while its cluster is being opened. */
export class CannotStart extends Error {
  override readonly name = 'CannotStart';
}

interface RunningNode extends NodeHost {
  readonly terminate?: () => void;
}

export function browserHosts(options: HostsOptions): BrowserHosts {
  const running = new Map<NodeId, RunningNode>();
  const createdDisks = new Set<string>();
  /** Workers that have started but have no node yet. */
  const prepared: NodeThread[] = [];
  let isStopped = false;
  const diskNameOf = (node: NodeId, diskGeneration: number) =>
    diskName(options.cluster, options.generation, node, diskGeneration);
  const hosts: BrowserHosts = {
    log: null,
    async prepare(count) {
      const { spawn } = options;
      if (spawn === null) return;
      const starting = Array.from({ length: count - prepared.length }, () => startThread(spawn));
      for (const thread of await Promise.all(starting))
        if (isStopped) thread?.terminate();
        else if (thread !== null) prepared.push(thread);
    },
    async start(boot, saved) {
      const name = diskNameOf(boot.node, boot.generation);
      const place = { name, era: options.era(boot.node), exists: createdDisks.has(name), options };
      try {
        const host = await startNode(boot, place, saved);
        createdDisks.add(name);
        running.set(boot.node, host);
        await options.watch.add(name);
        return {
          run: (request) => host.run(request),
          stop: () => {
            if (running.get(boot.node) === host) running.delete(boot.node);
            return host.stop();
          },
        };
      } catch (error) {
        if (error instanceof DamagedData && options.opening()) throw error;
        const reason = reasonOf(error);
        if (options.opening()) throw new CannotStart(`${boot.node}: ${reason}`);
        options.onDeath(boot.node, reason, false);
        throw new HostDied(boot.node, reason, null);
      }
    },
    async wipe(node, diskGeneration) {
      createdDisks.delete(diskNameOf(node, diskGeneration));
      options.watch.remove(diskNameOf(node, diskGeneration));
      await deleteDatabase(diskNameOf(node, diskGeneration));
    },
    workers: () =>
      [...running].filter(([, host]) => host.terminate !== undefined).map(([node]) => node),
    terminate(node) {
      const terminate = running.get(node)?.terminate;
      terminate?.();
      return terminate !== undefined;
    },
    async stop() {
      isStopped = true;
      for (const thread of prepared.splice(0)) thread.terminate();
      await Promise.all([...running.values()].map(async (host) => host.stop()));
      running.clear();
    },
  };
  const startNode = async (
    boot: Boot,
    place: NodeStartOptions,
    saved?: Plain,
  ): Promise<RunningNode> => {
    const { log } = hosts;
    if (log !== null) return reportIfSlow(place.name, startWithLog(boot, { ...place, log }, saved));
    const { spawn } = options;
    // Check a prepared worker again, because the browser may have terminated it in the meantime.
    const thread = spawn && (await startThread(() => prepared.shift() ?? spawn()));
    const starting =
      thread === null
        ? startHere(boot, place, saved)
        : startWorker(boot, { ...place, thread }, saved);
    return reportIfSlow(place.name, starting);
  };
  return hosts;
}

/** Starts a worker and waits for it to respond. Returns null if the browser blocks it or its script never runs. */
export async function startThread(spawn: () => NodeThread): Promise<NodeThread | null> {
  try {
    const thread = spawn();
    const caller = connect<NodeCalls>(thread);
    const hasStarted = await awaitStartup(thread, caller.call.greet());
    caller.abandon();
    return hasStarted ? thread : null;
  } catch {
    return null;
  }
}

interface NodeStartOptions extends DiskLocation {
  readonly options: HostsOptions;
}

/** Starts a node in this thread alongside the others. It responds synchronously, and its writes go through the shared log. */
async function startWithLog(
  boot: Boot,
  { log, options, ...place }: NodeStartOptions & { readonly log: DiskLog },
  saved?: Plain,
): Promise<RunningNode> {
  const release = await options.locks.hold(place.name);
  let opened: IdbDisk | null = null;
  try {
    const disk = await openDisk(place);
    opened = disk;
    const backend = log.attach(disk);
    const loop =
      saved === undefined ? new NodeLoop(boot, backend) : NodeLoop.resumeFrom(boot, backend, saved);
    let ended = false;
    return {
      run(request) {
        if (ended) throw new HostDied(boot.node, ENDED, null);
        return loop.run(request);
      },
      async stop() {
        if (ended) return;
        ended = true;
        await log.detach(disk).finally(release);
      },
    };
  } catch (error) {
    opened?.close();
    release();
    throw error;
  }
}

const ENDED = 'It has ended.';

/** Starts a node in this thread, without the shared log. */
async function startHere(boot: Boot, place: NodeStartOptions, saved?: Plain): Promise<RunningNode> {
  const { options, ...disk } = place;
  const node = await IdbNode.start(boot, { ...disk, locks: options.locks }, saved);
  let ended = false;
  return {
    async run(request) {
      if (ended) throw new HostDied(boot.node, ENDED, null);
      const answer = await node.run(request);
      if (answer.ok) return resultOf(answer, place);
      ended = true;
      node.stop();
      options.onDeath(boot.node, answer.reason, answer.storageFull);
      throw new HostDied(
        boot.node,
        answer.reason,
        await committedUpTo(place, windowStartOf(request)),
      );
    },
    stop() {
      if (!ended) node.stop();
      ended = true;
    },
  };
}

function resultOf(
  answer: NodeAnswer & { ok: true },
  { name, options }: NodeStartOptions,
): RunResult {
  if (answer.isDiskLost) options.watch.report({ kind: 'lost', where: name });
  return answer.result;
}

const windowStartOf = (request: RunRequest): InputKey | null =>
  request.type === 'window' ? request.from : null;

/** Hosts a node in its own worker. */
class WorkerHost implements RunningNode {
  readonly #node: NodeId;
  readonly #place: NodeStartOptions;
  readonly #thread: NodeThread;
  readonly #caller: Caller<NodeCalls>;
  /** Resolves once the worker has ended and this thread has acquired the node's lock. */
  #lockAfterExit: Promise<Release> | null = null;
  #stopping = false;
  #deathReason: string | null = null;

  constructor(node: NodeId, place: NodeStartOptions, thread: NodeThread) {
    this.#node = node;
    this.#place = place;
    this.#thread = thread;
    this.#caller = connect<NodeCalls>(thread);
    thread.addEventListener('error', (event) => {
      this.#die((event as unknown as ErrorEvent).message || 'Its thread could not be started.');
    });
  }

  async start(boot: Boot, saved?: Plain): Promise<void> {
    try {
      const { name, era, exists } = this.#place;
      await this.#caller.call.start(boot, { name, era, exists }, saved);
    } catch (error) {
      this.#stopping = true;
      this.#thread.terminate();
      throw error;
    }
    // Detect the worker's death by queuing for its lock. Skip this if the lock is not visible from this thread, either
    // because Web Locks are unavailable or because the worker uses a different set (worker-locks.ts).
    if (!(await this.#place.options.locks.held()).has(this.#place.name)) return;
    this.#lockAfterExit = this.#place.options.locks.hold(this.#place.name);
    void this.#lockAfterExit.then(() => this.#die('Its thread ended without an error message.'));
  }

  async run(request: RunRequest): Promise<RunResult> {
    let answer: NodeAnswer;
    try {
      answer = await reportIfSlow(this.#place.name, this.#caller.call.run(request));
    } catch {
      answer = { ok: false, reason: this.#deathReason ?? ENDED, storageFull: false };
    }
    if (answer.ok) return resultOf(answer, this.#place);
    this.#die(answer.reason, answer.storageFull);
    await this.#end();
    throw new HostDied(
      this.#node,
      answer.reason,
      await committedUpTo(this.#place, windowStartOf(request)),
    );
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    this.#caller.fail(new Error(ENDED));
    await this.#end();
  }

  readonly terminate = (): void => {
    this.#thread.terminate();
  };

  #die(reason: string, storageFull = false): void {
    if (this.#stopping || this.#deathReason !== null) return;
    this.#deathReason = reason;
    this.#caller.fail(new Error(reason));
    this.#place.options.onDeath(this.#node, reason, storageFull);
  }

  /** Terminates the worker and waits until its disk is released. */
  async #end(): Promise<void> {
    this.#thread.terminate();
    if (this.#lockAfterExit === null) return;
    const release = await reportIfSlow(this.#place.name, this.#lockAfterExit);
    release();
  }
}

async function startWorker(
  boot: Boot,
  { thread, ...place }: NodeStartOptions & { readonly thread: NodeThread },
  saved?: Plain,
): Promise<RunningNode> {
  const host = new WorkerHost(boot.node, place, thread);
  await host.start(boot, saved);
  return host;
}
