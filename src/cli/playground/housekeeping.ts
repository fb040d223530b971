// Limits a playground's data: it measures what the stores hold, and garbage-collects old versions as TiDB does for TiKV.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterLab } from '../../lab/lab.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, StoreId } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import { STORED_BYTES_MAX } from './limits.ts';
import { ServiceSafePoints } from './service-safe-points.ts';

/** Stores report their size every second, so a write shows up in the measurements within `PERIODS_UNMEASURED` periods. */
const PERIOD: Micros = 250_000;
const PERIODS_UNMEASURED = 6;

export class Housekeeping {
  /** PD's safe points. They are kept here so that they survive when the cluster restarts for a new recording. */
  txnSafePoint = 0;
  gcSafePoint = 0;
  /** The cluster-wide and per-store resolved timestamps. PD forgets them when the cluster restarts for a new recording. */
  minResolvedTs = 0;
  readonly resolvedTsByStore = new Map<StoreId, number>();
  readonly services = new ServiceSafePoints();
  readonly #lifeTime: Micros;
  /** The most bytes on any one store, as last reported to PD. */
  #measured = 0;
  /** The bytes written in each recent period, newest first. */
  #unmeasured = [0];
  #period = 0;
  /** When a transaction last wrote anything, and the time up to which garbage has been collected. */
  #writtenAt: Micros = 0;
  #collectedTo: Micros = 0;
  #nextRound: Micros = 0;

  constructor(lifeTime: Micros) {
    this.#lifeTime = lifeTime;
  }

  /**
   * Reserves space for a write, or returns false if the storage limit is reached. The estimate may overcount recent
   * writes, so near the limit this waits for the stores to report their size.
   */
  async reserveBytes(bytes: number): Promise<boolean> {
    while (this.#measured + bytes <= STORED_BYTES_MAX) {
      const atMost = this.#unmeasured.reduce((sum, each) => sum + each, this.#measured);
      if (atMost + bytes <= STORED_BYTES_MAX) {
        this.#unmeasured[0]! += bytes;
        return true;
      }
      await sleep(PERIOD / 1000, null, { ref: false });
    }
    return false;
  }

  take({ event, at }: JournalRecord): void {
    if (event.type === 'mvcc/lock-written' || event.type === 'mvcc/write-written')
      this.#writtenAt = at;
    else if (event.type === 'pd/safe-point-moved') {
      this.txnSafePoint = event.txnSafePoint;
      this.gcSafePoint = event.gcSafePoint;
    } else if (event.type === 'pd/resolved-ts-reported') {
      this.minResolvedTs = Math.max(this.minResolvedTs, event.min);
      if (event.ts > 0) this.resolvedTsByStore.set(event.store, event.ts);
    } else if (event.type === 'client/op-ended' && event.outcome.status === 'ok') {
      const { result } = event.outcome;
      if (result.type === 'gc') this.#collectedTo = (result.safePoint / composeTs(1, 0)) * 1000;
    }
  }

  async tick(lab: ClusterLab): Promise<void> {
    const { now, nodes } = lab.conductor;
    const period = Math.floor(now / PERIOD);
    if (period === this.#period) return;
    this.#period = period;
    this.#unmeasured = [0, ...this.#unmeasured].slice(0, PERIODS_UNMEASURED);
    const stats = Object.entries(lab.world.pd.stats);
    const sizes = stats.flatMap(([id, each]) =>
      nodes.get(`s${id}`) === 'up' ? each.usedBytes : [],
    );
    if (sizes.length > 0) this.#measured = Math.max(...sizes);

    // Skip garbage collection if nothing was written since the last round, so an idle cluster's recording does not grow.
    if (now < this.#nextRound || now <= this.#lifeTime || this.#writtenAt <= this.#collectedTo)
      return;
    const client = [...nodes].find(([id, status]) => id.startsWith('c') && status === 'up')?.[0];
    if (client === undefined) return;
    this.#nextRound = now + Math.max(5_000_000, this.#lifeTime / 4);
    const oldEnough = composeTs(Math.floor((now - this.#lifeTime) / 1000), 0);
    const safePoint = this.services.allow(oldEnough, now);
    if (safePoint < oldEnough && safePoint <= this.gcSafePoint) return;
    const request = { type: 'gc', safePoint } as const;
    // Mark the command as setup, or the page's narration would say that the user requested this GC round.
    const mark = { role: 'setup' } as const;
    await lab.serve(() => lab.conductor.give({ type: 'request', client, request }, { mark }));
  }
}
