// PD's Region map, with each Region's latest metadata, leader and load. Clients get their routes from this map, and the
// leaders' heartbeats keep it up to date. (PD: pkg/core/region.go, region_tree.go)

import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { SortedMap } from '../../base/sorted-map.ts';
import type { RegionId, StoreId } from '../ids.ts';
import {
  peerOn,
  regionHolds,
  regionsOverlap,
  type Peer,
  type Region,
} from '../raftstore/region.ts';
import { decide } from '../rules/decide.ts';
import type { Broken, Verdict } from '../rules/rule.ts';
import { newFlow, type Flow } from './flow.ts';
import type { FlowKind } from './hot-cache.ts';
import type { DownPeer } from './message.ts';
import { heartbeatFresh } from './rules.ts';

/** A Region's leader and state, from a heartbeat. */
export interface RegionBeat {
  readonly region: Region;
  /** The Region's leader, or null if PD has not learned of one since it started. */
  readonly leader: Peer | null;
  readonly term: number;
}

export interface KnownRegion extends RegionBeat {
  readonly pending: readonly Peer[];
  readonly down: readonly DownPeer[];
  readonly flow: Flow;
}

/** Returns whether the replica is lagging behind its leader or has stopped responding. */
export const isUnwell = ({ pending, down }: KnownRegion, { id }: Peer): boolean =>
  pending.some((peer) => peer.id === id) || down.some(({ peer }) => peer.id === id);

export type Learned =
  /** The heartbeat was dropped, because PD knows something newer. */
  | { readonly type: 'stale'; readonly verdict: Verdict }
  | { readonly type: 'same' }
  | { readonly type: 'new'; readonly save: boolean; readonly replaced: readonly RegionId[] };

export class RegionTree {
  readonly #regions: Map<RegionId, KnownRegion>;
  /** Maps each Region's start key to its id. */
  readonly #byKey: SortedMap<RegionId>;
  /**
   * The bytes per second written to and read from all Regions. Every heartbeat needs the average, so PD keeps running
   * totals.
   */
  readonly #totalRates = { write: 0, read: 0 };
  /** Caches the result of `all`. Any change to a Region resets it to null. */
  #sorted: readonly KnownRegion[] | null = null;

  constructor(regions: readonly KnownRegion[]) {
    this.#regions = new Map(regions.map((known) => [known.region.id, known]));
    for (const { flow } of regions) this.#updateTotals(flow, 1);
    this.#byKey = SortedMap.of(regions.map(({ region }) => [region.startKey, region.id] as const));
  }

  get size(): number {
    return this.#regions.size;
  }

  /** Records what a heartbeat reports, unless it is stale. The Region replaces any others that overlap it. */
  learn(beat: RegionBeat, broken: Broken = []): Learned {
    const { region, leader, term } = beat;
    const known = this.#regions.get(region.id);
    const others = this.#overlapping(region).filter((other) => other.region.id !== region.id);
    const verdict = checkHeartbeat(beat, known, others, broken);
    if (!verdict.holds) return { type: 'stale', verdict };
    const same =
      known !== undefined &&
      known.term === term &&
      equalPlain(known.leader, leader) &&
      equalPlain(known.region, region);
    if (same) return { type: 'same' };
    const replaced = others.map((other) => other.region.id);
    for (const other of others) this.#remove(other.region);
    if (known !== undefined) this.#remove(known.region);
    const { pending = [], down = [], flow = newFlow() } = known ?? {};
    this.#regions.set(region.id, { region, leader, term, pending, down, flow });
    this.#updateTotals(flow, 1);
    this.#byKey.set(region.startKey, region.id);
    const save = replaced.length > 0 || !equalPlain(known?.region, region);
    return { type: 'new', save, replaced };
  }

  /** Updates the totals and drops the cached order. It must be called whenever an entry is added or removed. */
  #updateTotals({ rates }: Flow, sign: 1 | -1): void {
    this.#sorted = null;
    this.#totalRates.write += sign * rates.writtenBytes;
    this.#totalRates.read += sign * rates.readBytes;
  }

  /** The total bytes per second written to and read from all Regions. */
  get totalBytes(): Readonly<Record<FlowKind, number>> {
    return this.#totalRates;
  }

  forget(regionId: RegionId): void {
    const known = this.#regions.get(regionId);
    if (known !== undefined) this.#remove(known.region);
  }

  #remove(region: Region): void {
    const known = this.#regions.get(region.id);
    if (known !== undefined) this.#updateTotals(known.flow, -1);
    this.#regions.delete(region.id);
    if (this.#byKey.get(region.startKey) === region.id) this.#byKey.delete(region.startKey);
  }

  #overlapping(region: Region): KnownRegion[] {
    const first = this.byKey(region.startKey);
    const found = first === null ? [] : [first];
    const end = region.endKey === '' ? null : region.endKey;
    for (const [, id] of this.#byKey.range(region.startKey, end)) {
      const known = this.#regions.get(id);
      if (known !== undefined && known !== first && regionsOverlap(known.region, region))
        found.push(known);
    }
    return found;
  }

  /** Records the load and the unhealthy replicas that a heartbeat reports. */
  measure(regionId: RegionId, reported: Pick<KnownRegion, 'pending' | 'down' | 'flow'>): void {
    const known = this.#regions.get(regionId);
    if (known === undefined) return;
    this.#updateTotals(known.flow, -1);
    this.#updateTotals(reported.flow, 1);
    const { region, leader, term } = known;
    const { pending, down, flow } = reported;
    this.#regions.set(regionId, { region, leader, term, pending, down, flow });
  }

  byId(regionId: RegionId): KnownRegion | null {
    return this.#regions.get(regionId) ?? null;
  }

  /** Returns the Region that contains an encoded key, or null if PD knows none. */
  byKey(key: Bytes): KnownRegion | null {
    for (const [, id] of this.#byKey.reverseRange('', `${key}\0`)) {
      const known = this.#regions.get(id);
      return known !== undefined && regionHolds(known.region, key) ? known : null;
    }
    return null;
  }

  /** Returns the last Region that starts before an encoded key. */
  before(key: Bytes): KnownRegion | null {
    if (key !== '') for (const [, id] of this.#byKey.reverseRange('', key)) return this.byId(id);
    return null;
  }

  /**
   * Returns up to `limit` Regions that overlap a range, in key order. An empty `endKey` means that the range has no
   * end.
   */
  scan(startKey: Bytes, endKey: Bytes, limit: number): KnownRegion[] {
    if (startKey === '' && endKey === '') return this.all().slice(0, limit);
    const first = this.byKey(startKey);
    const found = first === null ? [] : [first];
    for (const [, id] of this.#byKey.range(startKey, endKey === '' ? null : endKey)) {
      if (found.length >= limit) break;
      const known = this.#regions.get(id);
      if (known !== undefined && known !== first) found.push(known);
    }
    return found.slice(0, limit);
  }

  /** Returns all Regions in key order. */
  all(): readonly KnownRegion[] {
    return (this.#sorted ??= this.#byKey
      .values()
      .map((id) => this.#regions.get(id))
      .filter((known) => known !== undefined));
  }

  /** Returns the Regions that have a peer on the given store. */
  on(store: StoreId): KnownRegion[] {
    return this.all().filter(({ region }) => peerOn(region, store) !== undefined);
  }

  save(): KnownRegion[] {
    return [...this.#regions.values()];
  }
}

/**
 * Compares a heartbeat with PD's entry for the same Region. If a later split or merge has given some of its keys to
 * another Region, the heartbeat is compared with that Region instead.
 */
function checkHeartbeat(
  beat: RegionBeat,
  sameRegion: KnownRegion | undefined,
  overlapping: readonly KnownRegion[],
  broken: Broken,
): Verdict {
  const { term } = beat;
  const { id: region, epoch } = beat.region;
  const { version, confVer } = epoch;
  const known = overlapping.find((other) => other.region.epoch.version > version) ?? sameRegion;
  const knownFacts =
    known === undefined
      ? { knownRegion: null, knownTerm: null, knownVersion: null, knownConfVer: null }
      : {
          knownRegion: known.region.id,
          knownTerm: known.term,
          knownVersion: known.region.epoch.version,
          knownConfVer: known.region.epoch.confVer,
        };
  return decide(heartbeatFresh, { region, term, version, confVer, ...knownFacts }, broken);
}
