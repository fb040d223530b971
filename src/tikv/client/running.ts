// An operation under way: its parts, what each of them waits for, and all answers so far, from which it is built again.

import type { Plain } from '../../base/plain.ts';
import type { Broken } from '../rules/rule.ts';
import { Fibers, type Asked } from './fibers.ts';
import { operation } from './operation.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import type { OpenTxn } from './transaction.ts';
import type { Answer, Wait } from './wait.ts';

interface Begun {
  readonly op: number;
  readonly request: ClientRequest;
  readonly txn: OpenTxn | null;
  /** Milliseconds. */
  readonly patience: number;
  /** Rules that are broken on purpose, from its beginning to its end. */
  readonly broken: Broken;
}

type Reach = Extract<Wait, { type: 'reach' }>;
type ByPart<T> = readonly (readonly [part: number, T])[];

export interface SavedOperation extends Begun {
  readonly answers: ByPart<Answer>;
  readonly calls: ByPart<number>;
  readonly sleeps: ByPart<number>;
  readonly held: ByPart<Reach>;
  readonly isReported: boolean;
}

export class RunningOperation {
  readonly #begun: Begun;
  readonly #parts: Fibers;
  readonly #answers: (readonly [number, Answer])[] = [];
  /** By part, the call whose answer it waits for. */
  readonly calls: Map<number, number>;
  /** By part, the milliseconds that it sleeps. */
  readonly sleeps: Map<number, number>;
  /** Parts that wait at a step where the client is to be killed. */
  readonly held: Map<number, Reach>;
  /** The caller has its outcome. Any remaining work is cleanup in the background. */
  isReported = false;

  constructor(begun: Begun, saved?: SavedOperation) {
    this.#begun = begun;
    this.#parts = new Fibers(operation(begun.request, begun.patience, begun.txn, begun.broken));
    for (const [part, answer] of saved?.answers ?? []) this.feed(part, answer);
    this.calls = new Map(saved?.calls);
    this.sleeps = new Map(saved?.sleeps);
    this.held = new Map(saved?.held);
    if (saved === undefined) return;
    this.isReported = saved.isReported;
    // All of that was asked before it was saved.
    while (this.#parts.take() !== null);
    this.#parts.takeDropped();
  }

  get op(): number {
    return this.#begun.op;
  }

  get request(): ClientRequest {
    return this.#begun.request;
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
      ...this.#begun,
      answers: [...this.#answers],
      calls: [...this.calls],
      sleeps: [...this.sleeps],
      held: [...this.held],
      isReported: this.isReported,
    };
    return saved as SavedOperation & Plain;
  }
}
