// Tracks the appends in flight to one peer by their last indexes, oldest first. The window may be as large as 2^31 - 1,
// so nothing is preallocated. (TiKV: raft-rs tracker/inflights.rs)

export class Inflights {
  #ends: number[] = [];
  #head = 0;
  #window: number;

  constructor(window: number) {
    this.#window = window;
  }

  get count(): number {
    return this.#ends.length - this.#head;
  }

  get window(): number {
    return this.#window;
  }

  /** Resizes the window. A smaller window takes effect gradually, as acknowledgments arrive. */
  setWindow(window: number): void {
    this.#window = window;
  }

  full(): boolean {
    return this.#ends.length - this.#head >= this.#window;
  }

  add(end: number): void {
    this.#ends.push(end);
  }

  /** Frees every append that ends at or before the acknowledged `index`. */
  freeTo(index: number): void {
    const ends = this.#ends;
    let head = this.#head;
    while (head < ends.length && (ends[head] as number) <= index) head++;
    this.#head = head;
    if (head > 64 && head * 2 > ends.length) {
      this.#ends = ends.slice(head);
      this.#head = 0;
    }
  }

  freeFirst(): void {
    const first = this.#ends[this.#head];
    if (first !== undefined) this.freeTo(first);
  }

  reset(): void {
    if (this.#ends.length > 0) this.#ends = [];
    this.#head = 0;
  }

  save(): number[] {
    return this.#ends.slice(this.#head);
  }

  load(ends: readonly number[]): void {
    this.#ends = ends.slice();
    this.#head = 0;
  }
}
