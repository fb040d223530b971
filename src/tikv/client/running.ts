// The state of a running operation. Generators cannot be saved in a checkpoint, so it records every answer that its
// parts receive, and is restored by replaying those answers.

import type { Plain } from '../../base/plain.ts';
import type { Broken } from '../rules/rule.ts';
import { COMMIT_STEPS, type CommitStep } from './commit-step.ts';
import { Fibers, type FiberRequest } from './fibers.ts';
import { operation } from './operation.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import type { OpenTxn } from './transaction.ts';
import type { WaitResult, Reach } from './wait.ts';

interface OperationStart {
  readonly op: number;
  readonly request: ClientRequest;
  readonly txn: OpenTxn | null;
  /** The total time that the operation may spend backing off. */
  readonly maxBackoffMs: number;
  /** The rules that were switched off when the operation began. Later changes do not affect it. */
  readonly broken: Broken;
}

type ByPart<T> = readonly (readonly [part: number, T])[];

export interface SavedOperation extends OperationStart {
  readonly answers: ByPart<WaitResult>;
  readonly calls: ByPart<number>;
  readonly sleeps: ByPart<number>;
  readonly held: ByPart<Reach>;
  readonly stops: readonly CommitStep[];
  readonly heldAt: Reach | null;
  readonly isReported: boolean;
}

export class RunningOperation {
  readonly #start: OperationStart;
  readonly #parts: Fibers;
  readonly #answers: (readonly [number, WaitResult])[] = [];
  /** Maps each part that is waiting for a response to the id of its call. */
  readonly calls: Map<number, number>;
  /** Maps each sleeping part to the length of its sleep in milliseconds. */
  readonly sleeps: Map<number, number>;
  /**
   * The fibers that are paused at a commit step. They are waiting for the `continue` console command, or for the other
   * fibers to reach the step at which the client will be killed.
   */
  readonly held: Map<number, Reach>;
  /** The steps that a step-by-step commit has not passed yet. Other operations have none. */
  stops: readonly CommitStep[];
  /** The step at which the commit is waiting for the `continue` console command, or null if it is not paused. */
  heldAt: Reach | null;
  /** True once the caller has been given the outcome. Any remaining work is cleanup in the background. */
  isReported = false;

  constructor(start: OperationStart, saved?: SavedOperation) {
    this.#start = start;
    this.#parts = new Fibers(operation(start.request, start.maxBackoffMs, start.txn, start.broken));
    for (const [part, answer] of saved?.answers ?? []) this.feed(part, answer);
    this.calls = new Map(saved?.calls);
    this.sleeps = new Map(saved?.sleeps);
    this.held = new Map(saved?.held);
    this.stops = saved?.stops ?? ('stepwise' in start.request ? COMMIT_STEPS : []);
    this.heldAt = saved?.heldAt ?? null;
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

  /** Returns whether a fiber that reaches this step has to wait for the `continue` console command. */
  stopsAt({ step, isCheck = false }: Reach): boolean {
    // With `primaryFirst` switched off, the secondaries commit before the primary. Pausing them would hide that bug.
    const isAhead = step === 'before-secondary-commit' && this.stops.includes('before-answer');
    return this.stops.includes(step) && !isCheck && !isAhead;
  }

  feed(part: number, answer: WaitResult): void {
    this.#answers.push([part, answer]);
    this.#parts.feed(part, answer);
  }

  take(): FiberRequest | null {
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
      stops: this.stops,
      heldAt: this.heldAt,
      isReported: this.isReported,
    };
    return saved as SavedOperation & Plain;
  }
}
