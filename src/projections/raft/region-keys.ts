// The newest keys of a Region, and what each store itself holds of them, in its log or else in its data.

import type { Bytes } from '../../base/bytes.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../tikv/raftstore/region.ts';
import { replicasOf } from '../cluster/questions.ts';
import type { RegionState } from '../state/cluster.ts';
import { newestValue } from '../state/mvcc.ts';
import type { Replica } from '../state/raft.ts';
import { rawRowsIn, rowAt, type RawRow } from '../state/stored.ts';
import { untilChange } from '../state/until-change.ts';
import type { World } from '../state/world.ts';
import { entriesAfter, loggedWrites } from './logged-writes.ts';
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
  /** The keys that may be followed, each with the index of the entry that wrote it last, or 0. */
  readonly recent: ReadonlyMap<Bytes, number>;
  /** How many keys the replica has besides those. */
  readonly countRest: (replica: Replica) => number;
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
  const candidates = sources.flatMap((source) =>
    Array.from(source.recent, ([key, index]) => ({ source, key, index })),
  );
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
    sources.reduce((sum, source) => sum + countOthers(source, replica, followed), 0),
  ]);
  return { followed, others: Object.fromEntries(others) };
}

function countOthers(
  { space, recent, countRest, held }: Source,
  replica: Replica,
  followed: readonly FollowedKey[],
): number {
  if (!replica.initialized) return 0;
  const shown = followed.filter((each) => each.space === space).map(({ key }) => key);
  let count = countRest(replica);
  for (const key of recent.keys())
    if (!shown.includes(key) && held(replica, key, false).value !== null) count += 1;
  return count;
}

const furthestBy = (replicas: readonly Replica[], rank: (replica: Replica) => number): Replica =>
  replicas.reduce((best, replica) => (rank(replica) > rank(best) ? replica : best));

/** After a split, a log still has writes to keys that now belong to the other Region. */
function holds({ region }: RegionState, space: KeySpace, key: Bytes): boolean {
  const isWhole = region.startKey === '' && region.endKey === '';
  return isWhole || regionHolds(region, boundOf(space, key));
}

function rawKeys(world: World, state: RegionState, replicas: readonly Replica[]): Source {
  const recent = new Map<Bytes, number>();
  const own = new Map(
    replicas.map((replica) => {
      const pages = replica.initialized ? world.stored[replica.store]?.raw : undefined;
      const log = loggedWrites(world, replica, entriesAfter(world, replica, 0));
      for (const [key, { entry }] of log)
        if (holds(state, 'raw', key)) recent.set(key, Math.max(entry.index, recent.get(key) ?? 0));
      return [replica, { log, rows: rawRowsIn(pages ?? [], state.region) }];
    }),
  );
  // Of the keys that have left the logs, those come first on which the stores differ.
  const all = [...own].flatMap(([{ initialized }, { rows }]) => (initialized ? [rows] : []));
  const isLagging = replicas.some(({ applied }) =>
    replicas.some(({ log }) => applied + 1 < log.firstKept),
  );
  const differs = ({ key, value }: RawRow): boolean =>
    all.some((rows) => rowAt(rows, key)?.value !== value);
  const older = [
    ...all.flatMap((rows) => (isLagging ? rows.filter(differs) : [])),
    ...all.flatMap((rows) => rows.slice(0, recent.size + KEYS_FOLLOWED)),
  ];
  for (const { key } of older) if (!recent.has(key)) recent.set(key, 0);
  return {
    space: 'raw',
    recent,
    countRest(replica) {
      const { rows } = own.get(replica)!;
      return rows.length - [...recent.keys()].filter((key) => rowAt(rows, key)).length;
    },
    furthest: furthestBy(replicas, (replica) => {
      const last = entriesAfter(world, replica, 0).at(-1);
      return last === undefined ? 0 : last.term * 1e9 + last.index;
    }),
    held(replica, key, isExact) {
      if (!replica.initialized) return LACKING;
      const { log, rows } = own.get(replica)!;
      const written = log.get(key);
      if (written === undefined) return { ...LACKING, value: rowAt(rows, key)?.value ?? null };
      const has = isExact ? hasEntry(world, replica, written.entry) : 'yes';
      return { value: written.value, has, isDeleted: written.value === null };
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
    countRest: () => 0,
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
