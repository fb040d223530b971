// The interface of a node: a synchronous state machine that accepts any input in any state. It takes one input and
// returns events, messages, writes and timers. Its only clock is `now`, and its only source of randomness is its own
// stream. It never waits, because results arrive as later inputs, and it never mutates what it has returned.

import type { Plain } from '../../base/plain.ts';
import type { Rng } from '../../base/rng.ts';
import type { Settings } from '../config.ts';
import type { DiskImage, DiskQueue } from '../disk.ts';
import type { Micros, NodeId } from '../ids.ts';
import type { StepOutput } from '../outbox.ts';
import type { NodeCommand } from './command.ts';
import type { TikvEvent } from './event.ts';
import type { NodeMessage } from './message.ts';

export { DISK_STORES } from '../disk.ts';
export type { DiskImage, DiskKey, DiskOp, DiskQueue, DiskStore, DiskWrite } from '../disk.ts';

export type NodeInput = Stimulus & {
  /** The time on the node's own clock. */
  readonly now: Micros;
  /** The wall-clock time, given to members of a PD group. Their `now` is a monotonic clock, which leases require. */
  readonly wall?: Micros;
};

type Stimulus =
  | { readonly type: 'boot'; readonly disk: DiskImage }
  | { readonly type: 'command'; readonly command: NodeCommand }
  | { readonly type: 'message'; readonly from: NodeId; readonly message: NodeMessage }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'persisted'; readonly queue: DiskQueue; readonly n: number }
  /** A message could not be delivered because there is no connection. This arrives at least one link latency after the send. */
  | { readonly type: 'send-failed'; readonly to: NodeId; readonly message: NodeMessage };

/** Sets the named timer, replacing any earlier one. `at` is a future time on the node's clock, or null to cancel the timer. */
export interface TimerRequest {
  readonly name: string;
  readonly at: Micros | null;
}

export interface NodeOutput extends StepOutput<NodeMessage, TikvEvent> {
  /** True if a command makes the node lose power in this step. */
  readonly isLast?: true;
  /** The reason the node cannot continue, if it panicked. `isLast` is then set too. */
  readonly panic?: string;
}

/** The options that every kind of node takes. */
export interface CommonNodeOptions {
  readonly id: NodeId;
  readonly settings: Settings;
  readonly rng: Rng;
  /** The rules that are switched off or replaced when the node starts. */
  readonly broken: readonly string[];
}

export interface Node {
  readonly id: NodeId;
  step(input: NodeInput): NodeOutput;
  /** Called after this timer fired and rearmed itself. Returns how many more times it would fire with no other effect. */
  idleTicks?(timer: string): number;
  /** Accounts for `count` idle ticks without running them. The next input is one more idle tick. */
  skipTicks?(count: number): void;
  /** Returns a copy of the whole state as plain data, from which `createNode` can resume identically. */
  save(): Plain;
}
