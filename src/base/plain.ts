// Helpers for plain data, which can be sent between threads, written to the journal or saved. It contains no class
// instances, functions, Maps or undefined.

/** Canonical plain data. Numbers are integers; strings are text or bytes (one code unit per byte). */
export type Plain =
  | null
  | boolean
  | number
  | string
  | readonly Plain[]
  | { readonly [key: string]: Plain };

/** Deeper nesting could overflow the stack in code that traverses the data. */
const MAX_DEPTH = 100;

/** Whether the value is canonical plain data. */
export function isPlain(value: unknown, depth = 0): value is Plain {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return true;
  if (typeof value === 'number') return Number.isSafeInteger(value);
  if (typeof value !== 'object' || depth === MAX_DEPTH) return false;
  if (Array.isArray(value)) return value.every((item) => isPlain(item, depth + 1));
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  return Object.values(value).every((field) => isPlain(field, depth + 1));
}

/** A deep copy that shares nothing with its source. */
export function clonePlain<T>(value: T): T {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(clonePlain) as T;
  const copy: Record<string, unknown> = {};
  for (const key in value) copy[key] = clonePlain(value[key]);
  return copy as T;
}

/**
 * A deep copy that shares nothing with its source, but reuses each part of `earlier` that is equal and in the same place.
 * Neither the copy nor `earlier` may be changed afterward.
 */
export function copyReusing<T>(value: T, earlier: unknown): T {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) {
    if (!Array.isArray(earlier)) return clonePlain(value);
    const items = value.map((item: unknown, i) => copyReusing(item, earlier[i]));
    const isSame = items.length === earlier.length && items.every((item, i) => item === earlier[i]);
    return (isSame ? earlier : items) as T;
  }
  if (!isRecord(earlier)) return clonePlain(value);
  // The order of the keys counts too, because code may iterate over them.
  const earlierKeys = Object.keys(earlier);
  const copy: Record<string, unknown> = {};
  let count = 0;
  let isSame = true;
  for (const key in value) {
    copy[key] = copyReusing(value[key], earlier[key]);
    isSame &&= key === earlierKeys[count++] && copy[key] === earlier[key];
  }
  return (isSame && count === earlierKeys.length ? earlier : copy) as T;
}

/** Freezes a value recursively. A test host freezes all node output this way, to catch later mutation. */
export function deepFreeze<T>(value: T): T {
  if (value === null || typeof value !== 'object' || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const child of Object.values(value)) deepFreeze(child);
  return value;
}

/** Compares plain data deeply, ignoring key order. */
export function equalPlain(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  return keys.every(
    (key) =>
      Object.hasOwn(b, key) &&
      equalPlain((a as Record<string, unknown>)[key], (b as Record<string, unknown>)[key]),
  );
}

export const isRecord = (data: unknown): data is Readonly<Record<string, unknown>> =>
  typeof data === 'object' && data !== null && !Array.isArray(data);
