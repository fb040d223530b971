// What a client caches besides Regions: the outcomes of transactions whose locks it met, and PD's safe point.
// (client-go: txnkv/txnlock/lock_resolver.go saveResolved, tikv/kv.go gcStateCache)

import type { Micros } from '../ids.ts';
import type { Answer, Fate } from './wait.ts';

/** Outcomes that a client remembers. (client-go: ResolvedCacheSize) */
const FATES_KEPT = 2048;

export interface SavedMemory {
  readonly fates: readonly Fate[];
  readonly safePoint: number;
  readonly heardAt: Micros;
}

export class ClientMemory {
  /** The oldest first. */
  readonly #fates: Map<number, Fate>;
  #safePoint: number;
  #heardAt: Micros;

  constructor(saved?: SavedMemory) {
    this.#fates = new Map(saved?.fates.map((fate) => [fate.startTs, fate]));
    this.#safePoint = saved?.safePoint ?? 0;
    this.#heardAt = saved?.heardAt ?? 0;
  }

  learnFate(fate: Fate): void {
    this.#fates.set(fate.startTs, fate);
    const [oldest] = this.#fates.keys();
    if (this.#fates.size > FATES_KEPT && oldest !== undefined) this.#fates.delete(oldest);
  }

  fateOf(startTs: number): Fate | null {
    return this.#fates.get(startTs) ?? null;
  }

  learnSafePoint(safePoint: number, heardAt: Micros): void {
    this.#safePoint = Math.max(this.#safePoint, safePoint);
    this.#heardAt = Math.max(this.#heardAt, heardAt);
  }

  get safePoint(): Extract<Answer, { type: 'safe-point' }> {
    return { type: 'safe-point', safePoint: this.#safePoint, heardAt: this.#heardAt };
  }

  save(): SavedMemory {
    return {
      fates: [...this.#fates.values()],
      safePoint: this.#safePoint,
      heardAt: this.#heardAt,
    };
  }
}
