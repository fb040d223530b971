// The newest keys of a Region, and what each store itself holds of them. A store's value comes from its own log, or else
// from the Region's data as it was at that store's applied index.

import type { Bytes } from '../../base/bytes.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../tikv/raftstore/region.ts';
import { replicasOf } from '../cluster/questions.ts';
import type { RegionState } from '../state/cluster.ts';
import { newestValue } from '../state/mvcc.ts';
import type { LogEntry, Replica } from '../state/raft.ts';
import { lacksWithin } from '../state/recovery.ts';
import { dataAt } from '../state/region-data.ts';
import { untilChange } from '../state/until-change.ts';
import type { World } from '../state/world.ts';
import { lastIndexOf } from './entry.ts';
import { appliedIndexes, writesIn, type Written } from './logged-writes.ts';
import { freshWrite } from './fresh-write.ts';
import { hasEntry, type HasWrite } from './writes.ts';

/** So many keys are followed store by store. The others are counted. */
export const KEYS_FOLLOWED = 4;

export interface HeldValue {
  /** It is null if the store does not have the key. */
  readonly value: Bytes | null;
  /** How far the write has come that gave the store this value. */
  readonly has: Exclude<HasWrite, 'no'>;
  readonly isDeleted: boolean;
}

export interface FollowedKey {
  readonly space: KeySpace;
  readonly key: Bytes;
  /** What the replica holds that is furthest ahead. */
  readonly newest: HeldValue;
  /** The newest command wrote it. */
  readonly isFresh: boolean;
  readonly held: Readonly<Record<NodeId, HeldValue>>;
}

export interface RegionKeys {
  /** The key that was written last comes first. */
  readonly followed: readonly FollowedKey[];
  /** How many more keys each store holds. */
  readonly others: Readonly<Record<NodeId, number>>;
}

const NO_KEYS: RegionKeys = { followed: [], others: {} };
const LACKING: HeldValue = { value: null, has: 'yes', isDeleted: false };

/** A picture asks in every frame, and most frames only move messages. */
const answersOf = untilChange(() => new Map<RegionId, RegionKeys>());

export function regionKeys(world: World, region: RegionId): RegionKeys {
  const answers = answersOf(world);
  const answer = answers.get(region) ?? findKeys(world, region);
  answers.set(region, answer);
  return answer;
}

/** The keys of one key space. */
interface Source {
  readonly space: KeySpace;
  /** Keys on which the stores may differ, each with the index of the entry that wrote it last. */
  readonly recent: ReadonlyMap<Bytes, number>;
  /** All keys that the Region has applied, if `recent` may lack some. */
  readonly applied: RegionState['data'];
  readonly furthest: Replica;
  readonly held: (replica: Replica, key: Bytes, isExact: boolean) => HeldValue;
}

function findKeys(world: World, region: RegionId): RegionKeys {
  const state = world.regions[region];
  const replicas = replicasOf(world, region).filter(
    ({ store }) => world.nodes[store]?.status !== 'destroyed',
  );
  if (state === undefined || replicas.length === 0) return NO_KEYS;
  const sources = [rawKeys(world, state, replicas), txnKeys(world, state, replicas)];
  const candidates = sources.flatMap((source) => {
    const old = source.applied.slice(0, source.recent.size + KEYS_FOLLOWED);
    const unlogged = old.flatMap(([key]) => (source.recent.has(key) ? [] : { key, index: 0 }));
    const logged = Array.from(source.recent, ([key, index]) => ({ key, index }));
    return [...logged, ...unlogged].map(({ key, index }) => ({ source, key, index }));
  });
  const isFresh = freshWrite(world);
  const followed: FollowedKey[] = [];
  for (const { source, key } of candidates.toSorted((a, b) => b.index - a.index)) {
    if (followed.length === KEYS_FOLLOWED) break;
    if (replicas.every((replica) => source.held(replica, key, false).value === null)) continue;
    const { space, furthest } = source;
    const newest = source.held(furthest, key, true);
    const held = replicas.map((replica) => [replica.store, source.held(replica, key, true)]);
    followed.push({
      space,
      key,
      newest,
      isFresh: isFresh({ space, key, value: newest.value, store: furthest.store }),
      held: Object.fromEntries(held),
    });
  }
  const others = replicas.map((replica) => [
    replica.store,
    sources.reduce((sum, source) => sum + countOthers(state, source, replica, followed), 0),
  ]);
  return { followed, others: Object.fromEntries(others) };
}

function countOthers(
  state: RegionState,
  { space, recent, applied, held }: Source,
  replica: Replica,
  followed: readonly FollowedKey[],
): number {
  if (!replica.initialized) return 0;
  const shown = followed.filter((each) => each.space === space).map(({ key }) => key);
  let count = applied.length;
  for (const key of new Set([...recent.keys(), ...shown])) {
    if (space === 'raw' && dataAt(state, key) !== null) count -= 1;
    if (!shown.includes(key) && held(replica, key, false).value !== null) count += 1;
  }
  return count;
}

const furthestBy = (replicas: readonly Replica[], rank: (replica: Replica) => number): Replica =>
  replicas.reduce((best, replica) => (rank(replica) > rank(best) ? replica : best));

/** After a split, a log still has writes to keys that now belong to the other Region. */
function holds({ region }: RegionState, space: KeySpace, key: Bytes): boolean {
  const isWhole = region.startKey === '' && region.endKey === '';
  return isWhole || regionHolds(region, boundOf(space, key));
}

/**
 * The Region's data is ahead of a replica that lags. These are the values that the entries in between replaced. The logs
 * cannot tell them, because a log may have been compacted or destroyed.
 */
function olderValues(
  world: World,
  state: RegionState,
  { applied, described }: Replica,
): Map<Bytes, Bytes | null> {
  if (described === null || applied >= state.applied) return new Map();
  const log = { region: described, applied, tail: [] };
  const missed = world.recovery.applied.filter((entry) => lacksWithin(state.region, log, entry));
  return new Map(missed.flatMap(({ before }) => before).toReversed());
}

function rawKeys(world: World, state: RegionState, replicas: readonly Replica[]): Source {
  const entriesOf = (replica: Replica, upTo: number): LogEntry[] =>
    replica.log.entries.filter(({ index }) => index <= upTo);
  const appliedAt = appliedIndexes(state, replicas);
  const logs = new Map<Replica, ReadonlyMap<Bytes, Written>>(
    replicas.map((replica) => [
      replica,
      writesIn(entriesOf(replica, lastIndexOf(world, replica)), state, appliedAt),
    ]),
  );
  const indexes = new Map<Bytes, number>();
  const older = new Map(replicas.map((replica) => [replica, olderValues(world, state, replica)]));
  for (const values of older.values()) for (const key of values.keys()) indexes.set(key, 0);
  for (const log of logs.values())
    for (const [key, { entry }] of log)
      indexes.set(key, Math.max(entry.index, indexes.get(key) ?? 0));
  return {
    space: 'raw',
    recent: new Map([...indexes].filter(([key]) => holds(state, 'raw', key))),
    applied: state.data,
    furthest: furthestBy(replicas, (replica) => {
      const last = entriesOf(replica, lastIndexOf(world, replica)).at(-1);
      return last === undefined ? 0 : last.term * 1e9 + last.index;
    }),
    held(replica, key, isExact) {
      if (!replica.initialized) return LACKING;
      const own = logs.get(replica)?.get(key);
      if (own !== undefined) {
        const has = isExact ? hasEntry(world, replica, own.entry) : 'yes';
        return { value: own.value, has, isDeleted: own.value === null };
      }
      const old = older.get(replica)?.get(key);
      return { ...LACKING, value: old === undefined ? dataAt(state, key) : old };
    },
  };
}

/** A transactional key shows the newest committed value that the store has applied. */
function txnKeys(world: World, state: RegionState, replicas: readonly Replica[]): Source {
  const furthest = furthestBy(replicas, ({ applied }) => applied);
  const stores = new Map(
    replicas.map(({ store }) => {
      const rows = world.transactions.versions[store] ?? [];
      return [store, new Map(rows.map((row) => [row.key, row]))];
    }),
  );
  const keys = new Set([...stores.values()].flatMap((rows) => [...rows.keys()]));
  const recent = new Map<Bytes, number>();
  for (const key of keys) if (holds(state, 'txn', key)) recent.set(key, 0);
  for (const { index, content } of furthest.log.entries)
    if (content.type === 'txn' && content.does === 'prewrite')
      for (const key of content.keys) if (recent.has(key)) recent.set(key, index);
  return {
    space: 'txn',
    recent,
    applied: [],
    furthest,
    held({ store, initialized }, key) {
      const row = stores.get(store)?.get(key);
      if (row === undefined || !initialized) return LACKING;
      const value = newestValue(row);
      const isDeleted = value === null && row.writes.some((each) => each.writeType === 'Delete');
      return { value, has: 'yes', isDeleted };
    },
  };
}
