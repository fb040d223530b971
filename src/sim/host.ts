// Defines the interface between the conductor (the simulation's driver) and a host, which runs one node. A host can be a
// dedicated worker with IndexedDB, or run in the conductor's worker or in Node.js. Every host runs sim/node-loop.ts and
// produces the same journal.

import type { Settings } from '../tikv/config.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { NodeCommand } from '../tikv/node/command.ts';
import type { TikvEvent } from '../tikv/node/event.ts';
import type { NodeMessage } from '../tikv/node/message.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { DiskImage, DiskOp } from '../tikv/node/node.ts';
import type { Plain } from '../base/plain.ts';
import type { NodeClock } from './clock.ts';
import type { DiskFault } from './disk.ts';
import type { SimEvent } from './event.ts';
import type { InputKey } from './input-key.ts';
import type { RecordId } from './record-id.ts';

/** The parameters for starting a node. `generation` identifies its disk, and increases when the disk is destroyed. */
export interface Boot {
  readonly node: NodeId;
  readonly seed: number;
  readonly incarnation: number;
  readonly generation: number;
  readonly settings: Settings;
  /** The cluster's initial number of stores. */
  readonly stores: number;
  /** A store's or a client's location labels. */
  readonly labels: readonly StoreLabel[];
  /** Rules that are broken on purpose. */
  readonly broken: readonly string[];
  /** The node's clock and disk, including their faults, persist across restarts. */
  readonly clock: NodeClock;
  readonly diskFault: DiskFault;
  /** Virtual time of the boot, and the number of the node's next record. */
  readonly at: Micros;
  readonly nextRecord: number;
}

/** A message that reaches a node at `key` or, if `word` is true, a notice that a message to `from` was undeliverable. */
export interface Arrival {
  readonly word: boolean;
  readonly key: InputKey;
  readonly from: NodeId;
  readonly message: NodeMessage;
  /** The `network/sent` record of the message. */
  readonly sent: RecordId;
}

/** Restarts the random number generators of the node and its disk from this seed. */
export interface Reseed {
  readonly type: 'reseed';
  readonly seed: number;
}

/** A request from the conductor to a node's loop. Each gets one `RunResult`. */
export type RunRequest =
  /** Starts the node from its disk. This is the first request after every start or restart. */
  | { readonly type: 'boot'; readonly cause: RecordId }
  /** Processes all inputs before `until`: these arrivals, plus the node's own timers and disk completions. */
  | {
      readonly type: 'window';
      readonly from: InputKey;
      readonly until: InputKey;
      readonly arrivals: readonly Arrival[];
    }
  | {
      readonly type: 'command';
      readonly key: InputKey;
      readonly command: NodeCommand;
      readonly cause: RecordId;
    }
  | Reseed
  | { readonly type: 'pause' }
  /** Resumes a paused node, which processes its backlog in order: these arrivals, expired timers and completed writes. */
  | { readonly type: 'resume'; readonly key: InputKey; readonly arrivals: readonly Arrival[] }
  /** From `at` on, the clock has this offset from virtual time and this drift. */
  | { readonly type: 'skew'; readonly at: Micros; readonly offset: Micros; readonly ppm: number }
  | { readonly type: 'disk'; readonly at: Micros; readonly fault: DiskFault }
  /** Returns the complete state of the node and its loop as plain data. */
  | { readonly type: 'save' };

/** The effects of one input. Inputs without effects are omitted. */
export interface StepResult {
  readonly key: InputKey;
  readonly cause: RecordId | null;
  /** The first record number. Records are numbered in the order `durable`, `events`, `started`, `messages`. */
  readonly firstRecord: number;
  /** Set if the input was the completion of a synced write. */
  readonly durable: SimEvent | null;
  readonly events: readonly TikvEvent[];
  /** The synced writes that the input started. */
  readonly started: readonly SimEvent[];
  readonly messages: readonly { readonly to: NodeId; readonly message: NodeMessage }[];
}

export interface RunResult {
  readonly steps: readonly StepResult[];
  /** The key of the node's next internal input, or null if there is none. */
  readonly next: InputKey | null;
  /** The last input that was processed, or null if there was none. */
  readonly last: InputKey | null;
  /** Set if the node went down at this input. It processes nothing afterward. */
  readonly end: {
    readonly key: InputKey;
    readonly cause: RecordId | null;
    /** The error that the node threw, or null if a command made it lose power. */
    readonly bug: string | null;
  } | null;
  /** The number of the node's next record. */
  readonly nextRecord: number;
  /** The node's saved state. Set only in response to a `save` request. */
  readonly saved?: Plain;
  /** Only for `boot`: the hash of the disk image that the node read. */
  readonly digest?: string;
}

/** Thrown if a host dies or cannot commit to its disk. `kept` is set if the last window's writes did reach the disk. */
export class HostDied extends Error {
  override readonly name = 'HostDied';
  readonly node: NodeId;
  readonly kept: InputKey | null;

  constructor(node: NodeId, reason: string, kept: InputKey | null) {
    super(`${node}: ${reason}`);
    this.node = node;
    this.kept = kept;
  }
}

export interface NodeHost {
  run(request: RunRequest): RunResult | Promise<RunResult>;
  /** A fast path for a window that contains only the node's next timer. Only in-memory hosts have it. */
  fireTimer?(key: InputKey): RunResult;
  /** Lets an in-memory host skip many idle ticks at once. */
  readonly idle?: {
    /** Returns the time until which the node has no internal inputs other than idle ticks. */
    until(): Micros;
    /** Skips the idle ticks up to `end`, with the same result as running them. There must be at least one. */
    pass(end: Micros): RunResult;
  };
  /** Simulates a power loss, discarding everything that is not durable. */
  stop(): void | Promise<void>;
}

/** Creates hosts and preserves each node's disk across restarts. */
export interface Hosts {
  /** If `saved` (the result of a `save` request) is given, the node resumes from it instead of booting. */
  start(boot: Boot, saved?: Plain): NodeHost | Promise<NodeHost>;
  /** Permanently deletes the node's disk. */
  wipe(node: NodeId, generation: number): void | Promise<void>;
}

/** Stores a disk's durable image. There is one `commit` per window, with all the writes that became durable in it. */
export interface DiskBackend {
  load(): DiskImage | Promise<DiskImage>;
  commit(
    ops: readonly DiskOp[],
    window: { readonly from: InputKey; readonly to: InputKey },
  ): void | Promise<void>;
}
