// Fingerprints. Those that are stored (of data, disks and links) never change: two 32-bit lanes over a canonical writing of plain data.
// Canonical means: keys in code-unit order, integers and strings tagged and length-prefixed, `undefined`, fractions
// and anything that is not plain data refused. Not cryptographic; it tells two journals apart, not two enemies.

/** The running state: plain data, so that a conductor can be saved. */
export interface Hash {
  a: number;
  b: number;
}

export function newHash(): Hash {
  return { a: 0x811c9dc5 | 0, b: 0x2f0b4a27 | 0 };
}

/** Feeds one 32-bit word to both lanes. */
function word(hash: Hash, value: number): void {
  let a = Math.imul(hash.a ^ value, 0x85ebca6b);
  a = Math.imul((a << 13) | (a >>> 19), 5) + 0x52dce729;
  hash.a = a | 0;
  let b = Math.imul(hash.b + value, 0xc2b2ae35);
  b ^= b >>> 15;
  hash.b = (Math.imul(b, 0x27d4eb2f) + 0x165667b1) | 0;
}

function text(hash: Hash, value: string): void {
  word(hash, value.length);
  let packed = 0;
  for (let i = 0; i < value.length; i++) {
    packed = (packed << 16) | value.charCodeAt(i);
    if (i % 2 === 1) {
      word(hash, packed);
      packed = 0;
    }
  }
  if (value.length % 2 === 1) word(hash, packed);
}

const TAG = { null: 1, false: 2, true: 3, integer: 4, text: 5, list: 6, record: 7 } as const;

/** Adds `value` to the fingerprint. Throws a TypeError that names the place of anything that is not canonical. */
export function hashPlain(hash: Hash, value: unknown, place = 'value'): void {
  switch (typeof value) {
    case 'string':
      word(hash, TAG.text);
      return text(hash, value);
    case 'number':
      if (!Number.isSafeInteger(value)) throw new TypeError(`${place}: ${value} is not an integer`);
      word(hash, TAG.integer);
      word(hash, value | 0);
      return word(hash, Math.floor(value / 4294967296) | 0);
    case 'boolean':
      return word(hash, value ? TAG.true : TAG.false);
    case 'object':
      break;
    default:
      throw new TypeError(`${place}: ${typeof value} is not plain data`);
  }
  if (value === null) return word(hash, TAG.null);
  if (Array.isArray(value)) {
    word(hash, TAG.list);
    word(hash, value.length);
    for (let i = 0; i < value.length; i++) hashPlain(hash, value[i], place);
    return;
  }
  const fields = value as Record<string, unknown>;
  const keys = sortedKeys(fields);
  word(hash, TAG.record);
  word(hash, keys.length);
  for (const key of keys) {
    text(hash, key);
    hashPlain(hash, fields[key], key);
  }
}

/** Keys in code-unit order. Records are small, so insertion beats a general sort. */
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

/**
 * Like `hashPlain`, with other digits and several times as fast: for the journal. Fields are summed, so their order does not
 * matter and needs no sorting, and names are read only once.
 */
export function hashQuickly(hash: Hash, value: unknown, place: string): void {
  word(hash, summary(value, place));
}

/** 31 bits, so that no engine allocates a number for it. */
function mix(a: number, b: number): number {
  const x = Math.imul(Math.imul(a, 0x9e3779b1) ^ b, 0x85ebca6b);
  return Math.imul(x ^ (x >>> 15), 0xc2b2ae35) >> 1;
}

function summary(value: unknown, place: string): number {
  if (typeof value === 'number') {
    if ((value | 0) === value) return mix(TAG.integer, value);
    if (!Number.isSafeInteger(value)) throw new TypeError(`${place}: ${value} is not an integer`);
    return mix(mix(TAG.integer, Math.floor(value / 4294967296)), value | 0);
  }
  if (typeof value === 'string') return place === 'type' ? nameSummary(value) : textSummary(value);
  if (typeof value === 'boolean') return value ? TAG.true : TAG.false;
  if (typeof value !== 'object') throw new TypeError(`${place}: ${typeof value} is not plain data`);
  if (value === null) return TAG.null;
  let sum = 0;
  if (Array.isArray(value)) {
    sum = value.length;
    for (let i = 0; i < value.length; i++) sum = mix(sum, summary(value[i], place));
    return mix(TAG.list, sum);
  }
  const fields = value as Record<string, unknown>;
  for (const key in fields) sum = (sum + mix(nameSummary(key), summary(fields[key], key))) | 0;
  return mix(TAG.record, sum);
}

function textSummary(value: string): number {
  let sum = 0x811c9dc5 ^ value.length;
  for (let i = 0; i < value.length; i++) sum = Math.imul(sum ^ value.charCodeAt(i), 0x01000193);
  return mix(TAG.text, sum);
}

/** The names of fields and of types. Beyond so many, a name is read each time. */
const names = new Map<string, number>();
const NAMES_KEPT = 4096;

function nameSummary(name: string): number {
  const known = names.get(name);
  if (known !== undefined) return known;
  const sum = textSummary(name);
  if (names.size < NAMES_KEPT) names.set(name, sum);
  return sum;
}

/** Sixteen hexadecimal digits. */
export function hashDigits(hash: Hash): string {
  const hex = (lane: number) => (lane >>> 0).toString(16).padStart(8, '0');
  return hex(hash.a) + hex(hash.b);
}

/** The fingerprint of one value. */
export function digestOf(value: unknown): string {
  const hash = newHash();
  hashPlain(hash, value);
  return hashDigits(hash);
}
