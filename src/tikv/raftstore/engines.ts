// A store's two engines: the kv engine (data, apply states, Region states, identity) and the raft engine (logs and Raft
// states). The latest state is kept in memory, and each write also goes to one of the node's two disk queues. After a
// power loss, a new `Engines` loads whatever survived on disk. (TiKV: components/engine_traits/src/engines.rs; the keys:
// components/keys/src/lib.rs)

import { newList, NONE, pushed } from '../../base/lists.ts';
import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Plain } from '../../base/plain.ts';
import { SortedMap } from '../../base/sorted-map.ts';
import {
  putOp,
  type DiskImage,
  type DiskKey,
  type DiskOp,
  type DiskStore,
  type Sync,
} from '../disk.ts';
import type { RegionId, StoreId } from '../ids.ts';
import { CFS, KvEngine, type KvOp } from '../kv/engine.ts';
import type { Sink } from '../outbox.ts';
import type { Entry } from '../raft/entry.ts';
import type { HardState } from '../raft/message.ts';
import type { MergeState } from './merge.ts';
import type { Region } from './region.ts';

/** The Raft state that a peer keeps on disk. (kvproto: RaftLocalState) */
export interface RaftLocalState {
  readonly hardState: HardState;
  readonly lastIndex: number;
}

/** A snapshot that is being installed, and the Raft state that will result. TiKV keeps the data in a separate file. */
export interface SnapRaftState extends RaftLocalState {
  readonly data: Bytes;
}

/** Records how far a peer has applied its log. It is written atomically with the data. (kvproto: RaftApplyState) */
export interface RaftApplyState {
  readonly appliedIndex: number;
  readonly commitIndex: number;
  readonly commitTerm: number;
  readonly truncatedState: { readonly index: number; readonly term: number };
}

/**
 * A Region's description on disk. The state is `Applying` while a snapshot is being installed, `Merging` for the frozen
 * source of a merge, and `Tombstone` once the peer is destroyed. (kvproto: RegionLocalState)
 */
export interface RegionLocalState {
  readonly state: 'Normal' | 'Applying' | 'Merging' | 'Tombstone';
  readonly region: Region;
  /** This is present only while the state is `Merging`. */
  readonly mergeState?: MergeState;
  /** In a merged source's tombstone, this is the target Region as it was before the merge. */
  readonly mergedInto?: Region;
  /** The stores that unsafe recoveries had declared failed when this row was written. */
  readonly failedStores?: readonly StoreId[];
}

/** Reads the Region states from a disk image without starting a store. Damaged rows are skipped. */
export const regionStatesOn = (disk: DiskImage): RegionLocalState[] =>
  (disk.region_state ?? [])
    .map(([, row]) => row as unknown as RegionLocalState)
    .filter((row: Partial<RegionLocalState> | null) => Array.isArray(row?.region?.peers));

export interface StoreIdent {
  readonly clusterId: number;
  readonly storeId: StoreId;
}

/**
 * One atomic write to the kv engine, which includes all staged data. An omitted field leaves its record unchanged, and
 * null deletes it.
 */
export interface KvWrite {
  readonly applyState?: readonly [RegionId, RaftApplyState | null];
  readonly regionState?: readonly [RegionId, RegionLocalState];
  /** Tombstones for the merged source Regions. They must be part of the same write that gives their keys to the target. */
  readonly tombstones?: readonly RegionLocalState[];
  /** The Regions created by a split, each of which starts with an empty log. */
  readonly children?: readonly { readonly region: Region; readonly applyState: RaftApplyState }[];
  /** The snapshot that is being installed. Storing it lets the installation resume after a power loss. */
  readonly snapRaftState?: readonly [RegionId, SnapRaftState | null];
  readonly ident?: StoreIdent;
  readonly prepareBootstrap?: Region | null;
}

/** One atomic write to the raft engine. Its entries replace the log from their first index onward. */
export interface RaftWrite {
  readonly regionId: RegionId;
  readonly entries: readonly Entry[];
  /** The new Raft state, or null to delete it. */
  readonly state: RaftLocalState | null;
  /** If this is true, the whole log is deleted first. */
  readonly clear?: boolean;
}

type MetaName = 'ident' | 'prepareBootstrap';

/** The metadata and the log that the two engines hold for one Region. */
export interface RegionRows {
  region_state: RegionLocalState | null;
  apply_state: RaftApplyState | null;
  raft_state: RaftLocalState | null;
  snap_raft_state: SnapRaftState | null;
  raft_log: Entry[];
}

const STATES = ['raft_state', 'snap_raft_state', 'apply_state', 'region_state'] as const;

export class Engines {
  readonly #sink: Sink<never, never>;
  readonly kv: KvEngine;
  readonly #meta = new Map<MetaName, Plain>();
  readonly #regions = new Map<RegionId, RegionRows>();
  #staged: readonly DiskOp[] = NONE;
  /**
   * This list is not stored separately. Every Region state that the store writes includes it, so the write that demotes
   * the failed stores' peers also makes the list durable.
   */
  #failedStores: readonly StoreId[] = NONE;

  /** Loads both engines from a disk, or from a copy that `image()` returned. */
  constructor(sink: Sink<never, never>, disk: DiskImage) {
    this.#sink = sink;
    const rows = (store: DiskStore) => disk[store] ?? [];
    const data = (store: DiskStore) => SortedMap.of(rows(store) as [Bytes, Bytes][]);
    this.kv = new KvEngine({
      default: data('cf_default'),
      lock: data('cf_lock'),
      write: data('cf_write'),
    });
    for (const [key, value] of rows('meta')) this.#meta.set(key as MetaName, value);
    for (const store of STATES)
      for (const [key, value] of rows(store))
        Object.assign(this.#rows(key as RegionId), {
          [store]: must(value, `the value of a row in ${store}`),
        });
    for (const [key, value] of rows('raft_log')) {
      const [regionId, index] = key as [number, number];
      const log = this.#rows(regionId).raft_log;
      const previous = log.at(-1);
      assert(previous === undefined || previous.index + 1 === index, 'the log has a hole');
      log.push(value as unknown as Entry);
    }
    for (const { region_state: state } of this.#regions.values())
      this.addFailedStores(state?.failedStores ?? NONE);
  }

  /** The stores that unsafe recoveries have declared failed. */
  get failedStores(): readonly StoreId[] {
    return this.#failedStores;
  }

  addFailedStores(stores: readonly StoreId[]): void {
    if (stores.length === 0) return;
    this.#failedStores = [...new Set(this.#failedStores.concat(stores))].toSorted((a, b) => a - b);
  }

  get ident(): StoreIdent | null {
    return (this.#meta.get('ident') as unknown as StoreIdent | undefined) ?? null;
  }

  get prepareBootstrap(): Region | null {
    return (this.#meta.get('prepareBootstrap') as unknown as Region | undefined) ?? null;
  }

  /** Returns the ids of all Regions that this store holds or once held, in ascending order. */
  regionIds(): RegionId[] {
    return [...this.#regions.keys()]
      .filter((id) => this.regionState(id) !== null)
      .toSorted((a, b) => a - b);
  }

  /** Returns the Region's records. The object is updated in place, so a peer can keep a reference to it. */
  rowsOf(regionId: RegionId): Readonly<RegionRows> {
    return this.#rows(regionId);
  }

  regionState(regionId: RegionId): RegionLocalState | null {
    return this.#regions.get(regionId)?.region_state ?? null;
  }

  region(regionId: RegionId): Region {
    return must(this.regionState(regionId), 'the state of the Region').region;
  }

  /** Returns null if the store has no peer for the Region, or only an uninitialized one. */
  applyState(regionId: RegionId): RaftApplyState | null {
    return this.#regions.get(regionId)?.apply_state ?? null;
  }

  snapRaftState(regionId: RegionId): SnapRaftState | null {
    return this.#regions.get(regionId)?.snap_raft_state ?? null;
  }

  raftState(regionId: RegionId): RaftLocalState | null {
    return this.#regions.get(regionId)?.raft_state ?? null;
  }

  /** Returns the log's entries in order. The caller must not modify the list. */
  log(regionId: RegionId): readonly Entry[] {
    return this.#rows(regionId).raft_log;
  }

  /** Changes the data in memory and adds the change to the next disk write, which must follow in the same step. */
  stage(op: KvOp): void {
    this.kv.change(op);
    this.#staged = pushed(this.#staged, dataOp(op));
  }

  /** Whether all staged changes have been handed to the disk. This is always true between steps. */
  get settled(): boolean {
    return this.#staged.length === 0;
  }

  /** Writes the staged data together with the new apply state, and returns the write's sequence number. */
  writeApplied(regionId: RegionId, state: RaftApplyState, sync: Sync): number {
    const ops = pushed(this.#staged, this.#setApplyState(regionId, state));
    this.#staged = NONE;
    return this.#sink.write('kv', sync, ops);
  }

  /** Writes metadata together with any staged data, and returns the write's sequence number. */
  writeKv(write: KvWrite, sync: boolean): number {
    const ops = this.#staged.slice();
    this.#staged = NONE;
    if (write.applyState !== undefined) ops.push(this.#setApplyState(...write.applyState));
    if (write.snapRaftState !== undefined) {
      const [regionId, state] = write.snapRaftState;
      this.#rows(regionId).snap_raft_state = state;
      ops.push(rowOp('snap_raft_state', regionId, state));
    }
    if (write.regionState !== undefined) ops.push(this.#setRegionState(...write.regionState));
    for (const state of write.tombstones ?? NONE)
      ops.push(this.#setRegionState(state.region.id, state));
    for (const { region, applyState } of write.children ?? NONE) {
      ops.push(this.#setRegionState(region.id, { state: 'Normal', region }));
      ops.push(this.#setApplyState(region.id, applyState));
    }
    if (write.ident !== undefined) ops.push(this.#setMeta('ident', write.ident));
    if (write.prepareBootstrap !== undefined)
      ops.push(this.#setMeta('prepareBootstrap', write.prepareBootstrap));
    return this.#sink.write('kv', sync, ops);
  }

  #setApplyState(regionId: RegionId, state: RaftApplyState | null): DiskOp {
    this.#rows(regionId).apply_state = state;
    return rowOp('apply_state', regionId, state);
  }

  #setRegionState(regionId: RegionId, given: RegionLocalState): DiskOp {
    const { failedStores } = this;
    const state = failedStores.length === 0 ? given : { ...given, failedStores };
    this.#rows(regionId).region_state = state;
    return rowOp('region_state', regionId, state);
  }

  #setMeta(name: MetaName, value: object | null): DiskOp {
    if (value === null) this.#meta.delete(name);
    else this.#meta.set(name, value as Plain);
    return rowOp('meta', name, value);
  }

  /**
   * Writes log entries and the Raft state, and returns the write's sequence number. They can be read immediately, but
   * become durable later.
   */
  writeRaft(write: RaftWrite, sync: boolean): number {
    const { regionId, entries, state } = write;
    let ops: readonly DiskOp[] = NONE;
    const rows = this.#rows(regionId);
    if (write.clear === true) {
      rows.raft_log = newList();
      ops = pushed(ops, {
        type: 'delete-range',
        store: 'raft_log',
        from: [regionId, 0],
        to: [regionId + 1, 0],
      });
    }
    if (entries.length > 0) ops = append(rows.raft_log, write, ops);
    rows.raft_state = state;
    return this.#sink.write('raft', sync, pushed(ops, rowOp('raft_state', regionId, state)));
  }

  /** Replaces the log in memory when a snapshot arrives. The caller updates the disk later. */
  replaceLog(regionId: RegionId, entries: readonly Entry[], state: RaftLocalState): void {
    const rows = this.#rows(regionId);
    rows.raft_log = [...entries];
    rows.raft_state = state;
  }

  /** Deletes the entries below `index`. The kv engine's record of the compaction must already be durable. */
  dropLog(regionId: RegionId, index: number): void {
    const log = this.#rows(regionId).raft_log;
    const first = log[0]?.index ?? index;
    if (first >= index) return;
    log.splice(0, index - first);
    this.#sink.write('raft', false, [cutOp(regionId, 0, index)]);
  }

  #rows(regionId: RegionId): RegionRows {
    let rows = this.#regions.get(regionId);
    if (rows === undefined) {
      rows = {
        region_state: null,
        apply_state: null,
        raft_state: null,
        snap_raft_state: null,
        raft_log: newList(),
      };
      this.#regions.set(regionId, rows);
    }
    return rows;
  }

  /** Returns the contents of both engines as a disk image, which the constructor can load. */
  image(): DiskImage {
    const regions = [...this.#regions].toSorted(([a], [b]) => a - b);
    const byRegion = (store: (typeof STATES)[number]) =>
      regions.flatMap(([id, rows]) => (rows[store] === null ? [] : [[id, rows[store]]]));
    return {
      meta: [...this.#meta].toSorted(([a], [b]) => (a < b ? -1 : 1)),
      raft_log: regions.flatMap(([regionId, { raft_log: log }]) =>
        log.map((entry) => [[regionId, entry.index], entry as unknown as Plain] as const),
      ),
      ...Object.fromEntries(STATES.map((store) => [store, byRegion(store)])),
      ...Object.fromEntries(CFS.map((cf) => [`cf_${cf}`, this.kv.entries(cf)])),
    };
  }
}

/** Appends entries to the in-memory log. Returns the operations in `before`, followed by those that persist the entries. */
function append(
  log: Entry[],
  { regionId, entries }: RaftWrite,
  before: readonly DiskOp[],
): readonly DiskOp[] {
  const first = entries[0] as Entry;
  const last = log.at(-1)?.index ?? first.index - 1;
  const end = first.index + entries.length;
  let ops = last >= end ? pushed(before, cutOp(regionId, end, last + 1)) : before;
  const kept = log.length - (last + 1 - first.index);
  assert(kept >= 0, 'an append would overwrite what is no longer in the log');
  if (kept < log.length) log.length = kept;
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i]!;
    log.push(entry);
    ops = pushed(ops, putOp('raft_log', [regionId, entry.index], entry));
  }
  return ops;
}

const STORE_OF = { default: 'cf_default', lock: 'cf_lock', write: 'cf_write' } as const;

function dataOp(op: KvOp): DiskOp {
  const store = STORE_OF[op.cf];
  if (op.type === 'put') return { type: 'put', store, key: op.key, value: op.value };
  if (op.type === 'delete') return { type: 'delete', store, key: op.key };
  return { type: 'delete-range', store, from: op.from, to: op.to };
}

/** Returns the operation that writes a record, or deletes it if `row` is null. */
const rowOp = (store: DiskStore, key: DiskKey, row: object | null): DiskOp =>
  row === null ? { type: 'delete', store, key } : putOp(store, key, row);

const cutOp = (regionId: RegionId, from: number, to: number): DiskOp => ({
  type: 'delete-range',
  store: 'raft_log',
  from: [regionId, from],
  to: [regionId, to],
});
