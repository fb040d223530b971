// Where a node's parts put what they hand out during one step. The parts see a `Sink`; the node takes the output.

import { NONE, pushed } from '../base/lists.ts';
import type { Micros, NodeId } from './ids.ts';
import type { DiskOp, DiskQueue, DiskWrite } from './disk.ts';

/** What a part of a node may do to the world. `M` and `E` are the messages and events that it knows. */
export interface Sink<M, E> {
  /** The node's own clock in this step. */
  readonly now: Micros;
  emit(event: E): void;
  send(to: NodeId, message: M): void;
  /** Returns the write's number, which `persisted` will name. */
  write(queue: DiskQueue, sync: boolean, ops: readonly DiskOp[]): number;
  /** Replaces the timer of that name; null takes it away. */
  timer(name: string, at: Micros | null): void;
}

export interface StepOutput<M, E> {
  readonly events: readonly E[];
  readonly messages: readonly { readonly to: NodeId; readonly message: M }[];
  readonly writes: readonly DiskWrite[];
  readonly timers: readonly { readonly name: string; readonly at: Micros | null }[];
  readonly isLast?: true;
}

export class Outbox<M, E> implements Sink<M, E> {
  now: Micros = 0;
  /** Writes so far: saved with the node. */
  written = 0;
  #events: StepOutput<M, E>['events'] = NONE;
  #messages: StepOutput<M, E>['messages'] = NONE;
  #writes: StepOutput<M, E>['writes'] = NONE;
  #timers: StepOutput<M, E>['timers'] = NONE;
  /** What there was when the node lost its power. */
  #last: StepOutput<M, E> | null = null;

  emit(event: E): void {
    this.#events = pushed(this.#events, event);
  }

  send(to: NodeId, message: M): void {
    this.#messages = pushed(this.#messages, { to, message });
  }

  write(queue: DiskQueue, sync: boolean, ops: readonly DiskOp[]): number {
    this.written += 1;
    this.#writes = pushed(this.#writes, { n: this.written, queue, sync, ops });
    return this.written;
  }

  timer(name: string, at: Micros | null): void {
    this.#timers = pushed(this.#timers, { name, at });
  }

  /** The node loses its power here. What it still does in this step is lost. */
  cutPower(): void {
    this.#last ??= { ...this.#output(), isLast: true };
    this.#clear();
  }

  /** All of this step; the next one starts empty. */
  take(): StepOutput<M, E> {
    const output = this.#last ?? this.#output();
    this.#clear();
    return output;
  }

  #output(): StepOutput<M, E> {
    return {
      events: this.#events,
      messages: this.#messages,
      writes: this.#writes,
      timers: this.#timers,
    };
  }

  #clear(): void {
    this.#events = NONE;
    this.#messages = NONE;
    this.#writes = NONE;
    this.#timers = NONE;
  }
}
