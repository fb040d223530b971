// The state of a running operation. Generators cannot be saved in a checkpoint, so it records every answer that its
// parts receive, and is restored by replaying those answers.

import type { Plain } from '../../base/plain.ts';
import type { Broken } from '../rules/rule.ts';
import { Fibers, type Asked } from './fibers.ts';
import { operation } from './operation.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import type { OpenTxn } from './transaction.ts';
import type { Answer, Wait } from './wait.ts';

interface OperationStart {
  readonly op: number;
  readonly request: ClientRequest;
  readonly txn: OpenTxn | null;
  /** The total time that the operation may spend backing off. */
  readonly maxBackoffMs: number;
  /** The rules that were switched off when the operation began. Later changes do not affect it. */
  readonly broken: Broken;
}

type Reach = Extract<Wait, { type: 'reach' }>;
type ByPart<T> = readonly (readonly [part: number, T])[];

export interface SavedOperation extends OperationStart {
  readonly answers: ByPart<Answer>;
  readonly calls: ByPart<number>;
  readonly sleeps: ByPart<number>;
  readonly held: ByPart<Reach>;
  readonly isReported: boolean;
}

export class RunningOperation {
  readonly #start: OperationStart;
  readonly #parts: Fibers;
  readonly #answers: (readonly [number, Answer])[] = [];
  /** Maps each part that is waiting for a response to the id of its call. */
  readonly calls: Map<number, number>;
  /** Maps each sleeping part to the length of its sleep in milliseconds. */
  readonly sleeps: Map<number, number>;
  /**
   * The parts that reached a trap too early. They are paused until the rest of the commit arrives at the step where the
   * client is to be killed.
   */
  readonly held: Map<number, Reach>;
  /** True once the caller has been given the outcome. Any remaining work is cleanup in the background. */
  isReported = false;

  constructor(start: OperationStart, saved?: SavedOperation) {
    this.#start = start;
    this.#parts = new Fibers(operation(start.request, start.maxBackoffMs, start.txn, start.broken));
    for (const [part, answer] of saved?.answers ?? []) this.feed(part, answer);
    this.calls = new Map(saved?.calls);
    this.sleeps = new Map(saved?.sleeps);
    this.held = new Map(saved?.held);
    if (saved === undefined) return;
    this.isReported = saved.isReported;
    // The replay yields requests that were already carried out before the checkpoint, so they are discarded.
    while (this.#parts.take() !== null);
    this.#parts.takeDropped();
  }

  get op(): number {
    return this.#start.op;
  }

  get request(): ClientRequest {
    return this.#start.request;
  }

  get outcome(): ClientOutcome | null {
    return this.#parts.outcome;
  }

  get isOver(): boolean {
    return this.#parts.isOver;
  }

  feed(part: number, answer: Answer): void {
    this.#answers.push([part, answer]);
    this.#parts.feed(part, answer);
  }

  take(): Asked | null {
    return this.#parts.take();
  }

  takeDropped(): readonly number[] {
    return this.#parts.takeDropped();
  }

  save(): SavedOperation & Plain {
    const saved: SavedOperation = {
      ...this.#start,
      answers: [...this.#answers],
      calls: [...this.calls],
      sleeps: [...this.sleeps],
      held: [...this.held],
      isReported: this.isReported,
    };
    return saved as SavedOperation & Plain;
  }
}
