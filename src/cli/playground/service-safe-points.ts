// Tracks service safe points: the timestamps at which programs, such as a backup, still need to read. Garbage collection
// does not pass them. (PD: UpdateServiceGCSafePoint)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../../tikv/ids.ts';
import { SERVICES_MAX } from './limits.ts';
import { BEFORE_START, RequestRefusal } from './wire/codec.ts';

/** The service that represents garbage collection itself. */
export const GC_WORKER = 'gc_worker';
/** Far beyond the end of virtual time. */
const FOREVER: Micros = Number.MAX_SAFE_INTEGER;
const ID_BYTES_MAX = 256;

/** A safe point, counted from the playground's start. It is often negative, because programs subtract a life time. */
export type RelativeSafePoint = bigint;

/** Before any timestamp that a program can name. */
const UNSET: RelativeSafePoint = -(2n ** 64n);

export const maxPoint = (a: RelativeSafePoint, b: RelativeSafePoint): RelativeSafePoint =>
  a > b ? a : b;

export const inCluster = (point: RelativeSafePoint): number =>
  Math.max(BEFORE_START, Number(point));

export interface ServiceSafePoint {
  readonly id: Bytes;
  readonly safePoint: RelativeSafePoint;
  readonly until: Micros;
}

export class ServiceSafePoints {
  /** How far programs have moved PD's safe points. PD itself treats all points before the start as equal. */
  readonly reached = { txnSafePoint: UNSET, gcSafePoint: UNSET };
  readonly #services = new Map<Bytes, ServiceSafePoint>();
  /** The highest safe point that any collection has aimed at. It may not have reached PD yet. */
  #allowed = UNSET;

  #alive(now: Micros): ServiceSafePoint[] {
    for (const { id, until } of this.#services.values())
      if (until <= now) this.#services.delete(id);
    return [...this.#services.values()];
  }

  /** How far a collection that wants to reach `target` may go. */
  allowPoint(target: RelativeSafePoint, now: Micros): RelativeSafePoint {
    let point = target;
    for (const { safePoint } of this.#alive(now)) if (safePoint < point) point = safePoint;
    this.#allowed = maxPoint(this.#allowed, point);
    return point;
  }

  /** Like `allowPoint`, in the cluster's own timestamps. */
  allow(target: number, now: Micros): number {
    return inCluster(this.allowPoint(BigInt(target), now));
  }

  /** An expired safe point is removed. One that arrives too late is dropped, which its program learns from `oldest`. */
  set(service: ServiceSafePoint, now: Micros): void {
    const { id, safePoint, until } = service;
    if (until <= now) return void this.#services.delete(id);
    if (id === '' || id.length > ID_BYTES_MAX)
      throw new RequestRefusal(`A service_id has 1 to ${ID_BYTES_MAX} bytes.`);
    if (this.#alive(now).length >= SERVICES_MAX && !this.#services.has(id))
      throw new RequestRefusal(`The playground keeps at most ${SERVICES_MAX} service safe points.`);
    if (safePoint >= this.#allowed)
      this.#services.set(id, { ...service, until: Math.min(until, FOREVER) });
  }

  /** The service that holds collection back the most. `txnSafePoint` is PD's, which the console can move too. */
  oldest(txnSafePoint: RelativeSafePoint, now: Micros): ServiceSafePoint {
    const safePoint = maxPoint(this.#allowed, txnSafePoint);
    const holder = this.#alive(now).find((each) => each.safePoint === safePoint);
    return holder ?? { id: GC_WORKER, safePoint, until: FOREVER };
  }
}
