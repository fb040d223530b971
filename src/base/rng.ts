// Seeded random numbers. Each stream has one owner (a node's incarnation, a directed link, a disk or a workload), so one
// owner's draws never affect another's. The generator is sfc32, by Chris Doty-Humphrey.

/** The state of one stream: plain data, saved and loaded with its owner. */
export interface Rng {
  a: number;
  b: number;
  c: number;
  d: number;
}

/** Creates a random stream for `owner`. The same seed and owner give the same stream on every platform. */
export function newRng(seed: number, owner: string): Rng {
  let h1 = 0x9e3779b9 ^ seed;
  let h2 = 0x243f6a88 ^ Math.floor(seed / 4294967296);
  for (let i = 0; i < owner.length; i++) {
    const unit = owner.charCodeAt(i);
    h1 = Math.imul(h1 ^ unit, 0x85ebca6b);
    h1 = (h1 << 13) | (h1 >>> 19);
    h2 = Math.imul(h2 ^ unit, 0xc2b2ae35);
    h2 = (h2 << 11) | (h2 >>> 21);
  }
  const rng = { a: h1 | 0, b: h2 | 0, c: (h1 ^ h2) | 0, d: 1 };
  for (let i = 0; i < 15; i++) nextWord(rng);
  return rng;
}

/** Creates random streams from one seed, and can reseed all of them at once. */
export class RngStreams {
  #seed: number;
  readonly #byOwner = new Map<string, Rng>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  open(owner: string): Rng {
    const rng = newRng(this.#seed, owner);
    this.#byOwner.set(owner, rng);
    return rng;
  }

  /** Reseeds the streams in place, so their owners do not need to be notified. */
  reseed(seed: number): void {
    this.#seed = seed;
    for (const [owner, rng] of this.#byOwner) Object.assign(rng, newRng(seed, owner));
  }
}

function nextWord(rng: Rng): number {
  const { a, b, c, d } = rng;
  const sum = (a + b + d) | 0;
  rng.a = b ^ (b >>> 9);
  rng.b = (c + (c << 3)) | 0;
  rng.c = (((c << 21) | (c >>> 11)) + sum) | 0;
  rng.d = (d + 1) | 0;
  return sum;
}

/** An integer in [0, n), for n from 1 to 2^32. Always draws exactly one word. */
export function below(rng: Rng, n: number): number {
  return Math.floor(((nextWord(rng) >>> 0) / 4294967296) * n);
}

/** An integer in [low, high]. */
export function between(rng: Rng, low: number, high: number): number {
  return low + below(rng, high - low + 1);
}

/** Returns true with a probability of `perMillion` in a million. */
export function chance(rng: Rng, perMillion: number): boolean {
  return below(rng, 1_000_000) < perMillion;
}

/** Draws and discards the given number of 32-bit words. */
export function skip(rng: Rng, words: number): void {
  for (let i = 0; i < words; i++) nextWord(rng);
}

/** Picks a random item from a non-empty list. */
export function pick<T>(rng: Rng, list: readonly T[]): T {
  return list[below(rng, list.length)] as T;
}
