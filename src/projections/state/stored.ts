// Holds the data that each store has applied. As in the store's engine, all Regions share one sorted set of rows, so a
// split or merge moves nothing. A replica holds the rows within its own range. The transactional rows are in mvcc.ts.

import type { Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import type { Micros, PeerId, RegionId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Bounds, Region } from '../../tikv/raftstore/region.ts';
import type { KeyVersions } from './mvcc.ts';

export interface RawRow {
  readonly key: Bytes;
  /** Null only in a `RowChange`, for a key that did not exist. */
  readonly value: Bytes | null;
  readonly changedAt: Micros;
}

export type StoredRow = RawRow | KeyVersions;

/** Sorted rows, split into short non-empty pages. A write replaces one page, so saved worlds share all the others. */
export type Pages = readonly (readonly RawRow[])[];

/** A change to a row, with its previous value. Applied data is not synced at once, so a restart may revert it. */
export interface RowChange {
  readonly region: Region;
  readonly peer: PeerId;
  readonly index: number;
  readonly at: Micros;
  readonly before: StoredRow;
}

export interface AppliedData {
  /**
   * The store's raw rows. Those of a removed replica stay until a snapshot replaces them, because a power loss may bring
   * the replica back.
   */
  readonly raw: Pages;
  /** Recent changes that a restart could revert, oldest first. */
  readonly changes: readonly RowChange[];
  /**
   * The newest entry dropped from `changes`, per Region. If a replica restarts from an earlier entry, its rows are
   * unknown.
   */
  readonly forgotten: Readonly<Record<RegionId, number>>;
  /** The key ranges in which the store may have keys that are not tracked here. */
  readonly gaps: readonly Bounds[];
}

/** The rows in a Raft snapshot. They are saved when the leader generates it, because the journal does not list them. */
export interface SnapshotRows {
  readonly rows: readonly StoredRow[];
  readonly gaps: readonly Bounds[];
  readonly region: RegionId;
  readonly to: PeerId;
  readonly index: number;
  readonly at: Micros;
}

export const TXN_KEYS: Bounds = { startKey: 'x', endKey: '' };

export const spaceOf = (row: StoredRow): KeySpace => ('lock' in row ? 'txn' : 'raw');

export const boundOfRow = (row: StoredRow): Bytes => boundOf(spaceOf(row), row.key);

/** Returns the page that contains this key, or would contain it. */
export const pageOf = (pages: Pages, key: Bytes): number =>
  Math.max(0, countWhile(pages, (page) => page[0]!.key <= key) - 1);

export function rowAt<Each extends StoredRow>(
  sorted: readonly Each[],
  key: Bytes,
): Each | undefined {
  const row = sorted[countWhile(sorted, (each) => each.key < key)];
  return row?.key === key ? row : undefined;
}

function indexRange<Each>(
  sorted: readonly Each[],
  { startKey, endKey }: Bounds,
  rowOf: (each: Each) => StoredRow,
): [number, number] {
  const below = (bound: Bytes): number =>
    countWhile(sorted, (each) => boundOfRow(rowOf(each)) < bound);
  return [below(startKey), endKey === '' ? sorted.length : below(endKey)];
}

export const rowsIn = <Each extends StoredRow>(sorted: readonly Each[], range: Bounds): Each[] =>
  sorted.slice(...indexRange(sorted, range, (row) => row));

export function rawRowsIn(pages: Pages, range: Bounds): RawRow[] {
  const [first, last] = indexRange(pages, range, (page) => page.at(-1)!);
  // Use `concat`, because `flat` is many times slower.
  return rowsIn(([] as RawRow[]).concat(...pages.slice(first, last + 1)), range);
}
