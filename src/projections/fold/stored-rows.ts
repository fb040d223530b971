// Updates one store's data rows in the `World`, and keeps their previous values in case a power loss reverts them.

import type { Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { covers } from '../../tikv/raftstore/merge.ts';
import type { Bounds } from '../../tikv/raftstore/region.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import { KEYS_KEPT, type KeyVersions, type Transactions } from '../state/mvcc.ts';
import type { Replica } from '../state/raft.ts';
import {
  pageOf,
  TXN_KEYS,
  type RawRow,
  type StoredRow,
  type AppliedData,
} from '../state/stored.ts';
import type { World } from '../state/world.ts';
import { removeRow, rowByKey, setRow } from './keyed-rows.ts';

/** A store's raw rows are kept in sorted pages of at most this many rows. */
const PAGE_MAX = 64;

/** A store's change history is trimmed by age (`CHANGES_TTL`), but its length stays within these limits. */
const CHANGES_MIN = 128;
const CHANGES_MAX = 4096;
const CHANGES_TTL: Micros = 2_000_000;

export function ownStored(world: World, store: NodeId): Writable<AppliedData> {
  const all = own(world, world, 'stored');
  all[store] ??= { raw: [], changes: [], forgotten: {}, gaps: [] };
  return own(world, all, store);
}

export const ownVersions = (world: World): Writable<Transactions['versions']> =>
  own(world, own(world, world, 'transactions'), 'versions');

/** Returns the placeholder row for a key that the store does not have. Its `region` is 0. */
export const noVersions = (key: Bytes): KeyVersions => ({
  key,
  region: 0,
  lock: null,
  writes: [],
  values: [],
  collected: [],
  dropped: 0,
  changedAt: 0,
});

export const noValue = (key: Bytes): RawRow => ({ key, value: null, changedAt: 0 });

/** Marks a key range in which Loom does not know all of the store's rows. */
export function addGap(world: World, store: NodeId, gap: Bounds): void {
  const stored = ownStored(world, store);
  if (!stored.gaps.some((each) => covers(each, gap))) stored.gaps = [...stored.gaps, gap];
}

/** Stores the row, and returns the one that it replaces. */
export const storeRow = (world: World, store: NodeId, row: StoredRow): StoredRow =>
  'lock' in row ? storeVersions(world, store, row) : storeRaw(world, store, row);

/** Stores a transactional key's row, evicting the least recently changed key if there are too many. */
function storeVersions(world: World, store: NodeId, row: KeyVersions): StoredRow {
  const all = ownVersions(world);
  all[store] ??= [];
  const rows = own(world, all, store);
  const old = rowByKey(rows, row.key);
  if (old !== undefined) removeRow(rows, old);
  if (row.region !== 0) setRow(rows, row);
  if (rows.length > KEYS_KEPT) {
    removeRow(rows, rows[0]!);
    addGap(world, store, TXN_KEYS);
  }
  return old ?? noVersions(row.key);
}

function storeRaw(world: World, store: NodeId, row: RawRow): StoredRow {
  const { key } = row;
  const pages = own(world, ownStored(world, store), 'raw');
  const pageIndex = pageOf(pages, key);
  const old = pages[pageIndex] ?? [];
  const index = countWhile(old, (each) => each.key < key);
  const count = Number(old[index]?.key === key);
  const page = row.value === null ? old.toSpliced(index, count) : old.toSpliced(index, count, row);
  pages[pageIndex] = page;
  if (page.length === 0) pages.splice(pageIndex, 1);
  if (page.length > PAGE_MAX) pages.splice(pageIndex + 1, 0, page.splice(PAGE_MAX / 2));
  return count === 0 ? noValue(key) : old[index]!;
}

/** Saves a row's previous value, to be restored if the replica restarts with an applied index below `index`. */
export function noteChange(
  world: World,
  replica: Replica | undefined,
  index: number,
  before: StoredRow,
): void {
  if (!replica?.described) return;
  const { store, described: region, peer } = replica;
  const stored = ownStored(world, store);
  const changes = own(world, stored, 'changes');
  const count = changes.push({ region, peer, index, at: world.at, before });
  const half = count >> 1;
  if (count < (changes[half]!.at < world.at - CHANGES_TTL ? CHANGES_MIN : CHANGES_MAX)) return;
  const forgotten = own(world, stored, 'forgotten');
  for (const each of changes.splice(0, half))
    if (each.peer === (world.replicas[store]?.[each.region.id] ?? each).peer)
      forgotten[each.region.id] = each.index;
}

export const changeRow = (world: World, replica: Replica, index: number, row: StoredRow): void =>
  noteChange(world, replica, index, storeRow(world, replica.store, row));
