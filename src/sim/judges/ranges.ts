// Invariants S1, S2, S3, S5 and key-in-region: the Regions partition the key space.

import type { Bytes } from '../../base/bytes.ts';
import { newList } from '../../base/lists.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { encodeRawKey } from '../../tikv/raftstore/raw-codec.ts';
import { regionHolds, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import { Atlas, MERGE_EVENTS, RANGE_EVENTS } from './atlas.ts';
import { called, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';
import type { RecordOf } from './record-of.ts';

const rangeOf = ({ startKey, endKey }: Region): string =>
  `${JSON.stringify(startKey)} to ${JSON.stringify(endKey)}`;

export function noOverlap(): Judge {
  const atlas = new Atlas();
  return judgeOf({
    id: 'inv:S1',
    name: 'no-overlap',
    reads: RANGE_EVENTS,
    memory: { held: atlas.held },
    find(record) {
      const region = atlas.take(record);
      if (region === null) return null;
      const { node } = record.id;
      for (const [id, { region: other, by }] of atlas.on(node))
        if (id !== region.id && regionsOverlap(other, region))
          return {
            text: `${called(node)} has Region ${region.id} from ${rangeOf(region)} and Region ${id} from ${rangeOf(other)}, which overlap.`,
            facts: { node, regions: [region.id, id] },
            witnesses: [by],
          };
      return null;
    },
  });
}

interface Led {
  readonly region: Region;
  readonly node: NodeId;
  readonly by: RecordId;
}

/** An old leader that is cut off may not know of a split; of one version, the Regions never overlap. */
export function leadersDisjoint(): Judge {
  const atlas = new Atlas();
  const led = new Map<RegionId, Led>();
  return judgeOf({
    id: 'inv:S2',
    name: 'leaders-disjoint',
    reads: [...RANGE_EVENTS, 'raft/became-leader'],
    memory: { held: atlas.held, led },
    forget(region) {
      for (const [id, other] of led) if (regionsOverlap(other.region, region)) led.delete(id);
    },
    find({ event, id }) {
      if (event.type !== 'raft/became-leader') {
        atlas.take({ event, id } as Parameters<Atlas['take']>[0]);
        return null;
      }
      const region = atlas.on(id.node).get(event.region)?.region;
      if (region === undefined) return null;
      led.set(region.id, { region, node: id.node, by: id });
      for (const other of led.values())
        if (
          other.region.id !== region.id &&
          other.region.epoch.version === region.epoch.version &&
          regionsOverlap(other.region, region)
        )
          return {
            text: `${called(id.node)} is the leader of Region ${region.id} from ${rangeOf(region)}, and ${called(other.node)} of Region ${other.region.id} from ${rangeOf(other.region)}. They overlap in version ${region.epoch.version}.`,
            facts: { regions: [region.id, other.region.id], version: region.epoch.version },
            witnesses: [other.by],
          };
      return null;
    },
  });
}

/** Versions of a Region that are remembered. */
const VERSIONS_MAX = 64;

type Shape = { readonly range: string; readonly by: RecordId };

export function epochRange(): Judge {
  const known = new Map<RegionId, Map<number, Shape>>();
  const check = (region: Region, by: RecordId): Finding | null => {
    const versions = known.get(region.id) ?? new Map<number, Shape>();
    known.set(region.id, versions);
    const { version } = region.epoch;
    const first = versions.get(version);
    const range = rangeOf(region);
    if (first === undefined) {
      versions.set(version, { range, by });
      const [oldest] = versions.keys();
      if (versions.size > VERSIONS_MAX && oldest !== undefined) versions.delete(oldest);
      return null;
    }
    if (first.range === range) return null;
    return {
      text: `Region ${region.id} of version ${version} reaches from ${range} on ${called(by.node)}, and from ${first.range} on ${called(first.by.node)}.`,
      facts: { region: region.id, version },
      witnesses: [first.by],
    };
  };
  return judgeOf({
    id: 'inv:S3',
    name: 'epoch-range',
    reads: [
      'raftstore/peer-started',
      'raftstore/region-changed',
      ...MERGE_EVENTS,
      'raftstore/region-split',
      'raftstore/snapshot-installed',
      'pd/bootstrapped',
      'pd/region-learned',
    ],
    memory: { known },
    forget: ({ id }) => void known.delete(id),
    find({ event, id }) {
      const told =
        event.type === 'raftstore/region-split'
          ? event.regions
          : ['to' in event ? event.to : event.region];
      for (const region of told) {
        const found = check(region, id);
        if (found !== null) return found;
      }
      return null;
    },
  });
}

export function splitConservation(): Judge {
  const made = new Map<string, Shape>();
  return judgeOf({
    id: 'inv:S5',
    name: 'split-conservation',
    reads: ['raftstore/region-split'],
    memory: { made },
    forget({ id }) {
      for (const place of made.keys()) if (place.startsWith(`${id} `)) made.delete(place);
    },
    find({ event, id }) {
      const { from, regions, region, index } = event;
      const facts = { region, index, regions: regions.map((part) => part.id) };
      const problem = partsProblem(from, regions);
      if (problem !== null) return { text: `${called(id.node)}: ${problem}`, facts, witnesses: [] };
      const range = regions.map((part) => `${part.id} ${rangeOf(part)}`).join('; ');
      const place = `${region} ${index}`;
      const first = made.get(place);
      made.set(place, first ?? { range, by: id });
      if (first === undefined || first.range === range) return null;
      return {
        text: `${called(id.node)} and ${called(first.by.node)} split Region ${region} into different parts with entry ${index}.`,
        facts,
        witnesses: [first.by],
      };
    },
  });
}

function partsProblem(from: Region, parts: readonly Region[]): string | null {
  const version = from.epoch.version + parts.length - 1;
  let at: Bytes = from.startKey;
  for (const [i, part] of parts.entries()) {
    if (part.startKey !== at) return `part ${part.id} does not start where the previous part ends.`;
    if (part.epoch.version !== version || part.epoch.confVer !== from.epoch.confVer)
      return `part ${part.id} has version ${part.epoch.version}, not ${version}.`;
    if (i < parts.length - 1 && part.endKey <= part.startKey) return `part ${part.id} is empty.`;
    at = part.endKey;
  }
  return at === from.endKey ? null : 'the last part does not end where the old Region ended.';
}

/** Entries of a replica that are in the log and not applied; older ones are forgotten first. */
const OPEN_MAX = 4096;

type Taken = RecordOf<'raftstore/entries-taken'>['event']['entries'][number]['content'];

/** Raw keys: of a transaction's keys the events of its versions tell. */
export function keyInRegion(): Judge {
  const atlas = new Atlas();
  /** By replica: writes in its log that it has not applied, ascending. */
  const open = new Map<
    number,
    { readonly index: number; readonly key: Bytes; readonly by: RecordId }[]
  >();
  return judgeOf({
    id: 'inv:key-in-region',
    name: 'key-in-region',
    reads: [...RANGE_EVENTS, 'raftstore/entries-taken', 'raftstore/applied'],
    memory: { held: atlas.held, open },
    find({ event, id }) {
      if (event.type === 'raftstore/entries-taken') {
        const replica = replicaKey(event.region, id.node);
        let writes = open.get(replica);
        if (writes === undefined) open.set(replica, (writes = newList()));
        for (const { index, content } of event.entries) {
          while (writes.length > 0 && writes.at(-1)!.index >= index) writes.pop();
          const key = keyOf(content);
          if (key !== null) writes.push({ index, key, by: id });
          if (writes.length > OPEN_MAX) writes.shift();
        }
        return null;
      }
      if (event.type !== 'raftstore/applied') {
        atlas.take({ event, id } as Parameters<Atlas['take']>[0]);
        return null;
      }
      const writes = open.get(replicaKey(event.region, id.node));
      if (writes === undefined) return null;
      let entry;
      while (writes.length > 0 && writes[0]!.index <= event.index) entry = writes.shift();
      const region = atlas.on(id.node).get(event.region)?.region;
      if (entry?.index !== event.index || region === undefined || event.refused === true)
        return null;
      if (regionHolds(region, encodeRawKey(entry.key))) return null;
      return {
        text: `${called(id.node)} applied a write of "${entry.key}" in Region ${region.id}, which has only the keys from ${rangeOf(region)}.`,
        facts: { node: id.node, region: region.id, index: event.index, key: entry.key },
        witnesses: [entry.by],
      };
    },
  });
}

function keyOf(content: Taken): Bytes | null {
  const hasKey = content.type === 'put' || content.type === 'delete' || content.type === 'cas';
  return hasKey ? content.key : null;
}
