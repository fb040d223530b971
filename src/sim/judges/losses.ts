// Works out from the journal which data an unsafe recovery lost. A Region's entries are applied in order, so everything
// that a survivor lacks was first applied after a certain journal position. The invariant checks exempt only that data.

import type { Bytes } from '../../base/bytes.ts';
import { NONE } from '../../base/lists.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { partsOutside, regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import type { JournalRecord } from '../record.ts';
import type { RecordOf } from './record-of.ts';
import { newSurvivingKeys, noteReplicas, type SurvivingKeys } from './surviving-keys.ts';

/** Everything that was applied to the keys of `region` after record `since` and before record `until` is gone. */
export interface DataLoss {
  readonly region: Region;
  readonly since: number;
  readonly until: number;
  /** The record of the first lost entry, if known. Every operation that was answered before it has survived. */
  readonly firstLost?: number | undefined;
  /** The index of the last surviving entry, or null if these keys do not belong to the force leader's log. */
  readonly kept: number | null;
  /** False if the survivor is behind the oldest tracked entry. `since` is then 0, and some of the data may survive. */
  readonly isExact: boolean;
}

export const isLostKey = (loss: DataLoss, space: KeySpace, key: Bytes): boolean =>
  regionHolds(loss.region, boundOf(space, key));

/** For one Region, the term of each entry from index `base` on, and the journal position where it was first applied. */
interface FirstApplies {
  base: number;
  readonly terms: number[];
  readonly records: number[];
  /** The journal position at which this Region was merged into another, or null. */
  mergedAt: number | null;
  /** The Region after each split and merge among these entries. */
  shapes: { readonly index: number; readonly region: Region }[];
  /** The Region as of its latest PrepareMerge, and the record in which that entry was first applied. */
  frozen: { readonly region: Region; readonly record: number } | null;
  /** The CommitMerge entries that this Region's leaders have proposed, whether or not they were applied. */
  merges: { readonly index: number; readonly term: number; readonly source: RegionId }[];
}

/** The order in which each Region's entries were first applied. It is plain data, so `structuredClone` can copy it. */
export interface AppliedOrder {
  readonly regions: Map<RegionId, FirstApplies>;
  readonly keys: SurvivingKeys;
}

export const newAppliedOrder = (): AppliedOrder => ({
  regions: new Map(),
  keys: newSurvivingKeys(),
});

const newHistory = (base: number, record: number): FirstApplies => ({
  base,
  terms: [0],
  records: [record],
  mergedAt: null,
  shapes: [],
  frozen: null,
  merges: [],
});

/** The number of entries tracked per Region. The list grows to twice this size before it is trimmed. */
const ENTRIES_KEPT = 2048;

export function noteApplied(
  order: AppliedOrder,
  { event, n }: RecordOf<'raftstore/applied'>,
): void {
  const history = order.regions.get(event.region);
  if (history === undefined || event.index !== history.base + history.terms.length) return;
  history.terms.push(event.term);
  history.records.push(n);
  if (history.terms.length < 2 * ENTRIES_KEPT) return;
  history.base += ENTRIES_KEPT;
  history.terms.splice(0, ENTRIES_KEPT);
  history.records.splice(0, ENTRIES_KEPT);
  history.shapes = history.shapes.filter(({ index }) => index > history.base);
  history.merges = history.merges.filter(({ index }) => index > history.base);
}

/** A replica's contents: everything applied to the keys of `range` up to journal position `upTo`. */
export interface ReplicaContents {
  readonly range: Region;
  readonly upTo: number;
  /** True if other replicas have applied more entries, or the Region was merged away. */
  readonly isBehind: boolean;
}

/** Returns a replica's contents, or null if it has no data, was abandoned by a recovery, or has applied lost entries. */
export function replicaContentsOf(
  { regions, keys }: AppliedOrder,
  { region, node, applied }: { region: RegionId; node: NodeId; applied: number },
): ReplicaContents | null {
  const range = keys.replicas.get(node)?.get(region);
  const history = regions.get(region);
  if (range === undefined || history === undefined) return null;
  const { base, records, shapes, mergedAt } = history;
  const upTo = records[Math.max(0, applied - base)];
  if (upTo === undefined) return null;
  // A replica that has applied a split is responsible for its old range until the split is on disk.
  const isOutdated = range.epoch.version < (shapes.at(-1)?.region.epoch.version ?? 0);
  return { range, upTo, isBehind: isOutdated || mergedAt !== null || upTo !== records.at(-1) };
}

/** Processes any record except `raftstore/applied`, and returns the losses that it causes. */
export function noteLosses(order: AppliedOrder, record: JournalRecord): readonly DataLoss[] {
  const { event, n } = record;
  const { regions } = order;
  noteReplicas(order.keys, record);
  switch (event.type) {
    case 'raftstore/peer-started': {
      const known = regions.get(event.region.id);
      if (known === undefined || event.applied >= known.base + known.terms.length)
        regions.set(event.region.id, newHistory(event.applied, n));
      return NONE;
    }
    case 'raftstore/region-split': {
      const part = event.regions.find(({ id }) => id === event.region);
      if (part !== undefined) noteShape(order, event.index, part);
      return NONE;
    }
    case 'raftstore/merge-prepared': {
      const source = regions.get(event.region);
      if (
        source !== undefined &&
        event.to.epoch.version > (source.frozen?.region.epoch.version ?? 0)
      )
        source.frozen = { region: event.to, record: n };
      return NONE;
    }
    case 'raftstore/admin-proposed': {
      const { region, command, index, term, detail } = event;
      if (command === 'commit-merge')
        regions.get(region)?.merges.push({ index, term, source: Number(detail.slice(1)) });
      return NONE;
    }
    case 'raftstore/region-merged': {
      const source = regions.get(event.source.id);
      if (source !== undefined) source.mergedAt ??= n;
      noteShape(order, event.index, event.to);
      return NONE;
    }
    case 'raftstore/region-recreated':
      return lostWithoutSurvivor(order, event.described).map((region) => ({
        region,
        since: 0,
        until: n,
        kept: null,
        isExact: true,
      }));
    case 'raftstore/region-salvaged':
      return [salvageLoss(order, event, n)];
    case 'raftstore/leader-forced':
      return forcedLosses(order, event, n);
    default:
      return NONE;
  }
}

/** Returns the index of the last entry that was applied anywhere and that the survivor's log also has. */
function lastKept(
  { base, terms }: FirstApplies,
  { applied, tail }: { readonly applied: number; readonly tail: readonly number[] },
): number {
  let kept = applied;
  while (kept - applied < tail.length && terms[kept + 1 - base] === tail[kept - applied]) kept += 1;
  return kept;
}

/** Returns the key ranges of a recreated empty Region that no surviving store had when the recovery began. */
const lostWithoutSurvivor = ({ keys }: AppliedOrder, empty: Region): Region[] =>
  partsOutside(empty, keys.survived);

function noteShape({ regions }: AppliedOrder, index: number, region: Region): void {
  const { shapes } = regions.get(region.id) ?? {};
  if (shapes !== undefined && index > (shapes.at(-1)?.index ?? 0)) shapes.push({ index, region });
}

function forcedLosses(
  { regions }: AppliedOrder,
  { described, applied, tail }: RecordOf<'raftstore/leader-forced'>['event'],
  until: number,
): DataLoss[] {
  const history = regions.get(described.id);
  if (history === undefined) return [];
  const { base, terms, records, mergedAt, merges } = history;
  history.mergedAt = null;
  if (applied < base) {
    regions.set(described.id, newHistory(applied, until));
    return [{ region: described, since: 0, until, kept: applied, isExact: false }];
  }
  const kept = lastKept(history, { applied, tail });
  const firstLost = records[kept + 1 - base];
  const since = firstLost === undefined ? mergedAt : (records[kept - base] ?? 0);
  terms.length = records.length = Math.min(terms.length, kept + 1 - base);
  history.shapes = history.shapes.filter(({ index }) => index <= kept);
  // An unapplied CommitMerge in the survivor's log preserves the source Region's data up to its PrepareMerge.
  const sourceLosses = merges
    .filter(({ index, term }) => index > kept && tail[index - applied - 1] === term)
    .flatMap(({ source }) => regions.get(source)?.frozen ?? [])
    .map(({ region, record }) => ({ region, since: record, until, kept: null, isExact: true }));
  if (since === null) return sourceLosses;
  // Exclude keys that a split in the survivor's log moves away, because their outcome depends on their new Regions' logs.
  const remaining = history.shapes.findLast(({ index }) => index > applied)?.region ?? described;
  const sources = sourceLosses.map(({ region }) => region);
  const parts = partsOutside(remaining, sources);
  const lost = parts.map((region) => ({ region, since, firstLost, until, kept, isExact: true }));
  return [...lost, ...sourceLosses];
}

function salvageLoss(
  { regions }: AppliedOrder,
  event: Extract<JournalRecord['event'], { type: 'raftstore/region-salvaged' }>,
  until: number,
): DataLoss {
  const unknown = { region: event.described, since: 0, until, kept: null, isExact: false };
  const history = regions.get(event.from.id);
  if (history === undefined) return unknown;
  const { records, base, shapes } = history;
  const kept = lastKept(history, event);
  const since = records[kept - base];
  if (since === undefined) return unknown;
  // If the salvaged log has a split, the first lost entry is unknown, since another Region may have written these keys.
  const isSplit = shapes.some(({ index }) => index > event.applied && index <= kept);
  const firstLost = isSplit ? undefined : records[kept + 1 - base];
  return { ...unknown, since, firstLost, isExact: true };
}
