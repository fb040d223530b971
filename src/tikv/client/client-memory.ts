// Caches the outcomes of transactions whose locks a client has encountered. (client-go: txnkv/txnlock/lock_resolver.go
// saveResolved)

import type { Fate } from './wait.ts';

/** The maximum number of outcomes that a client caches. (client-go: ResolvedCacheSize) */
const FATES_KEPT = 2048;

export class ClientMemory {
  /** Ordered oldest first. */
  readonly #fates: Map<number, Fate>;

  constructor(saved: readonly Fate[] = []) {
    this.#fates = new Map(saved.map((fate) => [fate.startTs, fate]));
  }

  learnFate(fate: Fate): void {
    this.#fates.set(fate.startTs, fate);
    const [oldest] = this.#fates.keys();
    if (this.#fates.size > FATES_KEPT && oldest !== undefined) this.#fates.delete(oldest);
  }

  forgetFate(startTs: number): void {
    this.#fates.delete(startTs);
  }

  fateOf(startTs: number): Fate | null {
    return this.#fates.get(startTs) ?? null;
  }

  save(): Fate[] {
    return [...this.#fates.values()];
  }
}
