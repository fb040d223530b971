// A store's two engines: the kv engine (data, apply states, Region states, identity) and the raft engine (logs and Raft
// states). Memory holds everything as last written, and each write also goes to one of the node's two disk queues.
// After a power loss, a new `Engines` reads what the disk kept.
// (TiKV: components/engine_traits/src/engines.rs; the keys: components/keys/src/lib.rs)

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

/** What a peer remembers of Raft. (raft_serverpb: RaftLocalState) */
export interface RaftLocalState {
  readonly hardState: HardState;
  readonly lastIndex: number;
}

/** What the raft engine will hold once a snapshot is installed, and the snapshot. (TiKV keeps that in a file beside.) */
export interface SnapRaftState extends RaftLocalState {
  readonly data: Bytes;
}

/** How far a peer has applied; written together with the data that it describes. (raft_serverpb: RaftApplyState) */
export interface RaftApplyState {
  readonly appliedIndex: number;
  readonly commitIndex: number;
  readonly commitTerm: number;
  readonly truncatedState: { readonly index: number; readonly term: number };
}

/**
 * `Applying`: a snapshot is being installed. `Tombstone`: the peer is gone for good. `Merging`: it is the frozen source of a merge.
 * (raft_serverpb: RegionLocalState)
 */
export interface RegionLocalState {
  readonly state: 'Normal' | 'Applying' | 'Merging' | 'Tombstone';
  readonly region: Region;
  /** Only while it is `Merging`. */
  readonly mergeState?: MergeState;
  /** In the tombstone of a source: the target as it was before the merge. */
  readonly mergedInto?: Region;
  /** The stores that unsafe recoveries had given up when this was written. */
  readonly failedStores?: readonly StoreId[];
}

/** What a store's disk says of its Regions, for readers that do not boot from it. A damaged row may still be plain data. */
export const regionStatesOn = (disk: DiskImage): RegionLocalState[] =>
  (disk.region_state ?? [])
    .map(([, row]) => row as unknown as RegionLocalState)
    .filter((row: Partial<RegionLocalState> | null) => Array.isArray(row?.region?.peers));

export interface StoreIdent {
  readonly clusterId: number;
  readonly storeId: StoreId;
}

/** One write of the kv engine, with all data staged before it. What is left out stays; null takes a record away. */
export interface KvWrite {
  readonly applyState?: readonly [RegionId, RaftApplyState | null];
  readonly regionState?: readonly [RegionId, RegionLocalState];
  /** The sources of a merge, which end in the write that gives their keys to the target. */
  readonly tombstones?: readonly RegionLocalState[];
  /** Regions that a split has made: each begins with an empty log. */
  readonly children?: readonly { readonly region: Region; readonly applyState: RaftApplyState }[];
  /** What the raft engine will hold once a snapshot is installed: it outlives a power loss between the two engines. */
  readonly snapRaftState?: readonly [RegionId, SnapRaftState | null];
  readonly ident?: StoreIdent;
  readonly prepareBootstrap?: Region | null;
}

/** One write of the raft engine. The entries overwrite everything from the first of them on. */
export interface RaftWrite {
  readonly regionId: RegionId;
  readonly entries: readonly Entry[];
  /** Null takes the record away. */
  readonly state: RaftLocalState | null;
  /** Drops the whole log first. */
  readonly clear?: boolean;
}

type MetaName = 'ident' | 'prepareBootstrap';

/** What both engines hold of one Region. */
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
  readonly #kv: KvEngine;
  readonly #meta = new Map<MetaName, Plain>();
  readonly #regions = new Map<RegionId, RegionRows>();
  #staged: readonly DiskOp[] = NONE;
  /** They reach the disk with the next state of a Region, which is at the latest the one that demotes them. */
  #failedStores: readonly StoreId[] = NONE;

  /** Reads a disk, or what `image()` gave. */
  constructor(sink: Sink<never, never>, disk: DiskImage) {
    this.#sink = sink;
    const rows = (store: DiskStore) => (disk[store] ?? []) as [DiskKey, never][];
    const data = (store: DiskStore) => SortedMap.of(rows(store) as [Bytes, Bytes][]);
    this.#kv = new KvEngine({
      default: data('cf_default'),
      lock: data('cf_lock'),
      write: data('cf_write'),
    });
    for (const [key, value] of rows('meta')) this.#meta.set(key as MetaName, value);
    for (const store of STATES)
      for (const [key, value] of rows(store))
        this.#rows(key as RegionId)[store] = must(value, `the value of a row in ${store}`);
    for (const [key, value] of rows('raft_log')) {
      const [regionId, index] = key as [number, number];
      const log = this.#rows(regionId).raft_log;
      const previous = log.at(-1);
      assert(previous === undefined || previous.index + 1 === index, 'the log has a hole');
      log.push(value);
    }
    for (const { region_state: state } of this.#regions.values())
      this.giveUp(state?.failedStores ?? NONE);
  }

  /** The stores that unsafe recoveries have given up. */
  get failedStores(): readonly StoreId[] {
    return this.#failedStores;
  }

  giveUp(stores: readonly StoreId[]): void {
    if (stores.length === 0) return;
    this.#failedStores = [...new Set(this.#failedStores.concat(stores))].toSorted((a, b) => a - b);
  }

  get kv(): KvEngine {
    return this.#kv;
  }

  get ident(): StoreIdent | null {
    return (this.#meta.get('ident') as unknown as StoreIdent | undefined) ?? null;
  }

  get prepareBootstrap(): Region | null {
    return (this.#meta.get('prepareBootstrap') as unknown as Region | undefined) ?? null;
  }

  /** Ids of the Regions that this store holds or has held, ascending. */
  regionIds(): RegionId[] {
    return [...this.#regions.keys()]
      .filter((id) => this.regionState(id) !== null)
      .toSorted((a, b) => a - b);
  }

  /** Always up to date, so a peer can hold on to it. */
  rowsOf(regionId: RegionId): Readonly<RegionRows> {
    return this.#rows(regionId);
  }

  regionState(regionId: RegionId): RegionLocalState | null {
    return this.#regions.get(regionId)?.region_state ?? null;
  }

  region(regionId: RegionId): Region {
    return must(this.regionState(regionId), 'the state of the Region').region;
  }

  /** Null: no peer of the Region is here, or it has nothing yet. */
  applyState(regionId: RegionId): RaftApplyState | null {
    return this.#regions.get(regionId)?.apply_state ?? null;
  }

  snapRaftState(regionId: RegionId): SnapRaftState | null {
    return this.#regions.get(regionId)?.snap_raft_state ?? null;
  }

  raftState(regionId: RegionId): RaftLocalState | null {
    return this.#regions.get(regionId)?.raft_state ?? null;
  }

  /** All entries of the log, ascending. Not to be changed. */
  log(regionId: RegionId): readonly Entry[] {
    return this.#rows(regionId).raft_log;
  }

  /** Changes data: readable at once, and part of the next write, which has to come in the same step. */
  stage(op: KvOp): void {
    this.#kv.change(op);
    this.#staged = pushed(this.#staged, dataOp(op));
  }

  /** True between steps: nothing staged waits for its write. */
  get settled(): boolean {
    return this.#staged.length === 0;
  }

  /** What nearly every write of the kv engine is: the staged data, and how far they go. Returns the number of the write. */
  writeApplied(regionId: RegionId, state: RaftApplyState, sync: Sync): number {
    const ops = pushed(this.#staged, this.#setApplyState(regionId, state));
    this.#staged = NONE;
    return this.#sink.write('kv', sync, ops);
  }

  /** Returns the number of the write. */
  writeKv(write: KvWrite, sync: boolean): number {
    const ops = this.#staged.slice();
    this.#staged = NONE;
    if (write.applyState !== undefined)
      ops.push(this.#setApplyState(write.applyState[0], write.applyState[1]));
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
    if (value === null) {
      this.#meta.delete(name);
      return { type: 'delete', store: 'meta', key: name };
    }
    this.#meta.set(name, value as Plain);
    return putOp('meta', name, value);
  }

  /** Returns the number of the write. Readable at once, durable later. */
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

  /** In memory alone: a snapshot takes the place of the log. What the disk will hold follows with the next write. */
  replaceLog(regionId: RegionId, entries: readonly Entry[], state: RaftLocalState): void {
    const rows = this.#rows(regionId);
    rows.raft_log = [...entries];
    rows.raft_state = state;
  }

  /** Drops the entries below `index` from the disk. The kv engine has to hold already that they are not needed. */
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

  /** Everything as a disk would hold it: the constructor takes it back. */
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
      ...Object.fromEntries(CFS.map((cf) => [`cf_${cf}`, this.#kv.entries(cf)])),
    };
  }
}

/** Changes the log in memory, and adds to `before` what the disk has to do. */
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

/** Writes a Region's record, or (null) takes it away. */
const rowOp = (store: DiskStore, key: RegionId, row: object | null): DiskOp =>
  row === null ? { type: 'delete', store, key } : putOp(store, key, row);

const cutOp = (regionId: RegionId, from: number, to: number): DiskOp => ({
  type: 'delete-range',
  store: 'raft_log',
  from: [regionId, from],
  to: [regionId, to],
});
