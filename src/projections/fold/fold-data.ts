// Tracks each Region's raw key-value data for the UI. The data is updated when the first replica applies an entry.

import { isInRange } from '../../base/bytes.ts';
import { NONE } from '../../base/lists.ts';
import { countWhile } from '../../base/sorted.ts';
import { APPLIED_KEPT, type AppliedEntry } from '../state/recovery.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { EntryContent, RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import type { RegionState } from '../state/cluster.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { entryAt } from '../state/log-window.ts';
import { own, ownEntry, type Writable } from '../state/copy-on-write.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { dataAt, keyIndexOf } from '../state/region-data.ts';

/** Updates the Region's data with an entry that `replica` has applied. */
export function foldRegionData(
  world: World,
  replica: Replica,
  { index, term, refused }: Extract<RaftstoreEvent, { type: 'raftstore/applied' }>,
): void {
  if (index !== (world.regions[replica.region]?.applied ?? index) + 1) return;
  const region = ownEntry(world, own(world, world, 'regions'), replica.region);
  if (region === undefined) return;
  const entry = entryAt(replica.log, index);
  region.applied = index;
  // Without the entry's content, `data` may miss a write, so it no longer reflects the Region's `whole` history.
  if (entry === null && refused !== true) region.whole = false;
  const content = entry === null || refused === true ? NOTHING : entry.content;
  const previousValues = overwritten(region, content);
  keepForRecovery(world, {
    region: replica.described ?? region.region,
    index,
    term,
    at: world.at,
    content,
    before: previousValues,
    tombstones: tombstonesUnder(world, content, previousValues),
  });
  apply(world, region, content);
}

const NOTHING: EntryContent = { type: 'empty' };

function overwritten(region: RegionState, content: EntryContent): AppliedEntry['before'] {
  if ('key' in content) return [[content.key, dataAt(region, content.key)]];
  if (content.type === 'batch') return content.writes.map(([key]) => [key, dataAt(region, key)]);
  return content.type === 'delete-range' && content.space === 'raw'
    ? region.data.slice(...indexRangeOf(region, content))
    : NONE;
}

function tombstonesUnder(
  { rawTombstones }: World,
  content: EntryContent,
  before: AppliedEntry['before'],
): readonly string[] {
  const keys =
    content.type === 'delete-range' && content.space === 'raw'
      ? rawTombstones.filter((key) => isInRange(key, content))
      : before.flatMap(([key]) =>
          rawTombstones[countWhile(rawTombstones, (each) => each < key)] === key ? key : NONE,
        );
  return keys.length > 0 ? keys : NONE;
}

/** Returns the start and end positions of a key range in the Region's sorted data. */
function indexRangeOf(
  region: RegionState,
  { from, to }: { from: string; to: string },
): [number, number] {
  return [keyIndexOf(region, from), to === '' ? region.data.length : keyIndexOf(region, to)];
}

/** Keeps the applied entry, because an unsafe recovery may later have to undo it and report it as lost. */
function keepForRecovery(world: World, entry: AppliedEntry): void {
  const recovery = own(world, world, 'recovery');
  const applied = own(world, recovery, 'applied');
  if (applied.push(entry) < APPLIED_KEPT) return;
  const dropped = own(world, recovery, 'dropped');
  for (const { region, index, term } of applied.splice(0, APPLIED_KEPT / 2))
    dropped[region.id] = { region, index, term };
}

/** Divides a Region's data among `parts`, the Regions that it was split into. */
export function splitData(world: World, from: RegionState, parts: readonly Region[]): void {
  const { data, whole } = from;
  const below = (bound: string): number => countWhile(data, ([key]) => boundOf('raw', key) < bound);
  const dataOf = ({ startKey, endKey }: Region): RegionState['data'] =>
    data.slice(below(startKey), endKey === '' ? data.length : below(endKey));
  const regions = own(world, world, 'regions');
  for (const part of parts) {
    const fields = { region: part, data: dataOf(part) };
    if (part.id === from.region.id) regions[part.id] = { ...from, ...fields };
    else regions[part.id] ??= { ...fields, applied: RAFT_INIT_LOG_INDEX, whole };
  }
}

function apply(world: World, region: Writable<RegionState>, content: EntryContent): void {
  switch (content.type) {
    case 'put':
      return setData(world, region, content.key, content.value);
    case 'delete':
      return setData(world, region, content.key, null);
    case 'batch':
      region.data = withWrites(region, new Map(content.writes));
      for (const [key, value] of content.writes) setTombstone(world, key, value === null);
      return;
    case 'delete-range': {
      const [first, end] = indexRangeOf(region, content);
      if (content.space !== 'raw') return;
      own(world, region, 'data').splice(first, end - first);
      (world as Writable<World>).rawTombstones = world.rawTombstones.filter(
        (key) => !isInRange(key, content),
      );
      return;
    }
    case 'cas':
      if (dataAt(region, content.key) === content.previous)
        setData(world, region, content.key, content.value);
      return;
    default:
      return;
  }
}

/** Returns the Region's data with `writes` applied. It merges in one pass, as each insert would shift the array. */
function withWrites(
  region: RegionState,
  writes: ReadonlyMap<string, string | null>,
): RegionState['data'] {
  const { data } = region;
  const pairs: Writable<RegionState['data']> = [];
  let next = 0;
  for (const key of [...writes.keys()].toSorted()) {
    const index = keyIndexOf(region, key);
    while (next < index) pairs.push(data[next++]!);
    if (data[next]?.[0] === key) next += 1;
    const value = writes.get(key) ?? null;
    if (value !== null) pairs.push([key, value]);
  }
  return pairs.concat(data.slice(next));
}

function setData(
  world: World,
  region: Writable<RegionState>,
  key: string,
  value: string | null,
): void {
  const index = keyIndexOf(region, key);
  const deleteCount = region.data[index]?.[0] === key ? 1 : 0;
  const data = own(world, region, 'data');
  if (value === null) data.splice(index, deleteCount);
  else data.splice(index, deleteCount, [key, value]);
  setTombstone(world, key, value === null);
}

/** Records whether a raw key's row is a tombstone. */
export function setTombstone(world: World, key: string, isDeleted: boolean): void {
  const index = countWhile(world.rawTombstones, (each) => each < key);
  if (isDeleted === (world.rawTombstones[index] === key)) return;
  if (isDeleted) own(world, world, 'rawTombstones').splice(index, 0, key);
  else own(world, world, 'rawTombstones').splice(index, 1);
}
