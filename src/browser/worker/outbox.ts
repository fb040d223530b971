// Sends records to the page in batches: one per frame, or about fifteen a second during a long call. No record is sent
// before it is stored. (determinism.md#disk-commits)

import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { News } from '../protocol/protocol.ts';

const EVERY_MS = 66;
/** A batch is never longer: one message that takes the page a blink to fold. */
const LONGEST = 5000;
/** With more records than this on their way, time waits for the page. They would pile up by the gigabyte. */
const UNREAD_MAX = 40_000;

export class Outbox {
  readonly #post: (news: News) => void;
  readonly #wallMs: () => number;
  #batch: JournalRecord[] = [];
  #reached: Micros | null = null;
  /** When the batch got its first record. */
  #begunMs = 0;
  /** The last batch left in the middle of a call. */
  #rushes = false;
  /** Resolves once everything up to now is stored; null: it is. */
  settle: () => Promise<void> | null = () => null;
  /** Resolves once everything that was flushed has been sent. Null if it already has. */
  told: Promise<void> | null = null;
  readonly #waiting = new Set<News>();
  #unread = 0;
  /** Only a page that has reported once is waited for. */
  #reports = false;
  readonly #held: (() => void)[] = [];

  constructor(post: (news: News) => void, wallMs: () => number) {
    this.#post = (news) => {
      if (news.news === 'records') this.#unread += news.batch.length;
      post(news);
    };
    this.#wallMs = wallMs;
  }

  /** A long call is under way. */
  get rushes(): boolean {
    return this.#rushes;
  }

  /** Another history begins, or goes on from this world; what was not posted yet belongs to the last one. See News for `shared`. */
  reset(begin: World | null = null, shared?: number): void {
    this.#batch = [];
    this.#reached = null;
    this.#rushes = false;
    this.told = null;
    this.#waiting.clear();
    this.#post({ news: 'reset', begin, ...(shared !== undefined && { shared }) });
  }

  /** The page has taken in so many more records. */
  heard(count: number): void {
    this.#reports = true;
    this.#unread -= count;
    if (this.#unread <= UNREAD_MAX) for (const goOn of this.#held.splice(0)) goOn();
  }

  /** Resolves once the page has caught up enough; null: it has. */
  room(): Promise<void> | null {
    if (!this.#reports || this.#unread <= UNREAD_MAX) return null;
    return new Promise((goOn) => void this.#held.push(goOn));
  }

  /** With `waitsForEnd`, they leave only when the call ends, unless they are too many. */
  take(records: readonly JournalRecord[], waitsForEnd = false): void {
    const now = this.#wallMs();
    if (this.#batch.length === 0) this.#begunMs = now;
    for (const record of records) this.#batch.push(record);
    const late = !waitsForEnd && now - this.#begunMs >= EVERY_MS;
    const last = this.#batch.at(-1);
    if (last === undefined || (!late && this.#batch.length < LONGEST)) return;
    this.#send(last.at, true);
  }

  /** Posts the pending records and the time `reached`, unless the page already has both. */
  flush(reached: Micros): void {
    const isKnown = this.#batch.length === 0 && this.#reached !== null && reached <= this.#reached;
    if (this.#rushes || !isKnown) this.#send(reached, false);
  }

  #send(reached: Micros, rushes: boolean): void {
    const batch = this.#batch;
    this.#reached = Math.max(reached, this.#reached ?? 0);
    this.#batch = [];
    this.#rushes = rushes;
    const news: News = { news: 'records', batch, reached: this.#reached, rushes };
    const settled = this.settle();
    if (settled === null && this.told === null) return this.#post(news);
    const told = Promise.all([this.told, settled]).then(
      () => {
        // After a reset it would be of another history.
        if (this.#waiting.delete(news)) this.#post(news);
        if (this.told === told) this.told = null;
      },
      // It is not stored, and never happened.
      () => undefined,
    );
    this.#waiting.add(news);
    this.told = told;
  }
}
