// Allocates unique ids. PD reserves a thousand at a time, and hands out none before the reservation is on disk.
// (PD: pkg/id/id.go)

/** The number of ids that PD reserves on disk at a time. */
const STEP = 1000;
/** The next batch of ids is reserved while this many are still left, so that operators need not wait for the disk. */
const LEFT_MIN = 200;

export type SavedIds = ReturnType<IdAllocator['save']>;

export class IdAllocator {
  #next: number;
  /** Ids below this are reserved, although the write may not be durable yet. */
  #bound: number;
  /** Ids below this are durably reserved. */
  #durable: number;
  readonly #write: (bound: number) => void;

  constructor(write: (bound: number) => void, saved: SavedIds = { next: 0, bound: 0, durable: 0 }) {
    this.#write = write;
    this.#next = saved.next;
    this.#bound = saved.bound;
    this.#durable = saved.durable;
  }

  /** Resumes allocation at the saved bound after a restart, because any lower id may already have been handed out. */
  begin(bound: number): void {
    this.#next = this.#bound = this.#durable = bound;
  }

  /** Reserves ids before they are requested. */
  prepare(): void {
    if (this.#next + LEFT_MIN > this.#bound) this.#extend();
  }

  /** Allocates `count` ids for a response that is held until the disk write is durable. */
  take(count: number): number[] {
    const ids = Array.from({ length: count }, (_, i) => this.#next + i);
    this.#next += count;
    if (this.#next > this.#bound) this.#extend();
    return ids;
  }

  /** Allocates an id for immediate use. Returns null if no durably reserved id is left. */
  takeDurable(): number | null {
    this.prepare();
    if (this.#next >= this.#durable) return null;
    return this.#next++;
  }

  #extend(): void {
    this.#bound = this.#next + STEP;
    this.#write(this.#bound);
  }

  /** Records that all writes so far are durable. */
  allDurable(): void {
    this.#durable = this.#bound;
  }

  save() {
    return { next: this.#next, bound: this.#bound, durable: this.#durable };
  }
}
