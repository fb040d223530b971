// Computes fingerprints of data, disks and links. Fingerprints are stored, so the algorithm must never change. It feeds a
// canonical encoding of plain data into two 32-bit lanes. Keys are in code-unit order, and integers and strings are
// tagged and length-prefixed. `undefined`, fractions and anything else that is not plain data are rejected. The hash is
// not cryptographic.

const { imul } = Math;

/** The running state of a hash. It is plain data, so that it can be saved with the rest of the simulation state. */
export interface Hash {
  a: number;
  b: number;
}

export function newHash(): Hash {
  return { a: 0x811c9dc5 | 0, b: 0x2f0b4a27 | 0 };
}

const nextA = (lane: number, word: number): number => {
  const a = imul(lane ^ word, 0x85ebca6b);
  return (imul((a << 13) | (a >>> 19), 5) + 0x52dce729) | 0;
};

const nextB = (lane: number, word: number): number => {
  const b = imul(lane + word, 0xc2b2ae35);
  return (imul(b ^ (b >>> 15), 0x27d4eb2f) + 0x165667b1) | 0;
};

/** Feeds one 32-bit word to both lanes. */
function hashWord(hash: Hash, word: number): void {
  hash.a = nextA(hash.a, word);
  hash.b = nextB(hash.b, word);
}

export function hashWords(hash: Hash, words: Int32Array): void {
  let { a, b } = hash;
  for (let i = 0; i < words.length; i++) {
    a = nextA(a, words[i]!);
    b = nextB(b, words[i]!);
  }
  hash.a = a;
  hash.b = b;
}

/** A faster `value.charCodeAt(i)`. Once V8 has seen several string representations, it looks that method up on every call. */
export const unitAt = (value: string, i: number): number =>
  String.prototype.charCodeAt.call(value, i);

function hashText(hash: Hash, value: string): void {
  hashWord(hash, value.length);
  const last = value.length - 1;
  let { a, b } = hash;
  for (let i = 0; i < last; i += 2) {
    const word = (unitAt(value, i) << 16) | unitAt(value, i + 1);
    a = nextA(a, word);
    b = nextB(b, word);
  }
  hash.a = a;
  hash.b = b;
  if (value.length % 2 === 1) hashWord(hash, value.charCodeAt(last));
}

const TAG = { null: 1, false: 2, true: 3, integer: 4, text: 5, list: 6, record: 7 } as const;

/** Adds `value` to the fingerprint. Anything but canonical plain data throws a TypeError that names the field. */
export function hashPlain(hash: Hash, value: unknown, path = 'value'): void {
  switch (typeof value) {
    case 'string':
      hashWord(hash, TAG.text);
      return hashText(hash, value);
    case 'number':
      if (!Number.isSafeInteger(value)) throw new TypeError(`${path}: ${value} is not an integer`);
      hashWord(hash, TAG.integer);
      hashWord(hash, value | 0);
      return hashWord(hash, Math.floor(value / 4294967296) | 0);
    case 'boolean':
      return hashWord(hash, value ? TAG.true : TAG.false);
    case 'object':
      break;
    default:
      throw new TypeError(`${path}: ${typeof value} is not plain data`);
  }
  if (value === null) return hashWord(hash, TAG.null);
  if (Array.isArray(value)) {
    hashWord(hash, TAG.list);
    hashWord(hash, value.length);
    for (let i = 0; i < value.length; i++) hashPlain(hash, value[i], path);
    return;
  }
  const fields = value as Record<string, unknown>;
  const keys = sortedKeys(fields);
  hashWord(hash, TAG.record);
  hashWord(hash, keys.length);
  for (const key of keys) {
    hashText(hash, key);
    hashPlain(hash, fields[key], key);
  }
}

/** Starts hashing a list of `length` items, beginning with `head`. The caller adds the rest with `hashPlain`. */
export function hashOfHead(length: number, head: readonly unknown[]): Readonly<Hash> {
  const hash = newHash();
  hashWord(hash, TAG.list);
  hashWord(hash, length);
  for (const item of head) hashPlain(hash, item);
  return hash;
}

/** Returns the keys in code-unit order. Records are small, so insertion sort is faster than the built-in sort. */
function sortedKeys(fields: Record<string, unknown>): string[] {
  const keys = Object.keys(fields);
  for (let i = 1; i < keys.length; i++) {
    const key = keys[i] as string;
    let j = i - 1;
    while (j >= 0 && (keys[j] as string) > key) {
      keys[j + 1] = keys[j] as string;
      j--;
    }
    keys[j + 1] = key;
  }
  return keys;
}

/** Formats the hash as sixteen hexadecimal digits. */
export function hashDigits(hash: Hash): string {
  // Format 16 bits at a time, because JavaScript engines convert small integers to strings much faster.
  const hex = (half: number): string => (half & 0xffff).toString(16).padStart(4, '0');
  return hex(hash.a >> 16) + hex(hash.a) + hex(hash.b >> 16) + hex(hash.b);
}

export function digestOf(value: unknown): string {
  const hash = newHash();
  hashPlain(hash, value);
  return hashDigits(hash);
}
