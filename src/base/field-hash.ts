// Hashes plain data to 31 bits, for the event journal's fingerprint. An object's hash is based on the sum of its field
// hashes, so field order does not matter, and code that knows an object's shape can precompute the name hashes.

import { unitAt } from './hash.ts';

export type FieldHash = number;

const { imul } = Math;

// Type tags, so that values of different types hash differently.
const INTEGER = 4;
const TEXT = 5;
const LIST = 6;
const OBJECT = 7;
export const OF_NULL: FieldHash = 1;

/** Combines two hashes, such as a field's name and value. The result has 31 bits, so no JavaScript engine boxes it. */
export const mix = (a: FieldHash, b: FieldHash): FieldHash => {
  const x = imul(imul(a, 0x9e3779b1) ^ b, 0x85ebca6b);
  return imul(x ^ (x >>> 15), 0xc2b2ae35) >> 1;
};

export const ofBoolean = (value: boolean): FieldHash => (value ? 3 : 2);

/** Returns an object's hash, given the sum of its field hashes. */
export const ofFields = (sum: number): FieldHash => mix(OBJECT, sum | 0);

export const ofInteger = (value: number, path: string): FieldHash =>
  (value | 0) === value ? mix(INTEGER, value) : ofLarge(value, path);

const BEFORE_INTEGER = imul(INTEGER, 0x9e3779b1);

/** An inlined `mix(name, ofInteger(value))`. Most fields are integers, and the three calls cost more than the arithmetic. */
export const ofIntegerField = (name: FieldHash, value: number): FieldHash => {
  if ((value | 0) !== value) return mix(name, ofLarge(value, 'event'));
  let x = imul(BEFORE_INTEGER ^ value, 0x85ebca6b);
  x = imul(imul(name, 0x9e3779b1) ^ (imul(x ^ (x >>> 15), 0xc2b2ae35) >> 1), 0x85ebca6b);
  return imul(x ^ (x >>> 15), 0xc2b2ae35) >> 1;
};

function ofLarge(value: number, path: string): FieldHash {
  if (!Number.isSafeInteger(value)) throw new TypeError(`${path}: ${value} is not an integer`);
  return mix(mix(INTEGER, Math.floor(value / 4294967296)), value | 0);
}

export const ofText = (value: string): FieldHash => {
  const { length } = value;
  let sum = 0x811c9dc5 ^ length;
  for (let i = 0; i < length; i++) sum = imul(sum ^ unitAt(value, i), 0x01000193);
  return mix(TEXT, sum);
};

/** The number of slots in the name cache. Indexing by a name's length and two of its letters is faster than a Map. */
const SLOTS = 2048;
const names = Array.from({ length: SLOTS }, () => '');
const sums = new Int32Array(SLOTS).fill(ofText(''));

/** A cached `ofText`, for the few strings that occur very often. */
export const ofName = (name: string): FieldHash => {
  const { length } = name;
  const slot =
    (length * 613 + name.charCodeAt(length >> 1) * 37 + name.charCodeAt(length - 1)) & (SLOTS - 1);
  if (names[slot] !== name) {
    names[slot] = name;
    sums[slot] = ofText(name);
  }
  return sums[slot] as FieldHash;
};

export const ofList = <T>(
  items: readonly T[],
  ofItem: (item: T, path: string) => FieldHash,
  path: string,
): FieldHash => {
  let sum = items.length;
  for (let i = 0; i < items.length; i++) sum = mix(sum, ofItem(items[i] as T, path));
  return mix(LIST, sum);
};

/** Hashes canonical plain data. Anything else throws a TypeError that names the field. */
export const ofPlain = (value: unknown, path: string): FieldHash => {
  if (typeof value === 'number') return ofInteger(value, path);
  if (typeof value === 'string')
    return path === 'type' || path === 'rule' ? ofName(value) : ofText(value);
  if (typeof value === 'boolean') return ofBoolean(value);
  if (typeof value !== 'object') throw new TypeError(`${path}: ${typeof value} is not plain data`);
  if (value === null) return OF_NULL;
  if (Array.isArray(value)) return ofList(value, ofPlain, path);
  const fields = value as Record<string, unknown>;
  let sum = 0;
  for (const key in fields) {
    const field = fields[key];
    const name = ofName(key);
    const isSmall = typeof field === 'number' && (field | 0) === field;
    sum = (sum + (isSmall ? ofIntegerField(name, field) : mix(name, ofPlain(field, key)))) | 0;
  }
  return ofFields(sum);
};
