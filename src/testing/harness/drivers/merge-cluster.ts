// The shared setup of the merge tests: two Regions on the same stores, with all judges (invariant checkers) running.

import { must } from '../../../base/assert.ts';
import { InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import { bytesOn } from '../../../tikv/disk.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type { AdminRequest } from '../../../tikv/raftstore/admin-command.ts';
import { regionStatesOn } from '../../../tikv/raftstore/engines.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { decodeRawKey } from '../../../tikv/raftstore/raw-codec.ts';
import { peerOn, type Region } from '../../../tikv/raftstore/region.ts';
import { ledCluster } from './led-cluster.ts';
import type { ClusterOptions, TestCluster } from './test-cluster.ts';

/** The Regions to merge. The source holds the keys below `m`, and the target holds the rest. */
export const SOURCE = 1001;
export const TARGET = 1;

export const splitAt = (key: string, space: 'raw' | 'txn' = 'raw'): AdminRequest => ({
  type: 'split',
  policy: 'usekey',
  keys: [boundOf(space, key)],
});

/** Whether this is a Raft message of the Region. */
export const isOf = (region: RegionId, message: NodeMessage): boolean =>
  message.type === 'raft' && message.regionId === region;

export class MergeCluster {
  /** The names of the invariants that were violated. */
  readonly violated: string[];
  /** The underlying cluster. */
  readonly w: TestCluster;

  private constructor(w: TestCluster, violated: string[]) {
    this.w = w;
    this.violated = violated;
  }

  /** Starts a cluster with two Regions, both led by S1, that hold the keys `a` and `z`. Log compaction is off by default. */
  static async start(
    options: ClusterOptions = {},
    space: 'raw' | 'txn' = 'raw',
  ): Promise<MergeCluster> {
    const monitor = new InvariantMonitor();
    const violated = [] as string[];
    const settings = { 'raftstore.raft-log-gc-tick-interval': 3_600_000, ...options.settings };
    const onRecords: ClusterOptions['onRecords'] = (records) =>
      void violated.push(...monitor.observe(records).map(({ name }) => name));
    const w = await ledCluster({ ...options, settings, onRecords }, ['a', 'z']);
    await w.admin('s1', splitAt('m', space));
    await w.run(700);
    return new MergeCluster(w, violated);
  }

  /** The Region's state on the store's disk. */
  state(store: NodeId, id: RegionId) {
    return regionStatesOn(this.w.disk(store)).find(({ region }) => region.id === id);
  }

  region(store: NodeId, id: RegionId): Region {
    return must(this.state(store, id), `Region ${id} on ${store}`).region;
  }

  keys(store: NodeId): string {
    return bytesOn(this.w.disk(store), 'cf_default')
      .flatMap(([key]) => decodeRawKey(key) ?? [])
      .join(' ');
  }

  /** Transfers the Region's leadership from S1 to store `to`. */
  async hand(region: RegionId, to: number): Promise<void> {
    await this.w.admin('s1', { type: 'transfer-leader', to }, region);
    await this.w.run(400);
  }

  /** Sends a merge order directly to the store, bypassing PD. Returns the reason if the store refuses it, or null. */
  async order(source = SOURCE, target = TARGET, store: NodeId = 's1'): Promise<string | null> {
    const region = this.region(store, source);
    const message = {
      type: 'pd-order',
      regionId: source,
      regionEpoch: region.epoch,
      targetPeer: must(peerOn(region, Number(store.slice(1))), 'the leader'),
      order: { type: 'Merge', target: this.region('s1', target) },
    } as const;
    await this.w.inject(store, { type: 'message', now: this.w.now, from: 'pd1', message });
    return must(this.w.eventsOf(store, 'raftstore/order-received').at(-1), 'an answer').refused;
  }

  /** Waits until these stores have persisted the source's tombstone. */
  async merged(stores: readonly NodeId[] = ['s1', 's2', 's3'], source = SOURCE): Promise<void> {
    const isGone = (store: NodeId) => this.state(store, source)?.state === 'Tombstone';
    for (let waited = 0; waited < 30_000 && !stores.every(isGone); waited += 100)
      await this.w.run(100);
    must(stores.every(isGone) || null, `the end of Region ${source} on ${stores.join(', ')}`);
    await this.w.run(100);
  }

  /**
   * Stalls the merge after PrepareMerge. S3, which leads the target, never receives that entry, so nobody proposes
   * CommitMerge.
   */
  async freeze(): Promise<void> {
    await this.hand(TARGET, 3);
    this.w.lose = (_from, to, message) => to === 's3' && isOf(SOURCE, message);
    await this.order();
    await this.w.run(300);
  }

  isolate(store: NodeId): void {
    this.w.lose = (from, to) => from === store || to === store;
  }

  heal(): void {
    this.w.lose = () => false;
  }
}
