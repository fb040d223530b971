// Caches the outcomes of transactions whose locks the client met. (client-go: txnkv/txnlock/lock_resolver.go saveResolved)

import type { TxnOutcome } from './wait.ts';

/** The maximum number of outcomes that a client caches. (client-go: ResolvedCacheSize) */
const RESOLVED_CACHE_SIZE = 2048;

export class ClientMemory {
  /** Ordered oldest first. */
  readonly #outcomes: Map<number, TxnOutcome>;

  constructor(saved: readonly TxnOutcome[] = []) {
    this.#outcomes = new Map(saved.map((outcome) => [outcome.startTs, outcome]));
  }

  learnOutcome(outcome: TxnOutcome): void {
    this.#outcomes.set(outcome.startTs, outcome);
    const [oldest] = this.#outcomes.keys();
    if (this.#outcomes.size > RESOLVED_CACHE_SIZE && oldest !== undefined)
      this.#outcomes.delete(oldest);
  }

  forgetOutcome(startTs: number): void {
    this.#outcomes.delete(startTs);
  }

  outcomeOf(startTs: number): TxnOutcome | null {
    return this.#outcomes.get(startTs) ?? null;
  }

  save(): TxnOutcome[] {
    return [...this.#outcomes.values()];
  }
}
