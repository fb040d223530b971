// Tracks the cluster's resolved timestamp, which is the lowest that any store with leaders has reported. It is kept only
// in memory. (PD: server/cluster/cluster.go checkAndUpdateMinResolvedTS)
//
// Loom's stores send it with their heartbeats, and keep it behind the locks of replicas that have no safe-ts. TiKV has
// a separate call and leaves such replicas out, and the real PD saves the result.

import type { StoreId } from '../ids.ts';
import type { PdEvent } from './event.ts';
import type { KnownRegion } from './regions.ts';

export class MinResolvedTs {
  readonly #byStore: Map<StoreId, number>;
  #min: number;

  constructor(saved?: ReturnType<MinResolvedTs['save']>) {
    this.#byStore = new Map(saved?.byStore);
    this.#min = saved?.min ?? 0;
  }

  /**
   * Records a store's resolved timestamp, and returns an event if anything changed. The minimum cannot advance while a
   * Region has no known leader.
   */
  report(store: StoreId, ts: number, regions: readonly KnownRegion[]): PdEvent | null {
    const isSame = (this.#byStore.get(store) ?? 0) === ts;
    this.#byStore.set(store, ts);
    const led = regions.map(({ leader }) => this.#byStore.get(leader?.storeId ?? 0) ?? 0);
    const min = Math.max(this.#min, led.length === 0 ? 0 : Math.min(...led));
    if (isSame && min === this.#min) return null;
    this.#min = min;
    return { type: 'pd/resolved-ts-reported', store, ts, min };
  }

  save() {
    return { byStore: [...this.#byStore], min: this.#min };
  }
}
