// Extracts one replica's data from an inspected disk: its vote, log and rows, which of them are unsynced, and which entry
// wrote each row. The result is plain data, small enough to send between threads on every frame.

import { compareBytes, type Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import type { InspectedDisk } from '../../../sim/disk-inspector.ts';
import { bytesOn, type DiskImage } from '../../../tikv/disk.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Cf } from '../../../tikv/kv/engine.ts';
import type { Entry } from '../../../tikv/raft/entry.ts';
import type { HardState } from '../../../tikv/raft/message.ts';
import { commandOf } from '../../../tikv/raftstore/command.ts';
import type {
  RaftApplyState,
  RaftLocalState,
  RegionLocalState,
} from '../../../tikv/raftstore/engines.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { regionHolds, type Region } from '../../../tikv/raftstore/region.ts';
import { describeEntry } from '../../../tikv/txn/apply-observer.ts';

export interface ReplicaQuery {
  readonly store: NodeId;
  readonly region: RegionId;
  /** If a list is too long, only the part around this encoded key is kept. */
  readonly around?: Bytes | undefined;
}

/**
 * A power cut loses `unsynced` data and restores `removed` data, whose removal is not synced yet. A `logged` row exists
 * only in an entry that is not applied yet.
 */
export type Durability = 'synced' | 'unsynced' | 'removed' | 'logged';

export interface DiskRow {
  /** The key and the value, exactly as stored on disk. */
  readonly key: Bytes;
  readonly value: Bytes;
  readonly durability: Durability;
  /** The entry that wrote the row, or that removed it. Null if this log does not have that entry. */
  readonly entry: number | null;
}

export interface DiskEntry {
  readonly index: number;
  readonly term: number;
  readonly content: EntryContent;
  readonly durability: Durability;
}

interface DiskFamily {
  readonly rows: readonly DiskRow[];
  /** The number of rows left out of `rows`. */
  readonly unlisted: number;
  readonly logged: readonly DiskRow[];
}

export interface ReplicaDisk extends ReplicaQuery {
  /** The Region as stored on this disk. Null until the replica receives its first snapshot, and after it is removed. */
  readonly described: Region | null;
  readonly hardState: { readonly written: HardState | null; readonly durable: HardState | null };
  readonly applyState: RaftApplyState | null;
  readonly log: readonly DiskEntry[];
  /** How many older entries are on the disk, but not listed. */
  readonly earlier: number;
  readonly families: Readonly<Record<Cf, DiskFamily>>;
  /** The number of unsynced entries and rows, including those that are not listed. */
  readonly unsynced: { readonly entries: number; readonly rows: number };
}

const ENTRIES_MAX = 100;
const ROWS_MAX = 200;

interface StateTypes {
  readonly region_state: RegionLocalState;
  readonly apply_state: RaftApplyState;
  readonly raft_state: RaftLocalState;
}

const stateIn = <Store extends keyof StateTypes>(
  image: DiskImage,
  store: Store,
  region: RegionId,
): StateTypes[Store] | null =>
  (image[store]?.find(([id]) => id === region)?.[1] as StateTypes[Store] | undefined) ?? null;

const logIn = ({ raft_log: rows = [] }: DiskImage, region: RegionId): Entry[] =>
  rows.flatMap(([key, entry]) =>
    typeof key === 'object' && key[0] === region ? [entry as unknown as Entry] : [],
  );

export function replicaDisk(disk: InspectedDisk, query: ReplicaQuery): ReplicaDisk {
  const { durable, written } = disk;
  const { region, around = '' } = query;
  const state = stateIn(written, 'region_state', region);
  const storedRegion = state === null || state.state === 'Tombstone' ? null : state.region;
  const applyState = stateIn(written, 'apply_state', region);
  const entries = logOf(disk, region);
  const listed = entries.slice(-ENTRIES_MAX);
  const applied = listed.filter(({ entry }) => entry.index <= (applyState?.appliedIndex ?? 0));
  const writers = writersOf(
    applied.map(({ entry }) => entry),
    storedRegion?.epoch.version ?? 0,
  );
  const unapplied = listed.slice(applied.length).flatMap(loggedRows);
  let unsyncedRows = 0;
  const family = (cf: Cf): DiskFamily => {
    const all = storedRegion === null ? [] : rowsOf(disk, cf, storedRegion);
    unsyncedRows += all.filter(({ durability }) => durability !== 'synced').length;
    const center = countWhile(all, ({ key }) => key < around);
    const from = Math.max(0, Math.min(center - ROWS_MAX / 2, all.length - ROWS_MAX));
    const rows = all.slice(from, from + ROWS_MAX).map((row) => {
      const last = writers.get(cf + row.key);
      // Credit the entry if it wrote the row's current value, or if it replaced or deleted a removed row's value.
      const isFromEntry =
        last?.value === row.value ? row.durability !== 'removed' : row.durability === 'removed';
      return { ...row, entry: last !== undefined && isFromEntry ? last.index : null };
    });
    const logged = unapplied.filter((row) => row.cf === cf).slice(-ROWS_MAX);
    return { rows, unlisted: all.length - rows.length, logged };
  };
  const families = { lock: family('lock'), write: family('write'), default: family('default') };
  const hardStateIn = (image: DiskImage): HardState | null =>
    stateIn(image, 'raft_state', region)?.hardState ?? null;
  return {
    ...query,
    described: storedRegion,
    hardState: { written: hardStateIn(written), durable: hardStateIn(durable) },
    applyState,
    log: listed.map(({ entry, durability }) => {
      const { index, term, content } = describeEntry(entry);
      return { index, term, content, durability };
    }),
    earlier: entries.length - listed.length,
    families,
    unsynced: {
      entries: entries.filter(({ durability }) => durability === 'unsynced').length,
      rows: unsyncedRows,
    },
  };
}

interface StoredEntry {
  readonly entry: Entry;
  readonly durability: Durability;
}

const hasCommand = ({ data, entryType }: Entry): boolean =>
  data !== '' && entryType === 'EntryNormal';

function loggedRows({ entry, durability }: StoredEntry): (DiskRow & { cf: Cf })[] {
  if (durability === 'removed' || !hasCommand(entry)) return [];
  return commandOf(entry)
    .ops.filter((op) => op.type === 'put')
    .map(({ cf, key, value }) => ({ cf, key, value, durability: 'logged', entry: entry.index }));
}

/** Returns the Region's log on this disk. Entries overwritten after a conflict are omitted, so each index is unique. */
function logOf(disk: InspectedDisk, region: RegionId): StoredEntry[] {
  const durable = new Map(logIn(disk.durable, region).map((entry) => [entry.index, entry]));
  const written = logIn(disk.written, region).map((entry) => {
    const isSynced = durable.get(entry.index)?.term === entry.term;
    durable.delete(entry.index);
    return { entry, durability: isSynced ? 'synced' : 'unsynced' } as const;
  });
  const removed = [...durable.values()].map((entry) => ({ entry, durability: 'removed' }) as const);
  return [...removed, ...written].toSorted((a, b) => a.entry.index - b.entry.index);
}

/**
 * Returns the Region's rows in one column family. Until it is synced, an overwritten row appears twice: first with its
 * new value, then with the durable one.
 */
function rowsOf(disk: InspectedDisk, cf: Cf, region: Region): Omit<DiskRow, 'entry'>[] {
  const regionRows = (image: DiskImage): (readonly [Bytes, Bytes])[] =>
    bytesOn(image, `cf_${cf}`).filter(([key]) => regionHolds(region, key));
  const durable = new Map(regionRows(disk.durable));
  const written = regionRows(disk.written).map(([key, value]) => {
    const isSynced = durable.get(key) === value;
    if (isSynced) durable.delete(key);
    return { key, value, durability: isSynced ? 'synced' : 'unsynced' } as const;
  });
  const removed = [...durable].map(
    ([key, value]) => ({ key, value, durability: 'removed' }) as const,
  );
  return [...written, ...removed].toSorted((a, b) => compareBytes(a.key, b.key));
}

/** Maps each row's family and key to its latest applied change. A deletion has no value. */
function writersOf(applied: readonly Entry[], newestVersion: number) {
  const writers = new Map<string, { index: number; value: Bytes | null }>();
  let version = newestVersion;
  for (const entry of applied.toReversed()) {
    if (!hasCommand(entry)) continue;
    const { epoch, ops, admin } = commandOf(entry);
    // Stop at a merge, because it brings in rows that were written by another Region's log.
    if (admin?.type === 'commit-merge') break;
    if (admin?.type === 'batch-split' || admin?.type.endsWith('-merge')) version = epoch.version;
    // An entry proposed at a different epoch version is rejected at apply time, so it writes nothing.
    if (epoch.version !== version) continue;
    for (const op of ops.toReversed())
      if (op.type !== 'delete-range' && !writers.has(op.cf + op.key))
        writers.set(op.cf + op.key, {
          index: entry.index,
          value: op.type === 'put' ? op.value : null,
        });
  }
  return writers;
}
