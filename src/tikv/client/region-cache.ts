// A client's cache of Regions and their leaders. It is safe for an entry to be out of date, because stores check every
// request and their errors correct the cache. Unlike in client-go, entries never expire. (client-go:
// internal/locate/region_cache.go)

import type { Bytes } from '../../base/bytes.ts';
import { storeNode, type NodeId, type RegionId } from '../ids.ts';
import type { RegionAndLeader } from '../pd/message.ts';
import { regionsOverlap, type Peer } from '../raftstore/region.ts';
import { cacheCoversKey } from './rules.ts';

export class RegionCache {
  readonly #regions: Map<RegionId, RegionAndLeader>;

  constructor(regions: readonly RegionAndLeader[] = []) {
    this.#regions = new Map(regions.map((cached) => [cached.region.id, cached]));
  }

  /** Returns the cached Region that contains an encoded key, or null if the client has to ask PD. */
  locate(key: Bytes): RegionAndLeader | null {
    for (const cached of this.#regions.values()) {
      const { startKey, endKey } = cached.region;
      if (cacheCoversKey.holds({ key, startKey, endKey })) return cached;
    }
    return null;
  }

  /** Adds a Region and evicts those that overlap it. Returns false and changes nothing if any of them has a newer epoch. */
  insert(cached: RegionAndLeader): boolean {
    const { region } = cached;
    const overlapping = [...this.#regions.values()].filter((other) =>
      regionsOverlap(other.region, region),
    );
    const isNewer = ({ region: { id, epoch } }: RegionAndLeader) =>
      epoch.version > region.epoch.version ||
      (id === region.id && epoch.confVer > region.epoch.confVer);
    if (overlapping.some(isNewer)) return false;
    for (const other of overlapping) this.#regions.delete(other.region.id);
    this.#regions.set(region.id, cached);
    return true;
  }

  setLeader(regionId: RegionId, leader: Peer): RegionAndLeader | null {
    const cached = this.#regions.get(regionId);
    if (cached === undefined) return null;
    const next = { region: cached.region, leader };
    this.#regions.set(regionId, next);
    return next;
  }

  ledBy(store: NodeId): RegionId[] {
    return [...this.#regions.values()]
      .filter(({ leader }) => leader !== null && storeNode(leader.storeId) === store)
      .map(({ region }) => region.id);
  }

  /** Removes a Region, and returns whether it was cached. */
  remove(regionId: RegionId): boolean {
    return this.#regions.delete(regionId);
  }

  save(): RegionAndLeader[] {
    return [...this.#regions.values()];
  }
}
