// Lays out the rows and Regions of the ordered key map, and models an iterator's Seek and Next on it.

import { hexOf, type Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import { paragraph, t } from '../../../language/translate.ts';
import {
  endedOperations,
  type MapEntry,
  type MapKey,
  type MapRegion,
  type OrderedMap,
} from '../../../projections/topics/pd/ordered-map.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { spaceOfRequest } from '../../../tikv/client/request.ts';

/** An iterator's state: the key passed to Seek, and the number of keys requested since then. */
export interface Cursor extends MapKey {
  readonly count: number;
  /** The keys that a client's scan returned. Without them, the cursor walks the current map. */
  readonly found?: readonly Bytes[];
}

/** The newest scan by any client. Its result is valid only until another operation ends, since that may change the map. */
export function newestScan(world: World): (Cursor & { readonly op: number }) | null {
  const ended = endedOperations(world);
  for (const { op, request, outcome } of ended.toReversed()) {
    if (request.type !== 'scan' && request.type !== 'txn-scan') continue;
    if (outcome?.status !== 'ok' || outcome.result.type !== 'scan') continue;
    const found = outcome.result.pairs.map(([key]) => key);
    const space = spaceOfRequest(request);
    const isFresh = op === ended.at(-1)?.op;
    return {
      op,
      space,
      key: 'reverse' in request ? (found.at(-1) ?? request.from) : request.from,
      count: found.length,
      ...(isFresh && { found }),
    };
  }
  return null;
}

export interface MapRow extends MapKey {
  /** Null if this row is a Seek target that is not stored. */
  readonly entry: MapEntry | null;
  readonly region: MapRegion;
  readonly y: number;
}

export interface MapBand {
  readonly region: MapRegion;
  readonly y: number;
  readonly height: number;
}

export interface MapLayout {
  readonly rows: readonly MapRow[];
  readonly bands: readonly MapBand[];
  readonly height: number;
}

export interface MapSpacing {
  /** The distance from one row to the next. */
  readonly pitch: number;
  /** The padding above and below a Region's rows, and the gap between two Regions. */
  readonly pad: number;
  readonly gap: number;
  /** The height that a Region needs to fit its labels. */
  readonly minHeight: number;
}

/** Orders keys by key space and then by bytes. Raw keys come first, because `raw` sorts before `txn`. */
const isBefore = (a: MapKey, b: MapKey): boolean =>
  a.space === b.space ? a.key < b.key : a.space < b.space;

export const isSameKey = (a: MapKey, b: MapKey): boolean => a.space === b.space && a.key === b.key;

/** Positions every row. A Seek target that is not stored also gets a row, in the Region that would hold it. */
export function layOutMap(map: OrderedMap, sought: MapKey | null, spacing: MapSpacing): MapLayout {
  const { pitch, pad, gap, minHeight } = spacing;
  const bound = sought === null ? null : boundOf(sought.space, sought.key);
  const soughtRegion = map.regions.findLast(({ start }) => bound !== null && start <= bound);
  const rows: MapRow[] = [];
  const bands: MapBand[] = [];
  let top = 0;
  for (const region of map.regions) {
    const entries: (MapEntry | null)[] = [...region.entries];
    if (region === soughtRegion && sought !== null) {
      const index = countWhile(region.entries, (entry) => isBefore(entry, sought));
      const existing = region.entries[index];
      if (existing === undefined || !isSameKey(existing, sought)) entries.splice(index, 0, null);
    }
    for (const [i, entry] of entries.entries()) {
      const { space, key } = entry ?? (sought as MapKey);
      rows.push({ space, key, entry, region, y: top + pad + i * pitch });
    }
    const height = Math.max(minHeight, entries.length * pitch + 2 * pad);
    bands.push({ region, y: top, height });
    top += height + gap;
  }
  return { rows, bands, height: Math.max(0, top - gap) };
}

export interface IteratorWalk {
  /** The row for the Seek target. */
  readonly start: MapRow;
  /** The rows that Seek and each Next have landed on. */
  readonly visited: readonly MapRow[];
  /** The row that one more Next would land on, or null if there are no more keys. */
  readonly next: MapRow | null;
}

/** Returns the rows that the iterator visits. Like a client's scan, it stays within one key space (raw or transactional). */
export function walkOf({ rows }: MapLayout, cursor: Cursor): IteratorWalk | null {
  const index = countWhile(rows, (row) => isBefore(row, cursor));
  const start = rows[index];
  if (start === undefined) return null;
  const ahead = rows.slice(index).filter((row) => row.entry !== null && row.space === cursor.space);
  const found = new Set(cursor.found);
  const visited =
    cursor.found === undefined
      ? ahead.slice(0, cursor.count)
      : ahead.filter(({ key }) => found.has(key));
  const last = visited.at(-1);
  return { start, visited, next: ahead[last === undefined ? 0 : ahead.indexOf(last) + 1] ?? null };
}

/** Describes the whole walk in a sentence, for screen readers. */
export function walkWords({ start, visited, next }: IteratorWalk): string {
  const first = visited[0];
  const last = visited.at(-1);
  const pair = ({ key, entry, region }: MapRow) =>
    t('{key} = {value} in Region {id}', {
      key: shown(key),
      value: shown(entry?.value ?? ''),
      id: region.id,
    });
  const seek =
    first === undefined
      ? t('Seek {key} finds no key.', { key: shown(start.key) })
      : t('Seek {key} lands on {pair}.', { key: shown(start.key), pair: pair(first) });
  const walked =
    last === undefined || last === first
      ? null
      : t('Next has reached {pair}.', { pair: pair(last) });
  return paragraph([seek, walked, next === null ? t('No more keys.') : null]);
}

/** Formats a key's bytes like `61 6e 6e`. */
export const spacedHex = (key: Bytes): string => hexOf(key.slice(0, 16)).replace(/..\B/g, '$& ');
