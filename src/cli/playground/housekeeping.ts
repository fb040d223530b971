// Keeps a playground's data in bounds: it measures what the stores hold, and collects old versions as TiDB does for TiKV.

import type { Lab } from '../../lab/lab.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import { ServiceSafePoints } from './service-safe-points.ts';

/** Stores report their size about this much later than a write. */
const MEASURE_LAG: Micros = 2_000_000;

export class Housekeeping {
  /** PD's safe points, which outlast a segment. */
  txnSafePoint = 0;
  gcSafePoint = 0;
  readonly services = new ServiceSafePoints();
  readonly #lifeTime: Micros;
  #measured = 0;
  /** Bytes that were written in this period of `MEASURE_LAG`, and in the one before. */
  #unmeasured: [now: number, before: number] = [0, 0];
  #period = 0;
  /** When a transaction last wrote anything, and up to when garbage is known to be gone. */
  #writtenAt: Micros = 0;
  #collectedTo: Micros = 0;
  #nextRound: Micros = 0;

  constructor(lifeTime: Micros) {
    this.#lifeTime = lifeTime;
  }

  /** Bytes on the fullest store, at most. */
  get stored(): number {
    return this.#measured + this.#unmeasured[0] + this.#unmeasured[1];
  }

  noteWrite(bytes: number): void {
    this.#unmeasured[0] += bytes;
  }

  take({ event, at }: JournalRecord): void {
    if (event.type === 'mvcc/lock-written' || event.type === 'mvcc/write-written')
      this.#writtenAt = at;
    else if (event.type === 'pd/safe-point-moved') {
      this.txnSafePoint = event.txnSafePoint;
      this.gcSafePoint = event.gcSafePoint;
    } else if (event.type === 'client/op-ended' && event.outcome.status === 'ok') {
      const { result } = event.outcome;
      if (result.type === 'gc') this.#collectedTo = (result.safePoint / composeTs(1, 0)) * 1000;
    }
  }

  async tick(lab: Lab): Promise<void> {
    const { now, nodes } = lab.conductor;
    const stats = Object.entries(lab.world.pd.stats);
    const sizes = stats.flatMap(([id, each]) =>
      nodes.get(`s${id}`) === 'up' ? each.usedBytes : [],
    );
    if (sizes.length > 0) this.#measured = Math.max(...sizes);
    const period = Math.floor(now / MEASURE_LAG);
    if (period !== this.#period) this.#unmeasured = [0, this.#unmeasured[0]];
    this.#period = period;

    // An idle cluster has no new garbage, so its recording does not grow.
    if (now < this.#nextRound || now <= this.#lifeTime || this.#writtenAt <= this.#collectedTo)
      return;
    const client = [...nodes].find(([id, status]) => id.startsWith('c') && status === 'up')?.[0];
    if (client === undefined) return;
    this.#nextRound = now + Math.max(5_000_000, this.#lifeTime / 4);
    const oldEnough = composeTs(Math.floor((now - this.#lifeTime) / 1000), 0);
    const safePoint = this.services.allow(oldEnough, now);
    if (safePoint < oldEnough && safePoint <= this.gcSafePoint) return;
    const request = { type: 'gc', safePoint } as const;
    await lab.serve(() => lab.conductor.give({ type: 'request', client, request }));
  }
}
