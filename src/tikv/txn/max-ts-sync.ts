// Syncs a new leader's max_ts with PD. A new leader does not know at which timestamps the old one served reads. It must
// not compute a commit timestamp until it has a fresh timestamp from PD, which is above that of every read so far. (TiKV:
// raftstore require_updating_max_ts, txn_ext.rs)

import type { Micros, RegionId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { raisedMaxTs, type ConcurrencyManager } from './concurrency.ts';
import type { RegionTxnEvent } from './message.ts';

const TIMER = 'txn-max-ts';

interface Leadership {
  readonly term: number;
  /** The id of the pending call to PD, or 0 once max_ts is synced. */
  call: number;
}

export type SavedMaxTsSync = readonly (readonly [RegionId, Leadership])[];

interface MaxTsSyncOptions {
  readonly sink: Sink<never, never>;
  readonly askTimestamp: (call: number) => void;
  readonly nextCall: () => number;
  readonly pdRetry: () => Micros;
  readonly concurrency: ConcurrencyManager;
}

export class MaxTsSync {
  readonly #options: MaxTsSyncOptions;
  readonly #leaderships: Map<RegionId, Leadership>;

  constructor(options: MaxTsSyncOptions, saved: SavedMaxTsSync = []) {
    this.#options = options;
    this.#leaderships = new Map(saved.map(([regionId, led]) => [regionId, { ...led }]));
  }

  isSynced(regionId: RegionId, term: number): boolean {
    const led = this.#leaderships.get(regionId);
    return led?.term === term && led.call === 0;
  }

  /** Records the term in which this store leads a Region, or null if it does not. Becoming the leader triggers a call to PD. */
  onLeadership(regionId: RegionId, term: number | null): 'lost' | 'won' | 'same' {
    if (term === null) return this.#leaderships.delete(regionId) ? 'lost' : 'same';
    if (this.#leaderships.get(regionId)?.term === term) return 'same';
    this.#leaderships.set(regionId, { term, call: this.#options.nextCall() });
    this.#ask();
    return 'won';
  }

  /** Gets a fresh timestamp from PD for a Region that this store leads, as if it had just become the leader. */
  syncAgain(regionId: RegionId): void {
    const led = this.#leaderships.get(regionId);
    if (led === undefined) return;
    led.call = this.#options.nextCall();
    this.#ask();
  }

  /** Sends the pending timestamp requests to PD. A retry reuses the call id, so an answer to any attempt is accepted. */
  #ask(): void {
    const open = [...this.#leaderships.values()].filter(({ call }) => call !== 0);
    const { sink, askTimestamp, pdRetry } = this.#options;
    for (const { call } of open) askTimestamp(call);
    sink.timer(TIMER, open.length === 0 ? null : sink.now + pdRetry());
  }

  /** Handles the retry timer. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name !== TIMER) return false;
    this.#ask();
    return true;
  }

  onTimestamp(call: number, timestamp: number): RegionTxnEvent[] {
    const events: RegionTxnEvent[] = [];
    for (const [region, led] of this.#leaderships) {
      if (led.call !== call) continue;
      led.call = 0;
      const { concurrency } = this.#options;
      const from = concurrency.maxTs;
      const to = raisedMaxTs(from, timestamp);
      concurrency.maxTs = to;
      // Keep this field order. Otherwise V8 would give the event the same hidden class as `raft/appended`, and box that
      // event's `from` as it does a timestamp.
      if (to > from) events.push({ type: 'txn/max-ts-raised', from, to, region });
    }
    return events;
  }

  save(): SavedMaxTsSync {
    return [...this.#leaderships].map(([regionId, led]) => [regionId, { ...led }]);
  }
}
