// The state machine: committed entries, in order, become data. All entries of a round and the apply state go to the kv
// engine in one write without a sync: after a power loss the entries are applied again from the log, and the apply
// state says from where. (TiKV: raftstore/src/store/fsm/apply.rs)

import { AssertionFailed, must } from '../../base/assert.ts';
import { hashOfHead, hashPlain, type Hash } from '../../base/hash.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { remembering } from '../../base/remember.ts';
import { CFS, type Cf, type KvOp, type KvSnapshot, type WriteBatch } from '../kv/engine.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { entryDigest, type Entry } from '../raft/entry.ts';
import { decide, wasOverruled } from '../rules/decide.ts';
import type { AdminCommand, PeerChange } from './admin-command.ts';
import { confVerCurrent } from './admin-rules.ts';
import { admitsKey } from './admission.ts';
import { applyMerge, type MergeExec } from './apply-merge.ts';
import { INITIAL_APPLY_STATE, UNINITIALIZED_APPLY_STATE } from './bootstrap.ts';
import { isCanceled } from './canceled-removal.ts';
import { regionAfter } from './change-peer.ts';
import { commandOf } from './command.ts';
import { hashOfReplica, type Computed, type HashCommand } from './consistency.ts';
import type { Engines, RaftApplyState } from './engines.ts';
import type { DescribedEntry, RaftstoreEvent } from './event.ts';
import { isMergeCommand, type CommitMerge, type MergeCommand } from './merge.ts';
import type { RegionError } from './message.ts';
import { highestEpoch, peerOn, sameEpoch, type Region, type RegionEpoch } from './region.ts';
import { epochCurrent } from './rules.ts';
import { regionsAfterSplit } from './split.ts';

/** What a Region's data weigh, and a fingerprint that depends on nothing but the data. */
export interface DataStats {
  keys: number;
  /** Keys as a split counts them: versions, and raw keys. */
  versions: number;
  bytes: number;
  /** 32 bits: the sum of the fingerprints of all pairs. */
  digest: number;
}

/** Is notified of entries that do more than raw commands. (TiKV: raftstore/src/coprocessor) */
export interface ApplyObserver {
  /** At a leader: answers the lock check of a follower's read. Only the layer above knows what the bytes mean. */
  readonly checkLocks?: (regionId: RegionId, check: Bytes) => Bytes;
  /** The entry as the journal shows it. */
  readonly describe: (entry: Entry) => DescribedEntry;
  /** The batch has taken effect on this replica. */
  onApplied(regionId: RegionId, ops: WriteBatch): void;
}

/** What became of an entry. */
export interface ApplyResult {
  /** Null: it took effect. */
  readonly error: RegionError | null;
  /** What it did to the Region itself. */
  readonly exec?: Exec;
}

export type Exec =
  | MergeExec
  | { readonly type: 'log-compacted'; readonly index: number; readonly write: number }
  | {
      readonly type: 'peers-changed';
      readonly changes: readonly PeerChange[];
      /** It takes effect when this write of the kv engine is durable. */
      readonly write: number;
    }
  | {
      readonly type: 'region-split';
      /** All parts in the order of their keys, the one that keeps the id among them. */
      readonly regions: readonly Region[];
      /** New Regions that this store has had already, or has another peer of: they are not made here. */
      readonly skipped: readonly RegionId[];
      readonly write: number;
    };

/** Execs that count once they are on the disk; what follows them waits. */
export type SlowExec = Exclude<Exec, { type: 'log-compacted' }>;

export const isSlow = (exec: Exec | undefined): exec is SlowExec =>
  exec !== undefined && exec.type !== 'log-compacted';

const RAW_PREFIX = 'r';

/** TiKV counts records of the write family; raw keys count here too, or a Region of raw data would split by size alone. */
export const countsAsKey = (cf: Cf, key: Bytes): boolean =>
  cf === 'write' || (cf === 'default' && key.startsWith(RAW_PREFIX));

const DONE: ApplyResult = { error: null };

/** Counts a Region's data again. */
export function measure(kv: KvSnapshot, region: Region): DataStats {
  const stats = { keys: 0, versions: 0, bytes: 0, digest: 0 };
  for (const cf of CFS)
    for (const [key, value] of kv.range(cf, region.startKey, region.endKey || null))
      count(stats, { cf, key }, undefined, value);
  return stats;
}

/** The old and the new value of a key, on every replica, share the beginning of their fingerprint. */
const HEADS = CFS.map((cf) => remembering((key) => hashOfHead(3, [cf, key])));

function fingerprint({ a, b }: Readonly<Hash>, value: Bytes | undefined): number {
  if (value === undefined) return 0;
  const hash = { a, b };
  hashPlain(hash, value);
  return hash.a ^ hash.b;
}

/** A key's value changes. Undefined: it has none. */
function count(
  stats: DataStats,
  { cf, key }: { cf: Cf; key: Bytes },
  old?: Bytes,
  value?: Bytes,
): void {
  const head = HEADS[CFS.indexOf(cf)]!(key);
  const more = Number(value !== undefined) - Number(old !== undefined);
  stats.keys += more;
  if (more !== 0 && countsAsKey(cf, key)) stats.versions += more;
  stats.bytes += more * key.length + (value?.length ?? 0) - (old?.length ?? 0);
  stats.digest = (stats.digest + fingerprint(head, value) - fingerprint(head, old)) >>> 0;
}

export class Applier {
  readonly #sink: Sink<never, RaftstoreEvent>;
  readonly #engines: Engines;
  readonly #regionId: RegionId;
  readonly #storeId: StoreId;
  readonly #stats: DataStats;
  readonly #observer: ApplyObserver;
  readonly #broken: { readonly rules: readonly string[] };
  readonly #peerWithoutData: (regionId: RegionId) => PeerId | null;
  readonly #merges: { isReady(command: CommitMerge): boolean };
  /** The hash of the last ComputeHash, which only memory holds. */
  computed: Computed | null = null;
  /** Within `apply`: how far it has come. */
  #state: RaftApplyState = UNINITIALIZED_APPLY_STATE;

  constructor(options: {
    readonly sink: Sink<never, RaftstoreEvent>;
    readonly engines: Engines;
    readonly regionId: RegionId;
    readonly storeId: StoreId;
    readonly observer: ApplyObserver;
    readonly broken: { readonly rules: readonly string[] };
    /** The peer of a Region that a message has made on this store and that knows nothing yet; null: there is none. */
    readonly peerWithoutData: (regionId: RegionId) => PeerId | null;
    readonly merges: { isReady(command: CommitMerge): boolean };
  }) {
    const { engines, regionId } = options;
    this.#merges = options.merges;
    this.#sink = options.sink;
    this.#engines = engines;
    this.#regionId = regionId;
    this.#storeId = options.storeId;
    this.#observer = options.observer;
    this.#broken = options.broken;
    this.#peerWithoutData = options.peerWithoutData;
    this.#stats = { keys: 0, versions: 0, bytes: 0, digest: 0 };
    this.measure();
  }

  /** Counts again: at the start, and when a snapshot has replaced the data. */
  measure(): void {
    const kept = this.#engines.regionState(this.#regionId);
    Object.assign(this.#stats, { keys: 0, versions: 0, bytes: 0, digest: 0 });
    if (kept !== null && kept.state !== 'Tombstone')
      Object.assign(this.#stats, measure(this.#engines.kv, kept.region));
  }

  get stats(): Readonly<DataStats> {
    return this.#stats;
  }

  /** Applies a round of committed entries; one result for each. What follows a change of the Region is left out:
   * that has to be on the disk first. So is a CommitMerge whose source is not ready, and all after it.
   * `persisted`: how far the log is durable, which a restart may rely on. */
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

  #waitsForSource(entry: Entry): boolean {
    if (entry.data === '') return false;
    const { epoch, admin } = commandOf(entry);
    if (admin?.type !== 'commit-merge') return false;
    const isCurrent = sameEpoch(epoch, this.#engines.region(this.#regionId).epoch);
    return isCurrent && !this.#merges.isReady(admin);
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
    this.#sink.emit(result.error === null ? applied : { refused: true, ...applied });
    return result;
  }

  #execute(entry: Entry): ApplyResult {
    const { epoch, ops, admin } = commandOf(entry);
    return admin === undefined ? this.#executeWrite(epoch, ops) : this.#executeAdmin(epoch, admin);
  }

  /**
   * Applies a batch of writes, either completely or not at all. The epoch is checked again here, because an earlier entry
   * may have split or merged the Region since the batch was proposed.
   */
  #executeWrite({ version }: RegionEpoch, ops: WriteBatch): ApplyResult {
    const region = this.#engines.region(this.#regionId);
    const currentVersion = region.epoch.version;
    const verdict = decide(epochCurrent, { version, currentVersion }, this.#broken.rules);
    if (!verdict.holds) return { error: { type: 'EpochNotMatch', currentRegions: [region] } };
    // Switching the epoch rule off also skips the range check, which would otherwise hide the damage.
    const key = wasOverruled(verdict) ? null : firstKeyOutside(region, ops);
    if (key !== null) return { error: { type: 'KeyNotInRegion', key, region } };
    for (let i = 0; i < ops.length; i++) this.#change(ops[i]!);
    this.#observer.onApplied(this.#regionId, ops);
    return DONE;
  }

  #executeAdmin(epoch: RegionEpoch, admin: AdminCommand): ApplyResult {
    if (admin.type === 'compact-log') return this.#compact(admin.compactIndex, admin.compactTerm);
    if (admin.type === 'compute-hash' || admin.type === 'verify-hash') return this.#hash(admin);
    if (admin.type === 'batch-split') return this.#split(epoch, admin);
    return isMergeCommand(admin) ? this.#merge(epoch, admin) : this.#changePeers(epoch, admin);
  }

  /** A replica that has restarted since ComputeHash has nothing to compare. */
  #hash(command: HashCommand): ApplyResult {
    const region = this.#engines.region(this.#regionId);
    if (command.type === 'compute-hash') {
      const hash = hashOfReplica(region, measure(this.#engines.kv, region).digest);
      this.computed = { index: this.#state.appliedIndex, hash, isNew: true };
    } else if (this.computed?.index === command.index) {
      const { index, hash } = this.computed;
      const leaderHash = command.hash;
      this.#sink.emit({
        type: 'raftstore/hash-verified',
        region: region.id,
        index,
        hash,
        leaderHash,
      });
    }
    return DONE;
  }

  /** What the log still has from before is passed over. (apply.rs exec_compact_log) */
  #compact(index: number, term: number): ApplyResult {
    const firstIndex = this.#state.truncatedState.index + 1;
    if (index < firstIndex || index >= this.#state.appliedIndex) return DONE;
    // CommitMerge may have to carry these entries.
    if (this.#engines.regionState(this.#regionId)?.state === 'Merging') return DONE;
    this.#state = { ...this.#state, truncatedState: { index, term } };
    const region = this.#regionId;
    this.#sink.emit({
      type: 'raftstore/log-compacted',
      region,
      index,
      term,
      firstIndex: index + 1,
    });
    return { error: null, exec: { type: 'log-compacted', index, write: 0 } };
  }

  /** The Region's description and the matching apply state go to disk in one synced write. */
  #changePeers(
    epoch: RegionEpoch,
    { changes, floor }: Extract<AdminCommand, { type: 'change-peer' }>,
  ): ApplyResult {
    const regionId = this.#regionId;
    const region = this.#engines.region(regionId);
    const facts = { confVer: epoch.confVer, currentConfVer: region.epoch.confVer };
    const counts =
      decide(confVerCurrent, facts, this.#broken.rules).holds &&
      !isCanceled(this.#engines.log(regionId), this.#state.appliedIndex);
    const changed = counts ? regionAfter(region, changes) : '';
    if (typeof changed === 'string')
      return { error: { type: 'EpochNotMatch', currentRegions: [region] } };
    const next =
      floor === undefined ? changed : { ...changed, epoch: highestEpoch(changed.epoch, floor) };
    // A peer that applies its own removal is gone from then on, whatever a power loss leaves undone.
    const state = peerOn(next, this.#storeId) === undefined ? 'Tombstone' : 'Normal';
    const write = this.#engines.writeKv(
      {
        regionState: [regionId, { state, region: next }],
        applyState: [regionId, this.#state],
      },
      true,
    );
    return { error: null, exec: { type: 'peers-changed', changes, write } };
  }

  /** All parts in one write, synced: none of them is anywhere without the others. No data move. (apply.rs exec_batch_split) */
  #split(
    epoch: RegionEpoch,
    { requests, rightDerive }: Extract<AdminCommand, { type: 'batch-split' }>,
  ): ApplyResult {
    const regionId = this.#regionId;
    const region = this.#engines.region(regionId);
    const regions = sameEpoch(epoch, region.epoch)
      ? regionsAfterSplit(region, requests, rightDerive)
      : '';
    if (typeof regions === 'string')
      return { error: { type: 'EpochNotMatch', currentRegions: [region] } };
    const skipped = regions.filter((each) => this.#hasOther(each)).map(({ id }) => id);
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
    if (exec === null)
      return { error: { type: 'EpochNotMatch', currentRegions: [engines.region(regionId)] } };
    if (exec.type === 'region-merged') this.measure();
    return { error: null, exec };
  }

  /** Whether the Region was here before, or another of its peers is being created. */
  #hasOther({ id, peers }: Region): boolean {
    if (id === this.#regionId) return false;
    if (this.#engines.regionState(id) !== null) return true;
    const waiting = this.#peerWithoutData(id);
    return waiting !== null && waiting !== peers.find((p) => p.storeId === this.#storeId)?.id;
  }

  #change(op: KvOp): void {
    if (op.type === 'delete-range') {
      const { cf, from, to } = op;
      for (const [key, old] of this.#engines.kv.range(cf, from, to))
        count(this.#stats, { cf, key }, old);
      return this.#engines.stage(op);
    }
    const old = this.#engines.kv.get(op.cf, op.key);
    count(this.#stats, op, old, op.type === 'put' ? op.value : undefined);
    this.#engines.stage(op);
  }
}

function firstKeyOutside(region: Region, ops: WriteBatch): Bytes | null {
  for (const op of ops) {
    const key = op.type === 'delete-range' ? op.from : op.key;
    if (!admitsKey(region, key) || (op.type === 'delete-range' && endsBeyond(op, region)))
      return key;
  }
  return null;
}

const endsBeyond = ({ to }: { readonly to: Bytes | null }, { endKey }: Region): boolean =>
  endKey !== '' && (to === null || to > endKey);

/** The part of a split that has this id. */
export const partOf = (regions: readonly Region[], id: RegionId): Region =>
  must(
    regions.find((region) => region.id === id),
    `Region ${id} among the parts of a split`,
  );
