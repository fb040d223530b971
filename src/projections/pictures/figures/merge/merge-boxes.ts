// Lays out the background of the Merge figure: rows of keys, covered by a box for each epoch of each Region.

import type { Bytes } from '../../../../base/bytes.ts';
import type { LoomEvent } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../../../tikv/raftstore/region.ts';
import { termSpans } from '../../../topics/cluster/selectors.ts';
import { orderedMap } from '../../../topics/pd/ordered-map.ts';
import { shown } from '../../../state/format.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import type { MergeFocus } from './merge-subject.ts';

export interface KeyRow {
  /** The key to show, or null for a row that just counts the omitted keys. */
  readonly key: string | null;
  readonly count: number;
  /** A past, present or future Region boundary lies just above this row. */
  readonly isFirst: boolean;
}

/**
 * The event that began an epoch. After a split, the part that keeps the Region's ID is `split`, and the new part is
 * `born`.
 */
export type EpochOrigin = 'earlier' | 'split' | 'born' | 'frozen' | 'thawed' | 'merged';

export interface RegionBox {
  readonly region: RegionId;
  readonly epoch: number;
  readonly origin: EpochOrigin;
  readonly bounds: Pick<Region, 'startKey' | 'endKey'>;
  /** The indexes of the box's first and last rows. */
  readonly first: number;
  readonly last: number;
  readonly from: Micros;
  /** The end of the epoch, or null while it is the Region's current one. */
  readonly to: Micros | null;
  /** The last store that led the Region at this epoch. */
  readonly leader: NodeId | null;
}

interface EpochSpan {
  readonly region: Region;
  readonly origin: EpochOrigin;
  readonly from: Micros;
  readonly to: Micros | null;
}

/** A cluster with up to this many ranges is drawn in full. */
const FEW_RANGES = 3;
/** The figure has room for this many ranges. It does not draw the replicas that PD moves before a merge. */
const MAX_RANGES = 5;
const MAX_ROWS = 7;

const atPreviousEpoch = (region: Region): Region => ({
  ...region,
  epoch: { ...region.epoch, version: region.epoch.version - 1 },
});

function changeOf(event: LoomEvent): { ends: Region[]; begins: [Region, EpochOrigin][] } | null {
  switch (event.type) {
    case 'raftstore/region-split':
      return {
        ends: [event.from],
        begins: event.regions.map((part) => [part, part.id === event.region ? 'split' : 'born']),
      };
    case 'raftstore/merge-prepared':
      return { ends: [atPreviousEpoch(event.to)], begins: [[event.to, 'frozen']] };
    case 'raftstore/merge-rolled-back':
      return { ends: [atPreviousEpoch(event.to)], begins: [[event.to, 'thawed']] };
    case 'raftstore/region-merged':
      return { ends: [event.from, event.source], begins: [[event.to, 'merged']] };
    default:
      return null;
  }
}

/** Returns the time span of each Region epoch. An epoch begins and ends when the first store applies the change. */
function epochSpansOf({ world, records }: FigureRun): EpochSpan[] {
  const spans = new Map<string, EpochSpan>();
  const nameOf = ({ id, epoch }: Region): string => `${id}/${epoch.version}`;
  const spanOf = (region: Region): EpochSpan =>
    spans.get(nameOf(region)) ?? { region, origin: 'earlier', from: 0, to: null };
  for (const { at, event } of records) {
    const change = changeOf(event);
    if (change === null) continue;
    for (const region of change.ends)
      spans.set(nameOf(region), { ...spanOf(region), to: spanOf(region).to ?? at });
    for (const [region, origin] of change.begins)
      if (!spans.has(nameOf(region)))
        spans.set(nameOf(region), { region, origin, from: at, to: null });
  }
  const current = Object.values(world.regions).map(({ region }) => spanOf(region));
  return [...[...spans.values()].filter(({ to }) => to !== null), ...current.filter(isOpen)];
}

const isOpen = ({ to }: EpochSpan): boolean => to === null;

interface Extent {
  readonly from: Micros;
  readonly until: Micros;
  readonly range: MergeFocus['range'] | null;
}

/** Returns the start and end keys of the ranges to draw. */
function rangesOf(spans: readonly EpochSpan[], range: Extent['range'], { region }: FigureOptions) {
  const all = [...new Set(spans.map((span) => span.region.startKey))].toSorted();
  const near = all.indexOf(spans.find((span) => span.region.id === region)?.region.startKey ?? '');
  const first = Math.max(0, Math.min(near - 1, all.length - FEW_RANGES));
  const starts =
    range === null || all.length <= FEW_RANGES
      ? all.slice(first, first + FEW_RANGES)
      : all.filter((start) => regionHolds(range, start)).slice(0, MAX_RANGES);
  return starts.map((startKey) => ({ startKey, endKey: all[all.indexOf(startKey) + 1] ?? '' }));
}

/** Distributes rows round-robin, so that every range has one before any has two. */
function sharesOf(counts: readonly number[]): number[] {
  const shares = counts.map(() => 1);
  let left = MAX_ROWS - shares.length;
  for (let round = 1; round < MAX_ROWS; round++)
    for (const [i, count] of counts.entries())
      if (count > round && left-- > 0) shares[i] = round + 1;
  return shares;
}

/** Builds the rows for one key range. If there are more keys than rows, the keys that clients use take priority. */
function rowsOf(keys: readonly Bytes[], share: number, used: readonly Bytes[]): KeyRow[] {
  const capacity = keys.length > share ? share - 1 : share;
  const indexes = [...keys.keys()];
  const wanted = indexes.filter((i) => used.includes(keys[i] ?? ''));
  const kept = new Set([...new Set([...wanted, ...indexes])].slice(0, capacity));
  const named = keys.flatMap((key, i) => (kept.has(i) ? [{ key: shown(key), count: 1 }] : []));
  const rest = kept.size < share ? [{ key: null, count: keys.length - kept.size }] : [];
  return [...named, ...rest].map((row, i) => ({ ...row, isFirst: i === 0 }));
}

export function rowsAndBoxesOf(
  run: FigureRun,
  options: FigureOptions,
  extent: Extent,
  used: readonly Bytes[],
) {
  const { world, now } = run;
  const spans = epochSpansOf(run).filter(
    ({ from, to }) => from <= extent.until && (to ?? Infinity) > extent.from,
  );
  const ranges = rangesOf(spans, extent.range, options);
  const near = orderedMap(world).regions.filter(({ id }) => {
    const region = world.regions[id]?.region;
    if (region === undefined) return false;
    return ranges.some(
      (range) => regionHolds(region, range.startKey) || regionHolds(range, region.startKey),
    );
  });
  const entries = near.flatMap((region) => region.entries);
  const keys = ranges.map((range) =>
    entries
      .filter(({ space, key }) => regionHolds(range, boundOf(space, key)))
      .map(({ key }) => key),
  );
  const shares = sharesOf(keys.map(({ length }) => length));
  const rows = ranges.flatMap(({ startKey }, i) =>
    rowsOf(keys[i] ?? [], shares[i] ?? 1, used).map((row) => ({ row, startKey })),
  );
  const boxes = spans.flatMap(({ region, origin, from, to }): RegionBox[] => {
    const isInRegion = ({ startKey }: { startKey: Bytes }) => regionHolds(region, startKey);
    const led = termSpans(world, region.id).findLast(
      ({ leaderFrom, leaderTo }) =>
        (leaderFrom ?? Infinity) <= (to ?? now) &&
        (leaderTo ?? Infinity) > (to === null ? now : from),
    );
    const box = {
      region: region.id,
      epoch: region.epoch.version,
      origin,
      bounds: { startKey: region.startKey, endKey: region.endKey },
      first: rows.findIndex(isInRegion),
      last: rows.findLastIndex(isInRegion),
      from: Math.max(from, extent.from),
      to: to !== null && to <= extent.until ? to : null,
      leader: led?.leader ?? null,
    };
    return box.first < 0 ? [] : [box];
  });
  return {
    rows: rows.map(({ row }) => row),
    boxes: boxes.toSorted((a, b) => a.from - b.from || a.first - b.first),
  };
}
