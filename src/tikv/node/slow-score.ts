// Computes a store's slow score, from 1 to 100, by inspecting its disk at regular intervals. An inspection is late if the
// synced writes in progress at its start are still not durable at the next inspection. After each round of inspections,
// the score doubles if any was late, and otherwise drops. (TiKV: components/health_controller/src/slow_score.rs)

import type { DiskQueue, DiskWrite } from '../disk.ts';
import type { Micros } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { SLOW_SCORE } from '../pd/slow-store.ts';

const INSPECT_TIMER = 'inspect-disk';
/** The time between disk inspections. (TiKV: raftstore.inspect-interval) */
const INSPECT_INTERVAL: Micros = 100_000;
/** Inspections per round. With ten, a single late one reaches the 10% at which TiKV doubles the score. (TiKV: 30) */
const ROUND_TICKS = 10;
/** How much the score drops after a round without a late inspection. (TiKV: from 100 to 1 in five minutes) */
const SCORE_DECAY = 10;

type Writes = Record<DiskQueue, number>;
type Clock = Pick<Sink<never, never>, 'now' | 'timer'>;

interface Round {
  readonly score: number;
  readonly ticks: number;
  readonly wasLate: boolean;
  /** The writes that the current inspection waits for. */
  readonly awaited: Readonly<Writes>;
}

export type SavedSlowScore = ReturnType<SlowScore['save']>;

export class SlowScore {
  readonly #clock: Clock;
  /** The newest synced write of each queue, and the newest durable one. */
  readonly #synced: Writes;
  readonly #durable: Writes;
  /** The current round, or null if PD has not asked for a score. */
  #round: Round | null;

  constructor(clock: Clock, saved?: SavedSlowScore) {
    this.#clock = clock;
    this.#synced = { raft: 0, kv: 0, ...saved?.synced };
    this.#durable = { raft: 0, kv: 0, ...saved?.durable };
    this.#round = saved?.round ?? null;
  }

  /** The score as reported in the store's heartbeat. */
  get stats(): { readonly slowScore?: number } {
    return this.#round === null ? {} : { slowScore: this.#round.score };
  }

  onWrites(writes: readonly DiskWrite[]): void {
    for (const { queue, sync, n } of writes) if (sync) this.#synced[queue] = n;
  }

  onPersisted(queue: DiskQueue, n: number): void {
    this.#durable[queue] = n;
  }

  /** Starts or stops the inspections. */
  setEnabled(isWanted: boolean): void {
    if (isWanted === (this.#round !== null)) return;
    if (isWanted) return this.#inspect(SLOW_SCORE.well, 0, false);
    this.#round = null;
    this.#clock.timer(INSPECT_TIMER, null);
  }

  /** Handles the inspection timer. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name !== INSPECT_TIMER || this.#round === null) return false;
    const { score, ticks, wasLate, awaited } = this.#round;
    const isLate = wasLate || this.#durable.raft < awaited.raft || this.#durable.kv < awaited.kv;
    if (ticks + 1 < ROUND_TICKS) this.#inspect(score, ticks + 1, isLate);
    else if (isLate) this.#inspect(Math.min(SLOW_SCORE.evicted, score * 2), 0, false);
    else this.#inspect(Math.max(SLOW_SCORE.well, score - SCORE_DECAY), 0, false);
    return true;
  }

  #inspect(score: number, ticks: number, wasLate: boolean): void {
    this.#round = { score, ticks, wasLate, awaited: { ...this.#synced } };
    this.#clock.timer(INSPECT_TIMER, this.#clock.now + INSPECT_INTERVAL);
  }

  save() {
    return { synced: { ...this.#synced }, durable: { ...this.#durable }, round: this.#round };
  }
}
