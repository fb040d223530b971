// Serializes plain data for another thread: integers go into a typed array, and everything else into one JSON string.
// Values must be read in the order in which they were written.

import { NONE, pushed } from '../base/lists.ts';
import { interned } from '../base/memoize.ts';

export interface Packed {
  readonly words: Int32Array<ArrayBuffer>;
  /** The non-integer values, as a JSON array. */
  readonly parts: string;
}

/** A sentinel meaning that the next two words hold the high and low halves of a large integer. */
const LARGE = -(2 ** 30);
const HALF = 2 ** 32;

export class Packer {
  #words: Int32Array;
  #length = 0;
  readonly #parts: unknown[] = [];
  /** The index in `#parts` of each value written with `shared`. */
  readonly #sharedIndexes = new Map<unknown, number>();

  constructor(wordsExpected: number) {
    this.#words = new Int32Array(wordsExpected + 1);
  }

  int(value: number): this {
    if ((value | 0) === value && value !== LARGE) this.#word(value);
    else this.#large(value);
    return this;
  }

  flag(value: boolean): this {
    return this.int(value ? 1 : 0);
  }

  /** Writes any plain data. */
  part(value: unknown): this {
    return this.int(this.#parts.push(value) - 1);
  }

  /** Like `part`, but a repeated name or object is written only once and shared after unpacking. */
  shared(value: unknown): this {
    const index = this.#sharedIndexes.get(value);
    if (index !== undefined) return this.int(index);
    this.#sharedIndexes.set(value, this.#parts.length);
    return this.part(value);
  }

  list<T>(items: readonly T[], pack: (out: Packer, item: T) => void): this {
    this.int(items.length);
    for (const item of items) pack(this, item);
    return this;
  }

  finish(): Packed {
    return { words: this.#words.slice(0, this.#length), parts: JSON.stringify(this.#parts) };
  }

  #large(value: number): void {
    this.#word(LARGE);
    this.#word(Math.floor(value / HALF));
    this.#word(value | 0);
  }

  #word(value: number): void {
    if (this.#length === this.#words.length) this.#grow();
    this.#words[this.#length++] = value;
  }

  #grow(): void {
    const words = new Int32Array(2 * this.#length);
    words.set(this.#words);
    this.#words = words;
  }
}

export class Unpacker {
  readonly #words: Int32Array;
  readonly #parts: readonly unknown[];
  #next = 0;

  constructor({ words, parts }: Packed) {
    this.#words = words;
    this.#parts = (JSON.parse(parts) as unknown[]).map((part) =>
      typeof part === 'string' ? interned(part) : part,
    );
  }

  int(): number {
    const word = this.#word();
    return word === LARGE ? this.#word() * HALF + (this.#word() >>> 0) : word;
  }

  flag(): boolean {
    return this.#word() === 1;
  }

  /** Reads a value written by `part` or `shared`. It is typed `never` so that it can be assigned to any type. */
  part(): never {
    return this.#parts[this.#word()] as never;
  }

  list<T>(unpack: (from: Unpacker) => T): readonly T[] {
    let items: readonly T[] = NONE;
    for (let left = this.#word(); left > 0; left--) items = pushed(items, unpack(this));
    return items;
  }

  #word(): number {
    return this.#words[this.#next++] as number;
  }
}
