// Caches PD's answers in a client: the last timestamp, the safe point and the stores. While resolved-ts is on, they are
// refreshed in the background, so that a stale read needs no round trip to PD. (client-go: oracle/oracles/pd.go updateTS,
// tikv/kv.go gcStateCache, internal/locate/store_cache.go)

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { PdCall, PdResponse, StoreInfo } from '../pd/message.ts';
import { REFRESH_EVERY, SAFE_POINT_GOOD_FOR } from './limits.ts';

export const REFRESH_TIMER = 'pd-refresh';

export interface HeardFromPd {
  /** The newest timestamp received from PD, or 0 if there is none, and when it arrived. */
  readonly timestamp: number;
  readonly timestampAt: Micros;
  /** The safe point, and when the client asked for it. */
  readonly safePoint: number;
  readonly safePointAt: Micros;
  readonly stores: readonly StoreInfo[];
  /** When the background refresh began, or null while resolved-ts is off. */
  readonly refreshedSince: Micros | null;
  /**
   * How long, in milliseconds, a safe point stays valid once background refresh is on. This lets stale reads survive a
   * short PD outage.
   */
  readonly goodFor: number;
}

/** Returns how long, in milliseconds, the client may rely on its cached safe point. */
export const safePointGoodFor = ({ safePointAt, refreshedSince, goodFor }: HeardFromPd): number =>
  safePointAt >= (refreshedSince ?? Infinity) ? goodFor : SAFE_POINT_GOOD_FOR;

export const NOTHING_HEARD: HeardFromPd = {
  timestamp: 0,
  timestampAt: 0,
  safePoint: 0,
  safePointAt: 0,
  stores: [],
  refreshedSince: null,
  goodFor: SAFE_POINT_GOOD_FOR,
};

export class PdCache {
  readonly #sink: Sink<never, never>;
  /** Sends a background request to PD, and returns its id. */
  readonly #ask: (call: PdCall) => number;
  heard: HeardFromPd;
  /** The most recent background request for the safe point. */
  #asked: { readonly id: number; readonly at: Micros } | null;

  constructor(
    sink: Sink<never, never>,
    ask: (call: PdCall) => number,
    saved?: ReturnType<PdCache['save']>,
  ) {
    this.#sink = sink;
    this.#ask = ask;
    this.heard = saved?.heard ?? NOTHING_HEARD;
    this.#asked = saved?.asked ?? null;
  }

  refresh(settings: Settings): void {
    const isOn = settings['resolved-ts.enable'];
    const { now } = this.#sink;
    const refreshedSince = isOn ? (this.heard.refreshedSince ?? now) : null;
    const goodFor = isOn ? settings['client.gc-state-cache-interval'] : SAFE_POINT_GOOD_FOR;
    this.heard = { ...this.heard, refreshedSince, goodFor };
    if (!isOn) return;
    this.#ask({ type: 'tso', count: 1 });
    this.#ask({ type: 'get-all-stores' });
    this.#asked = { id: this.#ask({ type: 'get-gc-state' }), at: now };
    this.#sink.timer(REFRESH_TIMER, now + microsOf(REFRESH_EVERY));
  }

  /** Updates the cache from a PD response. Called for every response, not just those to background requests. */
  learn({ id, answer }: PdResponse): void {
    const { heard } = this;
    if (answer.type === 'tso' && answer.timestamp > heard.timestamp)
      this.heard = { ...heard, timestamp: answer.timestamp, timestampAt: this.#sink.now };
    else if (answer.type === 'get-all-stores') this.heard = { ...heard, stores: answer.stores };
    else if (answer.type === 'gc-state' && id === this.#asked?.id)
      this.learnSafePoint(answer.txnSafePoint, this.#asked.at);
  }

  learnSafePoint(safePoint: number, askedAt: Micros): void {
    const { heard } = this;
    this.heard = {
      ...heard,
      safePoint: Math.max(heard.safePoint, safePoint),
      safePointAt: Math.max(heard.safePointAt, askedAt),
    };
  }

  save() {
    return { heard: this.heard, asked: this.#asked };
  }
}
