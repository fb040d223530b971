// Tracks service safe points: the timestamps at which programs, such as a backup, still need to read. Garbage collection
// does not pass them. (PD: UpdateServiceGCSafePoint)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../../tikv/ids.ts';
import { SERVICES_MAX } from './limits.ts';
import { BEFORE_START, RequestRefusal } from './wire/codec.ts';

/** The id of the service that represents garbage collection itself. */
export const GC_WORKER = 'gc_worker';
/** An expiry time far beyond the end of virtual time. */
const FOREVER: Micros = Number.MAX_SAFE_INTEGER;
const ID_BYTES_MAX = 256;

/** A safe point relative to the playground's start. It is often negative, because clients subtract the GC life time. */
export type RelativeSafePoint = bigint;

/** A sentinel that is lower than any timestamp that a client can send. */
const UNSET: RelativeSafePoint = -(2n ** 64n);

export const maxPoint = (a: RelativeSafePoint, b: RelativeSafePoint): RelativeSafePoint =>
  a > b ? a : b;

/** Converts a safe point to a timestamp that the simulated cluster can represent. */
export const inCluster = (point: RelativeSafePoint): number =>
  Math.max(BEFORE_START, Number(point));

export interface ServiceSafePoint {
  readonly id: Bytes;
  readonly safePoint: RelativeSafePoint;
  readonly until: Micros;
}

export class ServiceSafePoints {
  /**
   * How far clients have advanced PD's safe points. They are kept here because the simulated PD cannot represent times
   * before its start.
   */
  readonly reached = { txnSafePoint: UNSET, gcSafePoint: UNSET };
  readonly #services = new Map<Bytes, ServiceSafePoint>();
  /** The highest safe point that garbage collection has been allowed to use. It may not have reached PD yet. */
  #allowed = UNSET;

  #unexpired(now: Micros): ServiceSafePoint[] {
    for (const { id, until } of this.#services.values())
      if (until <= now) this.#services.delete(id);
    return [...this.#services.values()];
  }

  /** Returns how far garbage collection may advance toward `target` without passing a service's safe point. */
  allowPoint(target: RelativeSafePoint, now: Micros): RelativeSafePoint {
    let point = target;
    for (const { safePoint } of this.#unexpired(now)) if (safePoint < point) point = safePoint;
    this.#allowed = maxPoint(this.#allowed, point);
    return point;
  }

  /** Like `allowPoint`, but takes and returns the simulation's own timestamps. */
  allow(target: number, now: Micros): number {
    return inCluster(this.allowPoint(BigInt(target), now));
  }

  /**
   * Sets a service's safe point, or removes it if it has expired. A safe point that GC has already passed is ignored. The
   * client can detect that from the result of `oldest`.
   */
  set(service: ServiceSafePoint, now: Micros): void {
    const { id, safePoint, until } = service;
    if (until <= now) return void this.#services.delete(id);
    if (id === '' || id.length > ID_BYTES_MAX)
      throw new RequestRefusal(`A service_id has 1 to ${ID_BYTES_MAX} bytes.`);
    if (this.#unexpired(now).length >= SERVICES_MAX && !this.#services.has(id))
      throw new RequestRefusal(`The playground keeps at most ${SERVICES_MAX} service safe points.`);
    if (safePoint >= this.#allowed)
      this.#services.set(id, { ...service, until: Math.min(until, FOREVER) });
  }

  /** Returns the service with the oldest safe point. `txnSafePoint` is PD's own, which the console can also advance. */
  oldest(txnSafePoint: RelativeSafePoint, now: Micros): ServiceSafePoint {
    const safePoint = maxPoint(this.#allowed, txnSafePoint);
    const holder = this.#unexpired(now).find((each) => each.safePoint === safePoint);
    return holder ?? { id: GC_WORKER, safePoint, until: FOREVER };
  }
}
