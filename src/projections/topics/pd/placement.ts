// Reports how a cluster has distributed its raw keys, which Regions its latest scan visited, and where later writes went.

import type { Bytes, BytesRange } from '../../../base/bytes.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import type { World } from '../../state/world.ts';
import { endedOperations } from './ordered-map.ts';
import { mapRegions } from '../cluster/region-map.ts';

export interface PlacedRegion {
  readonly id: RegionId;
  /** The Region's first raw key, or null if it starts at or outside the edge of the raw key space. */
  readonly from: Bytes | null;
  /** The Region's keys, excluding those in `written`. */
  readonly keys: readonly Bytes[];
  /** Whether the Region served part of the scan. */
  readonly asked: boolean;
  /** The keys put into this Region after the scan. */
  readonly written: readonly Bytes[];
}

export interface ScanRange extends BytesRange {
  readonly limit: number;
}

export interface KeyPlacement {
  readonly regions: readonly PlacedRegion[];
  /** Null until a scan has ended. */
  readonly scan: ScanRange | null;
  /** The keys that the scan returned. */
  readonly found: readonly Bytes[];
  /** The keys of all puts after the scan, in the order in which they were sent. */
  readonly written: readonly Bytes[];
}

/** Treats the last `parts` scans as a single scan, to support a client that scans each Region separately. */
export function placementOf(world: World, parts = 1): KeyPlacement {
  const done = endedOperations(world).filter(({ outcome }) => outcome?.status === 'ok');
  const scans = done.filter(({ request }) => request.type === 'scan').slice(-parts);
  const newest = scans.at(-1);
  const puts = done.flatMap(({ op, request, region }) =>
    request.type === 'put' && op > (newest?.op ?? Infinity) ? [{ key: request.key, region }] : [],
  );
  const written = puts.map(({ key }) => key);
  const later = new Set(written);
  const scan = newest?.request.type === 'scan' ? newest.request : null;
  return {
    regions: mapRegions(world).map(({ id, region }) => {
      const start = keyOfBound(region.startKey);
      return {
        id,
        from: start?.space === 'raw' ? start.key : null,
        keys: (world.regions[id]?.data ?? []).map(([key]) => key).filter((key) => !later.has(key)),
        asked: scans.some(({ scanned }) => scanned?.includes(id)),
        written: puts.filter((put) => put.region === id).map(({ key }) => key),
      };
    }),
    scan: scan && { from: scan.from, to: scan.to, limit: scan.limit },
    found: scans.flatMap(({ outcome }) =>
      outcome?.status === 'ok' && outcome.result.type === 'scan'
        ? outcome.result.pairs.map(([key]) => key)
        : [],
    ),
    written,
  };
}
