// A destroyed peer leaves a tombstone, so that a late message cannot recreate it. The tombstone is synced to the kv
// engine before the peer's Raft log is deleted. If the power fails in between, the store finishes the cleanup when it
// restarts. (TiKV: peer.rs destroy, peer_storage.rs clear_meta)

import type { RegionId } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import { unknownRegion } from './bootstrap.ts';
import type { Engines } from './engines.ts';
import { tombstoneKeepsId } from './lifecycle-rules.ts';
import type { Peer, Region } from './region.ts';
import { stageClear } from './stale-data.ts';

export type SavedTombstones = readonly (readonly [RegionId, number])[];

export class Tombstones {
  readonly #engines: Engines;
  /** Maps each Region whose tombstone is not durable yet to the disk write that contains it. */
  readonly #clearing: Map<RegionId, number>;

  constructor(engines: Engines, saved?: SavedTombstones) {
    this.#engines = engines;
    this.#clearing = new Map(saved);
  }

  /** Returns whether this Region's tombstone is still being written. */
  isUnderWay(regionId: RegionId): boolean {
    return this.#clearing.size > 0 && this.#clearing.has(regionId);
  }

  /** Writes a tombstone for the peer and deletes its data. */
  add(regionId: RegionId, me: Peer, broken: readonly string[]): void {
    const stored = this.#engines.regionState(regionId);
    const region = stored?.region ?? unknownRegion(regionId);
    const initialized = this.#engines.applyState(regionId) !== null;
    if (!holds(tombstoneKeepsId, { initialized }, broken))
      return this.#write(initialized ? region : unknownRegion(regionId), initialized);
    const others = region.peers.filter(({ storeId }) => storeId !== me.storeId);
    this.#write({ ...region, peers: [...others, me] }, initialized);
  }

  #write(region: Region, withData: boolean): void {
    const { id } = region;
    const { mergedInto } = this.#engines.regionState(id) ?? {};
    if (withData) stageClear(this.#engines, region);
    const write = this.#engines.writeKv(
      {
        regionState: [id, { state: 'Tombstone', region, ...(mergedInto && { mergedInto }) }],
        applyState: [id, null],
        snapRaftState: [id, null],
      },
      true,
    );
    this.#clearing.set(id, write);
  }

  /** Finishes the cleanup for a tombstone that was found at startup, in case a power loss interrupted it. */
  finish(regionId: RegionId): void {
    const { region } = this.#engines.regionState(regionId) ?? {};
    if (region !== undefined && this.#engines.applyState(regionId) !== null)
      this.#write(region, true);
    else this.#clearRaftState(regionId);
  }

  /** Deletes the Raft logs of the peers whose tombstones became durable with this write. */
  persisted(write: number): void {
    for (const [regionId, tombstone] of this.#clearing) {
      if (tombstone > write) continue;
      this.#clearing.delete(regionId);
      this.#clearRaftState(regionId);
    }
  }

  /**
   * Deletes a destroyed peer's log and Raft state. A state without entries is kept, because it may hold the vote of a
   * newer, uninitialized peer.
   */
  #clearRaftState(regionId: RegionId): void {
    const stored = this.#engines.raftState(regionId);
    if (stored?.lastIndex === 0) return;
    if (stored === null && this.#engines.log(regionId).length === 0) return;
    this.#engines.writeRaft({ regionId, entries: [], state: null, clear: true }, true);
  }

  save(): SavedTombstones {
    return [...this.#clearing];
  }
}
