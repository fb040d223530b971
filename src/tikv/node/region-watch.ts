// Counts the reads and writes of the Regions that a store leads, for PD. They are counted as they enter the node, so no
// inner layer needs to know. (TiKV: components/raftstore/src/store/peer.rs PeerStat; worker/pd.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { DiskOp } from '../disk.ts';
import type { RegionId } from '../ids.ts';
import type { StepOutput } from '../outbox.ts';
import type { PeerFsm } from '../raftstore/peer.ts';
import { regionHolds } from '../raftstore/region.ts';
import type { Store } from '../raftstore/store.ts';
import type { Message } from './message.ts';

export interface Counted {
  writtenBytes: number;
  writtenKeys: number;
  readBytes: number;
  readKeys: number;
}

const nothing = (): Counted => ({ writtenBytes: 0, writtenKeys: 0, readBytes: 0, readKeys: 0 });

/** A Region that this store leads. */
interface Watched {
  readonly term: number;
  readonly counted: Counted;
}

export type SavedWatch = ReturnType<RegionWatch['save']>;

export class RegionWatch {
  readonly #watched: Map<RegionId, Watched>;

  constructor(saved: SavedWatch = []) {
    this.#watched = new Map(
      saved.map(([id, { term, counted }]) => [id, { term, counted: { ...counted } }]),
    );
  }

  /** The Region's leader is here, or is no more. */
  follow(regionId: RegionId, peer: PeerFsm | undefined): void {
    if (peer?.isLeader !== true) {
      this.#watched.delete(regionId);
      return;
    }
    if (this.#watched.get(regionId)?.term === peer.term) return;
    this.#watched.set(regionId, { term: peer.term, counted: nothing() });
  }

  /** What the node hands out in this step: applied writes on their way to the kv engine, and answers to reads. */
  onOutput(
    { writes, messages }: Pick<StepOutput<Message, never>, 'writes' | 'messages'>,
    store: Store,
  ): void {
    if (this.#watched.size === 0) return;
    for (let i = 0; i < messages.length; i++) {
      const { message } = messages[i]!;
      if (message.type !== 'raft') this.#countAnswer(message);
    }
    for (let i = 0; i < writes.length; i++)
      if (writes[i]!.queue === 'kv') this.#countWrites(writes[i]!.ops, store);
  }

  #countWrites(ops: readonly DiskOp[], store: Store): void {
    const data = ops.filter(isData);
    const near = data.length > 1 ? this.#regionsNear(data, store) : null;
    for (const op of data) this.#countWrite(op, near ?? this.#watched.keys(), store);
  }

  /** The Regions between a write's lowest and highest key, so that each key need not be tried against all of them. */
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

  #countAnswer(message: Message): void {
    if (message.type !== 'kv-response' && message.type !== 'txn-response') return;
    const counted = this.#watched.get(message.regionId)?.counted;
    if (counted === undefined || !message.result.ok) return;
    const { response } = message.result;
    const add = (key: Bytes, value: Bytes | null): void => {
      if (value === null) return;
      counted.readKeys += 1;
      counted.readBytes += key.length + value.length;
    };
    if (response.type === 'raw-get' || response.type === 'get') add('', response.value);
    else if (response.type === 'raw-scan' || response.type === 'raw-batch-get')
      for (const [key, value] of response.pairs) add(key, value);
    else if (response.type === 'scan') for (const { key, value } of response.pairs) add(key, value);
    else if (response.type === 'raw-checksum') {
      counted.readKeys += response.totalKvs;
      counted.readBytes += response.totalBytes;
    }
  }

  /** What has been counted since this was asked last. */
  take(regionId: RegionId): Counted {
    const watched = this.#watched.get(regionId);
    if (watched === undefined) return nothing();
    const taken = { ...watched.counted };
    Object.assign(watched.counted, nothing());
    return taken;
  }

  save() {
    return [...this.#watched].map(
      ([id, { term, counted }]) => [id, { term, counted: { ...counted } }] as const,
    );
  }
}

type DataOp = Exclude<DiskOp, { type: 'delete-range' }> & { readonly key: string };

const isData = (op: DiskOp): op is DataOp =>
  op.type !== 'delete-range' && typeof op.key === 'string' && op.store !== 'meta';
