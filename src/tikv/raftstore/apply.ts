// The state machine, which applies committed entries to the data in log order. Each batch goes to the kv engine in one
// write, together with the applied index. That write needs no sync, because after a power loss the peer replays its log
// from the stored index. (TiKV: raftstore/src/store/fsm/apply.rs)

import { AssertionFailed, must } from '../../base/assert.ts';
import { hashOfHead, hashPlain, type Hash } from '../../base/hash.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { memoizeByText } from '../../base/memoize.ts';
import { CFS, type Cf, type KvOp, type KvSnapshot, type WriteBatch } from '../kv/engine.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { entryDigest, type Entry } from '../raft/entry.ts';
import { decide, holds, wasOverruled } from '../rules/decide.ts';
import type { AdminCommand, PeerChange } from './admin-command.ts';
import { confVerCurrent } from './admin-rules.ts';
import { applyMerge, type MergeExec } from './apply-merge.ts';
import { INITIAL_APPLY_STATE, UNINITIALIZED_APPLY_STATE } from './bootstrap.ts';
import { isCanceled } from './canceled-removal.ts';
import { regionAfter } from './change-peer.ts';
import { commandOf } from './command.ts';
import { hashOfReplica, type Computed, type HashCommand } from './consistency.ts';
import type { Engines, RaftApplyState } from './engines.ts';
import type { DescribedEntry, RaftstoreEvent } from './event.ts';
import { firstKeyOutside } from './key-check.ts';
import { isMergeCommand, type CommitMerge, type MergeCommand } from './merge.ts';
import type { RegionError } from './message.ts';
import { highestEpoch, peerOn, sameEpoch, type Region, type RegionEpoch } from './region.ts';
import { epochCurrent } from './rules.ts';
import { regionsAfterSplit } from './split.ts';

/** The size of a Region's data, and a fingerprint for comparing it between replicas. */
export interface DataStats {
  keys: number;
  /** The number of MVCC versions and raw keys. The split check compares this with its key limit. */
  versions: number;
  bytes: number;
  /** The sum of the fingerprints of all key-value pairs, truncated to 32 bits. */
  digest: number;
}

/**
 * The hooks through which the transaction layer interprets entries and learns that they were applied. (TiKV:
 * raftstore/src/coprocessor)
 */
export interface ApplyObserver {
  /**
   * Checks whether one of the leader's in-memory locks blocks a follower's read. The request and the result are opaque
   * bytes that only the transaction layer decodes.
   */
  readonly checkLocks?: (regionId: RegionId, check: Bytes) => Bytes;
  /** Describes the entry for the journal. */
  readonly describe: (entry: Entry) => DescribedEntry;
  /** Called after a batch of writes has been applied on this replica. */
  onApplied(regionId: RegionId, ops: WriteBatch): void;
}

/** The outcome of applying one entry. */
export interface ApplyResult {
  /** The reason why the entry was rejected, or null if it took effect. */
  readonly error: RegionError | null;
  /** The change that an admin command made to the Region or its log. */
  readonly exec?: Exec;
}

export type Exec =
  | MergeExec
  | { readonly type: 'log-compacted'; readonly index: number; readonly write: number }
  | {
      readonly type: 'peers-changed';
      readonly changes: readonly PeerChange[];
      /** The change takes effect when this write to the kv engine is durable. */
      readonly write: number;
    }
  | {
      readonly type: 'region-split';
      /** The resulting Regions in key order, including the one that keeps the original id. */
      readonly regions: readonly Region[];
      /** The new Regions for which the split creates no peer on this store, because the store has or once had a peer for them. */
      readonly skipped: readonly RegionId[];
      readonly write: number;
    };

/** A change that takes effect only once it is durable. Later entries must wait for it. */
export type SlowExec = Exclude<Exec, { type: 'log-compacted' }>;

export const isSlow = (exec: Exec | undefined): exec is SlowExec =>
  exec !== undefined && exec.type !== 'log-compacted';

const RAW_PREFIX = 'r';

/**
 * TiKV counts only the records in the `write` column family. Loom also counts raw keys, so that the key limit can split
 * a Region of raw data.
 */
export const countsAsKey = (cf: Cf, key: Bytes): boolean =>
  cf === 'write' || (cf === 'default' && key.startsWith(RAW_PREFIX));

const DONE: ApplyResult = { error: null };

const epochNotMatch = (region: Region): ApplyResult => ({
  error: { type: 'EpochNotMatch', currentRegions: [region] },
});

/** Computes a Region's statistics by scanning all of its data. */
export function measure(kv: KvSnapshot, region: Region): DataStats {
  const stats = { keys: 0, versions: 0, bytes: 0, digest: 0 };
  for (const cf of CFS)
    for (const [key, value] of kv.range(cf, region.startKey, region.endKey || null))
      updateStats(stats, { cf, key }, undefined, value);
  return stats;
}

/** Caches each key's hash. Every write needs it, because it is the starting point for the key-value pair's fingerprint. */
const KEY_HASHES = CFS.map((cf) => memoizeByText((key) => hashOfHead(3, [cf, key])));

function fingerprint({ a, b }: Readonly<Hash>, value: Bytes | undefined): number {
  if (value === undefined) return 0;
  const hash = { a, b };
  hashPlain(hash, value);
  return hash.a ^ hash.b;
}

/** Updates the statistics when a key changes from `old` to `value`. Undefined means that the key is absent. */
function updateStats(
  stats: DataStats,
  { cf, key }: { cf: Cf; key: Bytes },
  old?: Bytes,
  value?: Bytes,
): void {
  const keyHash = KEY_HASHES[CFS.indexOf(cf)]!(key);
  const addedKeys = Number(value !== undefined) - Number(old !== undefined);
  stats.keys += addedKeys;
  if (addedKeys !== 0 && countsAsKey(cf, key)) stats.versions += addedKeys;
  stats.bytes += addedKeys * key.length + (value?.length ?? 0) - (old?.length ?? 0);
  stats.digest = (stats.digest + fingerprint(keyHash, value) - fingerprint(keyHash, old)) >>> 0;
}

interface ApplierOptions {
  readonly sink: Sink<never, RaftstoreEvent>;
  readonly engines: Engines;
  readonly regionId: RegionId;
  readonly storeId: StoreId;
  readonly observer: ApplyObserver;
  readonly broken: { readonly rules: readonly string[] };
  /** Returns the id of this store's uninitialized peer for a Region, or null if there is none. */
  readonly peerWithoutData: (regionId: RegionId) => PeerId | null;
  readonly merges: { isReady(command: CommitMerge): boolean };
}

export class Applier {
  readonly #options: ApplierOptions;
  readonly #engines: Engines;
  readonly #regionId: RegionId;
  readonly #stats: DataStats = { keys: 0, versions: 0, bytes: 0, digest: 0 };
  /** The result of the last ComputeHash. It is kept only in memory. */
  computed: Computed | null = null;
  /** The apply state that `apply` advances entry by entry, and writes at the end of the batch. */
  #state: RaftApplyState = UNINITIALIZED_APPLY_STATE;

  constructor(options: ApplierOptions) {
    this.#options = options;
    this.#engines = options.engines;
    this.#regionId = options.regionId;
    this.measure();
  }

  /** Recomputes the statistics from scratch. This is needed at startup and after a snapshot, split or merge. */
  measure(): void {
    const stored = this.#engines.regionState(this.#regionId);
    Object.assign(this.#stats, { keys: 0, versions: 0, bytes: 0, digest: 0 });
    if (stored !== null && stored.state !== 'Tombstone')
      Object.assign(this.#stats, measure(this.#engines.kv, stored.region));
  }

  get stats(): Readonly<DataStats> {
    return this.#stats;
  }

  /**
   * Applies committed entries in order, and returns a result for each one that it applied. It can stop early in two
   * cases: after an entry that changes the Region, because that change must become durable first, and before a
   * CommitMerge whose source has not caught up. `persisted` is the last durable index of the log.
   */
  apply(entries: readonly Entry[], persisted: number): readonly ApplyResult[] {
    if (entries.length === 0) return NONE;
    this.#state = must(this.#engines.applyState(this.#regionId), 'the apply state of the Region');
    let results: readonly ApplyResult[] = NONE;
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i]!;
      const next = this.#state.appliedIndex + 1;
      if (entry.index !== next)
        throw new AssertionFailed(`entry ${entry.index} is committed where ${next} is due`);
      if (this.#waitsForSource(entry)) break;
      const { index, term } = entry;
      const commitIndex = Math.min(index, persisted);
      const { truncatedState } = this.#state;
      this.#state = { appliedIndex: index, commitIndex, commitTerm: term, truncatedState };
      const result = this.#applyEntry(entry);
      results = pushed(results, result);
      if (isSlow(result.exec)) break;
    }
    if (results.length === 0) return results;
    const isPlain = results.every((result) => result === DONE);
    const write = this.#engines.writeApplied(
      this.#regionId,
      this.#state,
      isPlain ? false : 'later',
    );
    if (isPlain) return results;
    return results.map((result) =>
      result.exec?.type === 'log-compacted'
        ? { ...result, exec: { ...result.exec, write } }
        : result,
    );
  }

  #applyEntry(entry: Entry): ApplyResult {
    const empty = entry.data === '' && entry.entryType === 'EntryNormal';
    const result = empty ? DONE : this.#execute(entry);
    const applied = {
      type: 'raftstore/applied',
      region: this.#regionId,
      index: entry.index,
      term: entry.term,
      digest: entryDigest(entry),
      state: this.#stats.digest,
    } as const;
    this.#options.sink.emit(result.error === null ? applied : { refused: true, ...applied });
    return result;
  }

  #execute(entry: Entry): ApplyResult {
    const { epoch, ops, admin } = commandOf(entry);
    return admin === undefined ? this.#executeWrite(epoch, ops) : this.#executeAdmin(epoch, admin);
  }

  /**
   * Applies a batch of writes, either completely or not at all. The epoch is checked again here, because an earlier
   * entry may have split or merged the Region since the batch was proposed.
   */
  #executeWrite({ version }: RegionEpoch, ops: WriteBatch): ApplyResult {
    const region = this.#engines.region(this.#regionId);
    const currentVersion = region.epoch.version;
    const verdict = decide(epochCurrent, { version, currentVersion }, this.#options.broken.rules);
    if (!verdict.holds) return epochNotMatch(region);
    // If the write got this far only because the epoch rule is switched off, skip the range check too. That check would
    // reject the write, and the user would never see what the rule prevents.
    const key = wasOverruled(verdict) ? null : firstKeyOutside(region, ops);
    if (key !== null) return { error: { type: 'KeyNotInRegion', key, region } };
    for (let i = 0; i < ops.length; i++) this.#stage(ops[i]!);
    this.#options.observer.onApplied(this.#regionId, ops);
    return DONE;
  }

  /** Applies one operation in memory. It reaches the disk with the rest of the batch. */
  #stage(op: KvOp): void {
    if (op.type === 'delete-range') {
      const { cf, from, to } = op;
      for (const [key, old] of this.#engines.kv.range(cf, from, to))
        updateStats(this.#stats, { cf, key }, old);
      return this.#engines.stage(op);
    }
    const old = this.#engines.kv.get(op.cf, op.key);
    updateStats(this.#stats, op, old, op.type === 'put' ? op.value : undefined);
    this.#engines.stage(op);
  }

  #executeAdmin(epoch: RegionEpoch, admin: AdminCommand): ApplyResult {
    if (admin.type === 'compact-log') return this.#compact(admin.compactIndex, admin.compactTerm);
    if (admin.type === 'compute-hash' || admin.type === 'verify-hash') return this.#hash(admin);
    if (admin.type === 'batch-split') return this.#split(epoch, admin);
    return isMergeCommand(admin) ? this.#merge(epoch, admin) : this.#changePeers(epoch, admin);
  }

  #waitsForSource(entry: Entry): boolean {
    if (entry.data === '') return false;
    const { epoch, admin } = commandOf(entry);
    if (admin?.type !== 'commit-merge') return false;
    const isCurrent = sameEpoch(epoch, this.#engines.region(this.#regionId).epoch);
    return isCurrent && !this.#options.merges.isReady(admin);
  }

  /** Runs a step of the consistency check. A replica that has restarted since ComputeHash has no hash to compare. */
  #hash(command: HashCommand): ApplyResult {
    const region = this.#engines.region(this.#regionId);
    if (command.type === 'compute-hash') {
      const hash = hashOfReplica(region, measure(this.#engines.kv, region).digest);
      this.computed = { index: this.#state.appliedIndex, hash, isNew: true };
    } else if (this.computed?.index === command.index) {
      const { index, hash } = this.computed;
      const leaderHash = command.hash;
      this.#options.sink.emit({
        type: 'raftstore/hash-verified',
        region: region.id,
        index,
        hash,
        leaderHash,
      });
    }
    return DONE;
  }

  /**
   * Marks the log as truncated up to `index`. The entries are deleted once this mark is durable. (TiKV: apply.rs
   * exec_compact_log)
   */
  #compact(index: number, term: number): ApplyResult {
    const firstIndex = this.#state.truncatedState.index + 1;
    if (index < firstIndex || index >= this.#state.appliedIndex) return DONE;
    // The source of a merge keeps its log, because CommitMerge may have to carry these entries.
    if (this.#engines.regionState(this.#regionId)?.state === 'Merging') return DONE;
    this.#state = { ...this.#state, truncatedState: { index, term } };
    const region = this.#regionId;
    this.#options.sink.emit({
      type: 'raftstore/log-compacted',
      region,
      index,
      term,
      firstIndex: index + 1,
    });
    return { error: null, exec: { type: 'log-compacted', index, write: 0 } };
  }

  /** Applies a membership change. The new members and the apply state go to disk in one synced write. */
  #changePeers(
    epoch: RegionEpoch,
    { changes, floor }: Extract<AdminCommand, { type: 'change-peer' }>,
  ): ApplyResult {
    const regionId = this.#regionId;
    const region = this.#engines.region(regionId);
    const facts = { confVer: epoch.confVer, currentConfVer: region.epoch.confVer };
    if (!holds(confVerCurrent, facts, this.#options.broken.rules)) return epochNotMatch(region);
    if (isCanceled(this.#engines.log(regionId), this.#state.appliedIndex))
      return epochNotMatch(region);
    const changed = regionAfter(region, changes);
    if (typeof changed === 'string') return epochNotMatch(region);
    const next =
      floor === undefined ? changed : { ...changed, epoch: highestEpoch(changed.epoch, floor) };
    // A peer that applies its own removal writes its tombstone right away, so that a power loss cannot bring it back.
    const state = peerOn(next, this.#options.storeId) === undefined ? 'Tombstone' : 'Normal';
    const write = this.#engines.writeKv(
      {
        regionState: [regionId, { state, region: next }],
        applyState: [regionId, this.#state],
      },
      true,
    );
    return { error: null, exec: { type: 'peers-changed', changes, write } };
  }

  /**
   * Applies a split, which changes only metadata and moves no data. All resulting Regions go to disk in one synced
   * write, so that a power loss cannot leave half a split. (TiKV: apply.rs exec_batch_split)
   */
  #split(
    epoch: RegionEpoch,
    { requests, rightDerive }: Extract<AdminCommand, { type: 'batch-split' }>,
  ): ApplyResult {
    const regionId = this.#regionId;
    const region = this.#engines.region(regionId);
    if (!sameEpoch(epoch, region.epoch)) return epochNotMatch(region);
    const regions = regionsAfterSplit(region, requests, rightDerive);
    if (typeof regions === 'string') return epochNotMatch(region);
    const skipped = regions.filter((each) => this.#isSkippedBySplit(each)).map(({ id }) => id);
    const write = this.#engines.writeKv(
      {
        regionState: [regionId, { state: 'Normal', region: partOf(regions, regionId) }],
        applyState: [regionId, this.#state],
        children: regions
          .filter(({ id }) => id !== regionId && !skipped.includes(id))
          .map((child) => ({ region: child, applyState: INITIAL_APPLY_STATE })),
      },
      true,
    );
    this.measure();
    return { error: null, exec: { type: 'region-split', regions, skipped, write } };
  }

  #merge(epoch: RegionEpoch, command: MergeCommand): ApplyResult {
    const engines = this.#engines;
    const regionId = this.#regionId;
    const exec = applyMerge({ engines, regionId, state: this.#state }, epoch, command);
    if (exec === null) return epochNotMatch(engines.region(regionId));
    if (exec.type === 'region-merged') this.measure();
    return { error: null, exec };
  }

  /**
   * Returns whether a split must skip this new Region, because the store already has a record of the Region or holds an
   * uninitialized peer for it with a different peer id.
   */
  #isSkippedBySplit({ id, peers }: Region): boolean {
    if (id === this.#regionId) return false;
    if (this.#engines.regionState(id) !== null) return true;
    const waiting = this.#options.peerWithoutData(id);
    return (
      waiting !== null && waiting !== peers.find((p) => p.storeId === this.#options.storeId)?.id
    );
  }
}

/** Finds the Region with this id among the results of a split. */
export const partOf = (regions: readonly Region[], id: RegionId): Region =>
  must(
    regions.find((region) => region.id === id),
    `Region ${id} among the parts of a split`,
  );
