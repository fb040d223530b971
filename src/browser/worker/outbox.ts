// Sends journal records to the page in batches: one per frame, or about fifteen a second during a long call. No record is
// sent before it is stored. (determinism.md#disk-commits)

import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { ConductorEvent } from '../protocol/protocol.ts';

const BATCH_MS = 66;
/** A frame's step counts as a long call only after this long, because the page may ask for a large step on purpose. */
const LONG_FRAME_MS = 500;
/** The maximum batch size, which keeps each message quick for the page to process. */
const MAX_BATCH = 5000;
/** The page draws after every batch, so one frame's step stays in one batch, even in the largest cluster. */
const MAX_FRAME_BATCH = 20_000;
/** The simulation pauses when this many records are unacknowledged. Otherwise gigabytes of them could pile up. */
const UNREAD_MAX = 40_000;

export class RecordOutbox {
  readonly #post: (event: ConductorEvent) => void;
  readonly #wallMs: () => number;
  #batch: JournalRecord[] = [];
  #reached: Micros | null = null;
  /** The wall-clock time at which the batch got its first record. */
  #begunMs = 0;
  /** Whether the last batch was sent in the middle of a call. */
  #rushes = false;
  /** The wall-clock time at which the current frame's step began, or null outside one. */
  #frameBegunMs: number | null = null;
  /** Resolves once everything so far is stored. Returns null if it already is. */
  settle: () => Promise<void> | null = () => null;
  /** Resolves once everything that was flushed has been sent. Null if it already has. */
  sent: Promise<void> | null = null;
  /** Flushed batches that cannot be sent until their records are stored. */
  readonly #waiting = new Set<ConductorEvent>();
  #unread = 0;
  /** Backpressure applies only after the page has acknowledged records at least once. */
  #hasAcknowledged = false;
  /** Callbacks that resume the simulation once the page has caught up. */
  readonly #onCaughtUp: (() => void)[] = [];

  constructor(post: (event: ConductorEvent) => void, wallMs: () => number) {
    this.#post = (event) => {
      if (event.news === 'records') this.#unread += event.batch.length;
      post(event);
    };
    this.#wallMs = wallMs;
  }

  /** Whether a long call is in progress. */
  get rushes(): boolean {
    return this.#rushes;
  }

  /** Switches to another history, discarding the previous one's unsent records. See `ConductorEvent` for `shared`. */
  reset(begin: World | null = null, shared?: number): void {
    this.#batch = [];
    this.#reached = null;
    this.#rushes = false;
    this.sent = null;
    this.#waiting.clear();
    this.#post({ news: 'reset', begin, ...(shared !== undefined && { shared }) });
  }

  /** Records that a frame's step has begun or ended. */
  setInFrame(isInFrame: boolean): void {
    this.#frameBegunMs = isInFrame ? this.#wallMs() : null;
  }

  /** Handles the page's acknowledgment of `count` more records. */
  acknowledge(count: number): void {
    this.#hasAcknowledged = true;
    this.#unread -= count;
    if (this.#unread <= UNREAD_MAX) for (const resume of this.#onCaughtUp.splice(0)) resume();
  }

  /** Resolves once the page has caught up enough. Returns null if it already has. */
  waitForPage(): Promise<void> | null {
    if (!this.#hasAcknowledged || this.#unread <= UNREAD_MAX) return null;
    return new Promise((resume) => void this.#onCaughtUp.push(resume));
  }

  /** Adds records to the batch. With `waitsForEnd`, they are held until the call ends or the batch is full. */
  take(records: readonly JournalRecord[], waitsForEnd = false): void {
    const now = this.#wallMs();
    if (this.#batch.length === 0) this.#begunMs = now;
    for (const record of records) this.#batch.push(record);
    const isLong = now - (this.#frameBegunMs ?? -Infinity) >= LONG_FRAME_MS;
    const late = isLong && !waitsForEnd && now - this.#begunMs >= BATCH_MS;
    const last = this.#batch.at(-1);
    const isFull = this.#batch.length >= (isLong ? MAX_BATCH : MAX_FRAME_BATCH);
    if (last === undefined || (!late && !isFull)) return;
    this.#send(last.at, isLong);
  }

  /** Sends the pending records and the virtual time `reached`, unless the page already has both. */
  flush(reached: Micros): void {
    const isKnown = this.#batch.length === 0 && this.#reached !== null && reached <= this.#reached;
    if (this.#rushes || !isKnown) this.#send(reached, false);
  }

  #send(reached: Micros, rushes: boolean): void {
    const batch = this.#batch;
    this.#reached = Math.max(reached, this.#reached ?? 0);
    this.#batch = [];
    this.#rushes = rushes;
    const event: ConductorEvent = { news: 'records', batch, reached: this.#reached, rushes };
    const settled = this.settle();
    if (settled === null && this.sent === null) return this.#post(event);
    const sent = Promise.all([this.sent, settled]).then(
      () => {
        // Skip the batch if there has been a reset, because it belongs to the previous history.
        if (this.#waiting.delete(event)) this.#post(event);
        if (this.sent === sent) this.sent = null;
      },
      // Drop the batch if storing it failed, because the page must never see records that were not stored.
      () => undefined,
    );
    this.#waiting.add(event);
    this.sent = sent;
  }
}
