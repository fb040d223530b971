// Collects statistics for PD: a store's reads, and the writes to the Regions that it leads. They are counted as they
// enter and leave the node, so no inner layer needs to know. (TiKV: components/raftstore/src/store/peer.rs PeerStat;
// worker/pd.rs)

import type { StoreCall } from '../cpu/processor.ts';
import type { DiskOp } from '../disk.ts';
import type { NodeId, RegionId } from '../ids.ts';
import type { StepOutput } from '../outbox.ts';
import type { PeerStat } from '../pd/message.ts';
import type { PeerFsm } from '../raftstore/peer.ts';
import { regionHolds } from '../raftstore/region.ts';
import { countEveryRead, reportReplicaReads } from '../raftstore/rules.ts';
import type { Store } from '../raftstore/store.ts';
import { isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import type { NodeMessage } from './message.ts';
import { countRead, keysNamedBy, pairsIn, type ReadCount } from './read-counts.ts';

export interface Counted {
  writtenBytes: number;
  writtenKeys: number;
  readBytes: number;
  readKeys: number;
  readQueries?: number;
}

const zeroCounts = (): Counted => ({ writtenBytes: 0, writtenKeys: 0, readBytes: 0, readKeys: 0 });

/** A Region that this store leads. */
interface Watched {
  readonly term: number;
  readonly counted: Counted;
}

/** A read in progress. It is remembered because its response shows neither the requested keys nor how it was served. */
interface OpenRead {
  readonly named: ReadCount;
  readonly isReplicaRead: boolean;
  /** How many copies of the request are pending. The network can duplicate a request, and the store answers each copy. */
  readonly copies: number;
}

export interface SavedWatch {
  readonly watched: readonly (readonly [RegionId, Watched])[];
  readonly open: readonly (readonly [string, OpenRead])[];
  readonly peerStats: readonly PeerStat[];
}

export class RegionWatch {
  readonly #broken: { readonly rules: Broken };
  readonly #watched: Map<RegionId, Watched>;
  /** The reads in progress. The map stays small, because the store answers every request and limits how many it accepts. */
  readonly #openReads: Map<string, OpenRead>;
  readonly #peerStats: Map<RegionId, PeerStat>;

  constructor(broken: { readonly rules: Broken }, saved?: SavedWatch) {
    this.#broken = broken;
    this.#watched = new Map(
      saved?.watched.map(([id, { term, counted }]) => [id, { term, counted: { ...counted } }]),
    );
    this.#openReads = new Map(saved?.open);
    this.#peerStats = new Map(saved?.peerStats.map((stat) => [stat.regionId, stat]));
  }

  /** Notes a request that the store is about to serve. */
  onRequest(client: NodeId, { id, context, request }: StoreCall): void {
    const named = keysNamedBy(request);
    if (named === null) return;
    const isReplicaRead = context.read === 'replica' || context.read === 'stale';
    const call = `${client}/${id}`;
    const copies = (this.#openReads.get(call)?.copies ?? 0) + 1;
    this.#openReads.set(call, { named, isReplicaRead, copies });
  }

  /** Starts or stops counting for a Region, depending on whether this store leads it. */
  follow(regionId: RegionId, peer: PeerFsm | undefined): void {
    if (peer?.isLeader !== true) {
      this.#watched.delete(regionId);
      return;
    }
    if (this.#watched.get(regionId)?.term === peer.term) return;
    this.#watched.set(regionId, { term: peer.term, counted: zeroCounts() });
  }

  /** Counts the step's output: applied writes on their way to the kv engine, and responses to reads. */
  onOutput(
    { writes, messages }: Pick<StepOutput<NodeMessage, never>, 'writes' | 'messages'>,
    store: Store,
  ): void {
    if (this.#watched.size === 0 && this.#openReads.size === 0) return;
    for (let i = 0; i < messages.length; i++) {
      const { to, message } = messages[i]!;
      if (message.type !== 'raft') this.#countAnswer(to, message);
    }
    if (this.#watched.size === 0) return;
    for (let i = 0; i < writes.length; i++)
      if (writes[i]!.queue === 'kv') this.#countWrites(writes[i]!.ops, store);
  }

  #countWrites(ops: readonly DiskOp[], store: Store): void {
    const data = ops.filter(isData);
    const near = data.length > 1 ? this.#regionsNear(data, store) : null;
    for (const op of data) this.#countWrite(op, near ?? this.#watched.keys(), store);
  }

  /** Finds the Regions between a write's lowest and highest key, to avoid testing every key against every Region. */
  #regionsNear(data: readonly DataOp[], store: Store): RegionId[] {
    const lowest = data.reduce((a, b) => (b.key < a.key ? b : a)).key;
    const highest = data.reduce((a, b) => (b.key > a.key ? b : a)).key;
    return [...this.#watched.keys()].filter((regionId) => {
      const region = store.peer(regionId)?.region;
      if (region === undefined || region.startKey > highest) return false;
      return region.endKey === '' || region.endKey > lowest;
    });
  }

  #countWrite(op: DataOp, regions: Iterable<RegionId>, store: Store): void {
    for (const regionId of regions) {
      const peer = store.peer(regionId);
      if (peer === undefined || !regionHolds(peer.region, op.key)) continue;
      const { counted } = this.#watched.get(regionId) as Watched;
      const value = op.type === 'put' && typeof op.value === 'string' ? op.value.length : 0;
      counted.writtenBytes += op.key.length + value;
      counted.writtenKeys += 1;
      return;
    }
  }

  #countAnswer(client: NodeId, message: NodeMessage): void {
    if (message.type !== 'kv-response' && message.type !== 'txn-response') return;
    if (this.#openReads.size === 0) return;
    const { id, regionId, result } = message;
    const call = `${client}/${id}`;
    const read = this.#openReads.get(call);
    if (read === undefined) return;
    if (read.copies === 1) this.#openReads.delete(call);
    else this.#openReads.set(call, { ...read, copies: read.copies - 1 });
    if (!result.ok) return;
    const { rules } = this.#broken;
    const countsAll = isOn(countEveryRead, rules);
    if (!countsAll && result.response.type === 'batch-get') return;
    const count = countsAll ? countRead(read.named, result.response) : pairsIn(result.response);
    if (read.isReplicaRead && isOn(reportReplicaReads, rules))
      return this.#countReplicaRead(regionId, count);
    const counted = this.#watched.get(regionId)?.counted;
    if (counted === undefined) return;
    counted.readKeys += count.keys;
    counted.readBytes += count.bytes;
    if (countsAll) counted.readQueries = (counted.readQueries ?? 0) + 1;
  }

  #countReplicaRead(regionId: RegionId, { keys, bytes }: ReadCount): void {
    const { readBytes = 0, readKeys = 0, readQueries = 0 } = this.#peerStats.get(regionId) ?? {};
    this.#peerStats.set(regionId, {
      regionId,
      readBytes: readBytes + bytes,
      readKeys: readKeys + keys,
      readQueries: readQueries + 1,
    });
  }

  /** Returns and resets the counts of follower reads and stale reads. */
  takePeerStats(): PeerStat[] {
    const stats = [...this.#peerStats.values()];
    this.#peerStats.clear();
    return stats;
  }

  /** Returns and resets a Region's counts. */
  take(regionId: RegionId): Counted {
    const watched = this.#watched.get(regionId);
    if (watched === undefined) return zeroCounts();
    this.#watched.set(regionId, { term: watched.term, counted: zeroCounts() });
    return watched.counted;
  }

  save(): SavedWatch {
    return {
      watched: [...this.#watched],
      open: [...this.#openReads],
      peerStats: [...this.#peerStats.values()],
    };
  }
}

type DataOp = Exclude<DiskOp, { type: 'delete-range' }> & { readonly key: string };

const isData = (op: DiskOp): op is DataOp =>
  op.type !== 'delete-range' && typeof op.key === 'string' && op.store !== 'meta';
