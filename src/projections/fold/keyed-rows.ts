// Speeds up lookups by key in long lists of rows. The index is kept in a WeakMap because the `World` must stay plain
// data, so code that changes such a list in place must use these functions.

import type { Bytes } from '../../base/bytes.ts';

interface Keyed {
  readonly key: Bytes;
}

/** Shorter lists are cheaper to scan than to index. */
const MIN_INDEXED = 16;

const indexes = new WeakMap<readonly Keyed[], Map<Bytes, Keyed>>();

export function rowByKey<Row extends Keyed>(rows: readonly Row[], key: Bytes): Row | undefined {
  if (rows.length < MIN_INDEXED) return rows.find((row) => row.key === key);
  let index = indexes.get(rows);
  if (index === undefined) {
    index = new Map(rows.map((row) => [row.key, row]));
    indexes.set(rows, index);
  }
  return index.get(key) as Row | undefined;
}

/** Replaces the row that has the same key, or appends this one. */
export function setRow<Row extends Keyed>(rows: Row[], row: Row): void {
  const old = rowByKey(rows, row.key);
  rows[old === undefined ? rows.length : rows.indexOf(old)] = row;
  indexes.get(rows)?.set(row.key, row);
}

export function removeRow<Row extends Keyed>(rows: Row[], row: Row): void {
  if (row === rows.at(-1)) rows.pop();
  else if (row === rows[0]) rows.shift();
  else rows.splice(rows.indexOf(row), 1);
  indexes.get(rows)?.delete(row.key);
}
