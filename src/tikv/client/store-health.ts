// Tracks the stores that a client cannot reach. It relies on the client's own requests rather than on PD, which reaches
// the stores over different links. After a failure, the client sends health checks until the store answers. (client-go:
// internal/locate/store_cache.go startHealthCheckLoop)

import { microsOf } from '../config.ts';
import { storeNode, type StoreId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { ClientEvent } from './event.ts';
import { HEALTH_CHECK_EVERY } from './limits.ts';

/** A probe that checks whether a store is reachable. (gRPC: grpc.health.v1.Health/Check) */
export interface HealthCheck {
  readonly type: 'health-check';
}

export interface HealthCheckResponse {
  readonly type: 'health-check-response';
}

export const HEALTH_TIMER = 'health';

export class StoreHealth {
  readonly #sink: Sink<HealthCheck, ClientEvent>;
  /** The array is replaced rather than mutated, because operations keep a reference to the one they received. */
  unreachable: readonly StoreId[];

  constructor(sink: Sink<HealthCheck, ClientEvent>, saved: readonly StoreId[] = []) {
    this.#sink = sink;
    this.unreachable = saved;
  }

  onFailure(store: StoreId): void {
    if (this.unreachable.includes(store)) return;
    this.unreachable = [...this.unreachable, store];
    this.#sink.emit({ type: 'client/store-avoided', store, isAvoided: true });
    this.check(store);
  }

  check(store: StoreId): void {
    const sink = this.#sink;
    sink.send(storeNode(store), { type: 'health-check' });
    sink.timer(`${HEALTH_TIMER}/${store}`, sink.now + microsOf(HEALTH_CHECK_EVERY));
  }

  onAnswer(store: StoreId): void {
    if (!this.unreachable.includes(store)) return;
    this.unreachable = this.unreachable.filter((each) => each !== store);
    this.#sink.emit({ type: 'client/store-avoided', store, isAvoided: false });
    this.#sink.timer(`${HEALTH_TIMER}/${store}`, null);
  }
}
