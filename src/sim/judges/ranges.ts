// Checks invariants S1, S2, S3, S5 and key-in-region: the Regions must partition the key space.

import { phrase, type Phrase } from '../../base/phrase.ts';
import type { Bytes } from '../../base/bytes.ts';
import { newList } from '../../base/lists.ts';
import { printable } from '../../base/printable.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { encodeRawKey } from '../../tikv/raftstore/raw-codec.ts';
import {
  regionHolds,
  regionsOverlap,
  type Bounds,
  type Region,
} from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import {
  RangeTracker,
  RANGE_EVENTS,
  REGION_REPORTS,
  type RangeRecord,
  type TrackedRegion,
} from './range-tracker.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge, evictOldest } from './judge.ts';

type SeenRange = Bounds & { readonly by: RecordId };

const rangeOf = ({ startKey, endKey }: Bounds): Phrase =>
  phrase('"{start}" to "{end}"', { start: printable(startKey), end: printable(endKey) });

export function noOverlap(): Judge {
  const ranges = new RangeTracker();
  return judgeOf({
    id: 'inv:S1',
    name: 'no-overlap',
    reads: RANGE_EVENTS,
    memory: { held: ranges.held },
    find(record) {
      const region = ranges.take(record);
      if (region === null) return null;
      const { node } = record.id;
      for (const [id, { region: other, by }] of ranges.on(node))
        if (id !== region.id && regionsOverlap(other, region))
          return {
            says: phrase(
              '{store} has Region {region} from {range} and Region {otherRegion} from {otherRange}, which overlap.',
              {
                store: nodeLabel(node),
                region: region.id,
                range: rangeOf(region),
                otherRegion: id,
                otherRange: rangeOf(other),
              },
            ),
            facts: { node, regions: [region.id, id] },
            witnesses: [by],
          };
      return null;
    },
  });
}

/**
 * Checks that Regions with a leader and the same epoch version never overlap. Regions with different versions may
 * overlap, because an old leader can miss a split.
 */
export function leadersDisjoint(): Judge {
  const ranges = new RangeTracker();
  const led = new Map<RegionId, TrackedRegion & { readonly node: NodeId }>();
  return judgeOf({
    id: 'inv:S2',
    name: 'leaders-disjoint',
    reads: [...RANGE_EVENTS, 'raft/became-leader'],
    memory: { held: ranges.held, led },
    forget(region) {
      for (const [id, other] of led) if (regionsOverlap(other.region, region)) led.delete(id);
    },
    find({ event, id }) {
      if (event.type !== 'raft/became-leader') {
        ranges.take({ event, id } as RangeRecord);
        return null;
      }
      const region = ranges.on(id.node).get(event.region)?.region;
      if (region === undefined) return null;
      led.set(region.id, { region, node: id.node, by: id });
      for (const other of led.values())
        if (
          other.region.id !== region.id &&
          other.region.epoch.version === region.epoch.version &&
          regionsOverlap(other.region, region)
        )
          return {
            says: phrase(
              '{store} is the leader of Region {region} from {range}, and {otherStore} of Region {otherRegion} from {otherRange}. They overlap in version {version}.',
              {
                store: nodeLabel(id.node),
                region: region.id,
                range: rangeOf(region),
                otherStore: nodeLabel(other.node),
                otherRegion: other.region.id,
                otherRange: rangeOf(other.region),
                version: region.epoch.version,
              },
            ),
            facts: { regions: [region.id, other.region.id], version: region.epoch.version },
            witnesses: [other.by],
          };
      return null;
    },
  });
}

/** The number of versions tracked per Region. */
const VERSIONS_MAX = 64;

type SplitResult = { readonly range: string; readonly by: RecordId };

/** Checks that a Region's epoch version always stands for the same key range, on every node. */
export function epochRange(): Judge {
  const known = new Map<RegionId, Map<number, SeenRange>>();
  const recovered = new Set<RegionId>();
  /** The Regions that each client has cached. A client may still hold an epoch version that a recovery has discarded. */
  const cached = new Map<number, TrackedRegion>();
  const check = (region: Region, by: RecordId): Finding | null => {
    const versions = known.get(region.id) ?? new Map<number, SeenRange>();
    known.set(region.id, versions);
    const { version } = region.epoch;
    const first = versions.get(version);
    const { startKey, endKey } = region;
    if (first === undefined) {
      versions.set(version, { startKey, endKey, by });
      evictOldest(versions, VERSIONS_MAX);
      return null;
    }
    if (first.startKey === startKey && first.endKey === endKey) return null;
    return {
      says: phrase(
        'Region {region} of version {version} reaches from {range} on {store}, and from {otherRange} on {otherStore}.',
        {
          region: region.id,
          version,
          range: rangeOf(region),
          store: nodeLabel(by.node),
          otherRange: rangeOf(first),
          otherStore: nodeLabel(first.by.node),
        },
      ),
      facts: { region: region.id, version },
      witnesses: [first.by],
    };
  };
  const checkReader = (client: NodeId, id: RegionId): Finding | null => {
    if (!recovered.has(id)) return null;
    const cachedRegion = cached.get(replicaKey(id, client));
    const newest = Math.max(0, ...(known.get(id)?.keys() ?? []));
    return cachedRegion?.region.epoch.version === newest
      ? check(cachedRegion.region, cachedRegion.by)
      : null;
  };
  return judgeOf({
    id: 'inv:S3',
    name: 'epoch-range',
    reads: [
      ...REGION_REPORTS,
      'pd/bootstrapped',
      'pd/region-learned',
      'client/region-cached',
      'client/region-invalidated',
      'raftstore/read-served',
    ],
    memory: { known, recovered, cached },
    forget({ id }) {
      known.delete(id);
      recovered.add(id);
    },
    find({ event, id }) {
      if (event.type === 'raftstore/read-served') return checkReader(event.client, event.region);
      if (event.type === 'client/region-cached') {
        cached.set(replicaKey(event.region.id, id.node), { region: event.region, by: id });
        return null;
      }
      if (event.type === 'client/region-invalidated') {
        cached.delete(replicaKey(event.regionId, id.node));
        return null;
      }
      const reported =
        event.type === 'raftstore/region-split'
          ? event.regions
          : ['to' in event ? event.to : event.region];
      for (const region of reported) {
        const found = check(region, id);
        if (found !== null) return found;
      }
      return null;
    },
  });
}

/** Checks that the parts of a split cover exactly the old range, and that every store gets the same parts. */
export function splitConservation(): Judge {
  const splits = new Map<string, SplitResult>();
  return judgeOf({
    id: 'inv:S5',
    name: 'split-conservation',
    reads: ['raftstore/region-split'],
    memory: { made: splits },
    forget({ id }) {
      for (const entryKey of splits.keys())
        if (entryKey.startsWith(`${id} `)) splits.delete(entryKey);
    },
    find({ event, id }) {
      const { from, regions, region, index } = event;
      const facts = { region, index, regions: regions.map((part) => part.id) };
      const problem = partsProblem(from, regions);
      if (problem !== null)
        return {
          says: phrase('{store}: {problem}', { store: nodeLabel(id.node), problem }),
          facts,
          witnesses: [],
        };
      const range = JSON.stringify(regions.map((part) => [part.id, part.startKey, part.endKey]));
      const entryKey = `${region} ${index}`;
      const first = splits.get(entryKey);
      splits.set(entryKey, first ?? { range, by: id });
      if (first === undefined || first.range === range) return null;
      return {
        says: phrase(
          '{store} and {otherStore} split Region {region} into different parts with entry {index}.',
          { store: nodeLabel(id.node), otherStore: nodeLabel(first.by.node), region, index },
        ),
        facts,
        witnesses: [first.by],
      };
    },
  });
}

function partsProblem(from: Region, parts: readonly Region[]): Phrase | null {
  const version = from.epoch.version + parts.length - 1;
  let at: Bytes = from.startKey;
  for (const [i, part] of parts.entries()) {
    if (part.startKey !== at)
      return phrase('part {part} does not start where the previous part ends.', { part: part.id });
    if (part.epoch.version !== version || part.epoch.confVer !== from.epoch.confVer)
      return phrase('part {part} has version {version}, not {otherVersion}.', {
        part: part.id,
        version: part.epoch.version,
        otherVersion: version,
      });
    if (i < parts.length - 1 && part.endKey <= part.startKey)
      return phrase('part {part} is empty.', { part: part.id });
    at = part.endKey;
  }
  return at === from.endKey
    ? null
    : phrase('the last part does not end where the old Region ended.');
}

/** The maximum number of unapplied entries tracked per replica. The oldest is evicted first. */
const UNAPPLIED_MAX = 4096;

/** Checks that a Region applies raw writes only within its key range. MVCC events cover the transactional keys. */
export function keyInRegion(): Judge {
  const ranges = new RangeTracker();
  /** Each replica's unapplied writes, in ascending order. */
  const open = new Map<
    number,
    { readonly index: number; readonly key: Bytes; readonly by: RecordId }[]
  >();
  return judgeOf({
    id: 'inv:key-in-region',
    name: 'key-in-region',
    reads: [...RANGE_EVENTS, 'raftstore/entries-taken', 'raftstore/applied'],
    memory: { held: ranges.held, open },
    find({ event, id }) {
      if (event.type === 'raftstore/entries-taken') {
        const replica = replicaKey(event.region, id.node);
        let writes = open.get(replica);
        if (writes === undefined) open.set(replica, (writes = newList()));
        for (const { index, content } of event.entries) {
          while (writes.length > 0 && writes.at(-1)!.index >= index) writes.pop();
          const key = keyOf(content);
          if (key !== null) writes.push({ index, key, by: id });
          if (writes.length > UNAPPLIED_MAX) writes.shift();
        }
        return null;
      }
      if (event.type !== 'raftstore/applied') {
        ranges.take({ event, id } as RangeRecord);
        return null;
      }
      const writes = open.get(replicaKey(event.region, id.node));
      if (writes === undefined) return null;
      let entry;
      while (writes.length > 0 && writes[0]!.index <= event.index) entry = writes.shift();
      const region = ranges.on(id.node).get(event.region)?.region;
      if (entry?.index !== event.index || region === undefined || event.refused === true)
        return null;
      if (regionHolds(region, encodeRawKey(entry.key))) return null;
      return {
        says: phrase(
          '{store} applied a write of "{key}" in Region {region}, which has only the keys from {range}.',
          {
            store: nodeLabel(id.node),
            key: printable(entry.key),
            region: region.id,
            range: rangeOf(region),
          },
        ),
        facts: { node: id.node, region: region.id, index: event.index, key: entry.key },
        witnesses: [entry.by],
      };
    },
  });
}

function keyOf(content: EntryContent): Bytes | null {
  const hasKey = content.type === 'put' || content.type === 'delete' || content.type === 'cas';
  return hasKey ? content.key : null;
}
