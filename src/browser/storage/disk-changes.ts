// Computes the writes that turn one disk image into another, for switching between histories. Histories share most of
// their rows, and IndexedDB writes are far slower than reads, so only the differences are written.

import { equalPlain, type Plain } from '../../base/plain.ts';
import { sortKeyOf } from '../../sim/memory-disk.ts';
import {
  DISK_STORES,
  type DiskImage,
  type DiskKey,
  type DiskOp,
  type DiskStore,
} from '../../tikv/disk.ts';

type Rows = NonNullable<DiskImage[DiskStore]>;

/** Compares two disk images, ignoring field order. This is much faster than comparing their digests. */
export const isSameImage = (a: DiskImage, b: DiskImage): boolean =>
  DISK_STORES.every((store) => areSameRows(a[store] ?? [], b[store] ?? []));

const areSameRows = (a: Rows, b: Rows): boolean =>
  a.length === b.length &&
  a.every((row, i) => equalPlain(row[0], b[i]?.[0]) && equalPlain(row[1], b[i]?.[1]));

/** Returns the writes that turn `before` into `after`. They are idempotent. */
export const changesBetween = (before: DiskImage, after: DiskImage): DiskOp[] =>
  DISK_STORES.flatMap((store) => changesIn(store, before[store] ?? [], after[store] ?? []));

/** Walks through both lists in key order. Adjacent obsolete rows are deleted as one range. */
function changesIn(store: DiskStore, before: Rows, after: Rows): DiskOp[] {
  const ops: DiskOp[] = [];
  let next = 0;
  /** Deletes the stored rows from `next` up to this key. */
  const deleteUpTo = (to: DiskKey | null): void => {
    const first = before[next];
    if (to === null) next = before.length;
    else while (next < before.length && sortKeyOf(before[next]![0]) < sortKeyOf(to)) next += 1;
    if (first !== undefined && first !== before[next])
      ops.push({ type: 'delete-range', store, from: first[0], to });
  };
  for (const [key, value] of after) {
    deleteUpTo(key);
    const stored = before[next];
    const isStored = stored !== undefined && equalPlain(stored[0], key);
    if (isStored) next += 1;
    if (!isStored || !isSameValue(stored[1], value)) ops.push({ type: 'put', store, key, value });
  }
  deleteUpTo(null);
  return ops;
}

/** Compares values including their field order, which can affect the journal. (determinism.md#canonical-hash) */
const isSameValue = (a: Plain, b: Plain): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);
