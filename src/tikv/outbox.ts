// Collects the events, messages, disk writes and timers that a node produces during one step. The node's components write
// to a `Sink`, and the node takes the result when the step ends.

import { NONE, pushed } from '../base/lists.ts';
import type { Micros, NodeId } from './ids.ts';
import type { DiskOp, DiskQueue, DiskWrite, Sync } from './disk.ts';

/** The interface through which a node's components produce output. `M` and `E` are their message and event types. */
export interface Sink<M, E> {
  /** The node's own clock in this step. */
  readonly now: Micros;
  emit(event: E): void;

  send(to: NodeId, message: M): void;
  /** Queues a disk write and returns its number. Unless `sync` is false, a `persisted` input later reports that number. */
  write(queue: DiskQueue, sync: Sync, ops: readonly DiskOp[]): number;
  /** Sets the named timer, replacing any earlier one. A null time cancels it. */
  timer(name: string, at: Micros | null): void;
}

export interface StepOutput<M, E> {
  readonly events: readonly E[];
  readonly messages: readonly { readonly to: NodeId; readonly message: M }[];
  readonly writes: readonly DiskWrite[];
  readonly timers: readonly { readonly name: string; readonly at: Micros | null }[];
  readonly isLast?: true;
}

const emptyOutput = <M, E>(): {
  -readonly [Part in keyof StepOutput<M, E>]: StepOutput<M, E>[Part];
} => ({ events: NONE, messages: NONE, writes: NONE, timers: NONE });

export class Outbox<M, E> implements Sink<M, E> {
  now: Micros = 0;
  /** The number of writes so far. It is saved with the node. */
  written = 0;
  #output = emptyOutput<M, E>();
  /** The output as it was when the node lost power. */
  #outputAtPowerLoss: StepOutput<M, E> | null = null;

  /** The events of this step so far. */
  get events(): readonly E[] {
    return this.#output.events;
  }

  emit(event: E): void {
    this.#output.events = pushed(this.#output.events, event);
  }

  /** Emits several events. The outbox takes ownership of the array, so the caller must not reuse it. */
  emitAll(events: readonly E[]): void {
    if (this.#output.events.length === 0) this.#output.events = events;
    else for (let i = 0; i < events.length; i++) this.emit(events[i]!);
  }

  send(to: NodeId, message: M): void {
    this.#output.messages = pushed(this.#output.messages, { to, message });
  }

  write(queue: DiskQueue, sync: Sync, ops: readonly DiskOp[]): number {
    this.written += 1;
    this.#output.writes = pushed(this.#output.writes, {
      n: this.written,
      queue,
      sync: sync === true,
      awaited: sync !== false,
      ops,
    });
    return this.written;
  }

  timer(name: string, at: Micros | null): void {
    this.#output.timers = pushed(this.#output.timers, { name, at });
  }

  /** Simulates a power loss. Any further output in this step is discarded. */
  cutPower(): void {
    this.#outputAtPowerLoss ??= { ...this.#output, isLast: true };
    this.#output = emptyOutput();
  }

  /** Returns this step's output and resets the outbox. */
  take(): StepOutput<M, E> {
    const output = this.#outputAtPowerLoss ?? this.#output;
    this.#output = emptyOutput();
    return output;
  }
}
