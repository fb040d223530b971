// Store limits: a token bucket for how many replicas a store may gain per minute, and one for how many it may lose. They
// do not block operators that a user requests. (PD: pkg/core/storelimit/store_limit.go)

import type { Micros, StoreId } from '../ids.ts';
import type { OperatorStep } from './operator-types.ts';

export type LimitType = 'add-peer' | 'remove-peer';

/** A limit in replicas per minute. A store without one is unlimited. */
export interface StoreLimit {
  readonly store: StoreId;
  readonly type: LimitType;
  readonly rate: number;
}

/** The store limits that these steps count against. */
export const limitedMoves = (steps: readonly OperatorStep[]): (readonly [StoreId, LimitType])[] =>
  steps.flatMap((step): (readonly [StoreId, LimitType])[] => {
    if (step.type === 'AddLearner') return [[step.toStore, 'add-peer']];
    return step.type === 'RemovePeer' ? [[step.fromStore, 'remove-peer']] : [];
  });

/** The token cost of moving a replica. A small Region costs a fifth as much as a normal one. */
const COST = { small: 1, normal: 5 } as const;
/** The number of tokens per unit of cost, chosen so that the refill per microsecond is always an integer. */
const TOKEN = 60_000_000 / COST.normal;

export interface Bucket extends StoreLimit {
  /** The number of tokens at time `at`. */
  readonly level: number;
  readonly at: Micros;
}

export class StoreLimits {
  #buckets: Bucket[];

  constructor(saved: readonly Bucket[] = []) {
    this.#buckets = [...saved];
  }

  static from(limits: readonly StoreLimit[], now: Micros): StoreLimits {
    const limiter = new StoreLimits();
    for (const limit of limits) limiter.set(limit, now);
    return limiter;
  }

  /** Sets a store's limit. A null rate removes it. */
  set(
    { store, type, rate }: Omit<StoreLimit, 'rate'> & { rate: number | null },
    now: Micros,
  ): void {
    this.#buckets = this.#buckets.filter((each) => each.store !== store || each.type !== type);
    if (rate !== null) this.#buckets.push({ store, type, rate, level: capacityOf(rate), at: now });
  }

  has(store: StoreId, type: LimitType, isSmall: boolean, now: Micros): boolean {
    const bucket = this.#find(store, type);
    return bucket === undefined || levelOf(bucket, now) >= costOf(isSmall);
  }

  /** Deducts the cost. A user's operator may exceed the limit, so the token count is clamped at zero. */
  take(store: StoreId, type: LimitType, isSmall: boolean, now: Micros): void {
    this.#buckets = this.#buckets.map((each) =>
      each.store === store && each.type === type
        ? { ...each, level: Math.max(0, levelOf(each, now) - costOf(isSmall)), at: now }
        : each,
    );
  }

  #find = (store: StoreId, type: LimitType) =>
    this.#buckets.find((each) => each.store === store && each.type === type);

  stored(): StoreLimit[] {
    return this.#buckets
      .map(({ store, type, rate }) => ({ store, type, rate }))
      .toSorted((a, b) => a.store - b.store || (a.type < b.type ? -1 : 1));
  }

  save(): readonly Bucket[] {
    return this.#buckets;
  }
}

const costOf = (isSmall: boolean): number => TOKEN * COST[isSmall ? 'small' : 'normal'];

/** A bucket holds one second's worth of tokens, and at least enough for one replica. */
const capacityOf = (rate: number): number => Math.max(costOf(false), rate * 1_000_000);

const levelOf = ({ level, at, rate }: Bucket, now: Micros): number =>
  Math.min(capacityOf(rate), level + (now - at) * rate);
