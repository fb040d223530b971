// Writes the recording to the session database. Each command is durable before it is executed, and the clock is stored at
// most once per real second. If a write fails, the cluster keeps running, the page shows a notice, and the missing
// commands are stored with the next one. (determinism.md#write-ahead)

import type { TimedCommand } from '../../sim/recording.ts';
import type { StoredClock, SessionDb } from './session-db.ts';
import { reasonOf } from '../protocol/open-database.ts';

const CLOCK_EVERY_MS = 1000;

export interface WriteAheadOptions {
  readonly session: Pick<SessionDb, 'command' | 'clock'>;
  readonly generation: number;
  /** The number of commands that the database already has. */
  readonly stored: number;
  readonly onRefused: (reason: string) => void;
  /** Reports whether any executed commands are still missing from the database. */
  readonly onBehind?: (isBehind: boolean) => void;
  /** Flushes the disk writes that must be stored before the recording. Returns null if none are pending. */
  readonly settle?: () => Promise<void> | null;
}

export class WriteAhead {
  readonly #options: WriteAheadOptions;
  #stored: number;
  /** The commands that have not been stored yet, starting at index `#stored`. */
  #missing: TimedCommand[] = [];
  #clockWallMs: number | null = null;
  #clock: StoredClock | null = null;

  constructor(options: WriteAheadOptions) {
    this.#options = options;
    this.#stored = options.stored;
  }

  /** Call this before executing the command at `index`. Resolves once the command is durable, or the write has failed. */
  async command(timed: TimedCommand, index: number): Promise<void> {
    const { session, generation, onRefused, settle } = this.#options;
    await settle?.();
    // Discard anything from `index` onward, because a new command may replace the previous one.
    this.#stored = Math.min(this.#stored, index);
    this.#missing.length = Math.min(this.#missing.length, index - this.#stored);
    this.#missing.push(timed);
    try {
      await session.command(generation, this.#stored, this.#missing);
      this.#stored = index + 1;
      this.#missing = [];
    } catch (error) {
      onRefused(reasonOf(error));
    }
    this.#options.onBehind?.(this.#missing.length > 0);
  }

  /** Stores the current clock, at most once per real second unless `force` is set. */
  clock(readClock: () => StoredClock | null, wallMs: number, force = false): void {
    const early = this.#clockWallMs !== null && wallMs - this.#clockWallMs < CLOCK_EVERY_MS;
    if (early && !force) return;
    const clock = readClock();
    if (clock === null || clock.at === this.#clock?.at) return;
    this.#clockWallMs = wallMs;
    this.#clock = clock;
    const { session, generation, onRefused, settle } = this.#options;
    // Do not await the write, because a stale clock only makes a reload stop slightly earlier.
    const store = () => session.clock(generation, clock);
    const settled = settle?.() ?? null;
    (settled === null ? store() : settled.then(store)).catch((error: unknown) =>
      onRefused(reasonOf(error)),
    );
  }
}
