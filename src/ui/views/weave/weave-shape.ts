// What changes seldom in All Regions: which rows and columns there are, which Regions ask for attention, and what stands in
// heads, flags and links. Plain data, made from a world.

import { evictedStores } from '../../../projections/pd/evicted-stores.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { t, perLanguage } from '../../../language/translate.ts';
import { alarmsOf } from '../../../projections/status/alarms.ts';
import { transactionsInSight } from '../../../projections/transactions/transaction.ts';
import { linkSquares } from '../../../projections/network/link.ts';
import { mergesInSight, regionsInSight } from '../../../projections/pd/merge.ts';
import { heldKeys } from '../../../projections/transactions/key-home.ts';
import {
  countsOf,
  groupsOf,
  mapRegions,
  regionAt,
  splitsUnderWay,
  writingGroup,
  type MappedRegion,
  type SplitUnderWay,
} from '../../../projections/cluster/region-map.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import { outWords, weaveSentence, wordedAlarm } from '../../../projections/status/alarm-words.ts';
import { clock, nodeName, shown } from '../../../projections/state/format.ts';
import type { StableWorld, World } from '../../../projections/state/world.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { seamsOf } from '../merge/merge-model.ts';
import { MOST_THREADS, threadsOf } from './thread-model.ts';

/** PD calls a store that is being emptied Offline although it still runs, which misleads a newcomer. */
const STATE_WORDS: Readonly<Record<string, () => string>> = {
  Offline: () => t('Retiring'),
  Tombstone: () => t('Retired'),
};

export interface RegionHead {
  readonly id: RegionId;
  readonly from: string | null;
  readonly to: string | null;
  /** `epoch 4`, or which side of a tear can write. */
  readonly epoch: string;
  readonly writer: string | null;
  /** Where a split or a merge is under way: what becomes of the part, short and long. */
  readonly split: readonly [string, string] | null;
}

export interface StoreHead {
  readonly node: NodeId;
  readonly name: string;
  readonly out: readonly [string, string] | null;
  /** Where PD knows that it stands: short, and in full. Null: nowhere in particular. */
  readonly place: readonly [string, string] | null;
  /** What PD calls it, where it is not simply up; its node may run all the same. */
  readonly state: string | null;
  readonly leads: string;
  readonly replicas: string;
}

export type WeaveShape = ReturnType<typeof weaveShape>;

/** A key of a Region. */
export interface LockMark {
  readonly region: RegionId;
  readonly key: string;
  /** The key itself, since `key` is escaped and cut. */
  readonly bytes: Bytes;
  /** Which of the two key spaces it is of. */
  readonly space: 'raw' | 'txn';
}

/** A key that is locked, by whom, and the stores that have applied the lock. */
export interface LockedKey extends LockMark {
  readonly startTs: number;
  /** `A`; empty where the transaction is too old to be known. */
  readonly holder: string;
  readonly stores: readonly NodeId[];
}

/** More locks are not marked one by one. */
const LOCKS = 400;

/** Above this, heads say only what they have room for. */
const MANY = 40;

export function weaveShape(world: World, now: Micros) {
  const grid = gridOf()(world);
  const alarms = alarmsOf(world, now);
  return {
    ...grid,
    links: linkSquares(world, grid.groups.flat(), now),
    flags: alarms.map((alarm) => wordedAlarm(world, alarm)),
    sentence: weaveSentence(world, alarms),
  };
}

/** The part that neither time nor messages change. */
const gridOf = perLanguage(() =>
  untilChange((world) => {
    const regions = regionsInSight(world);
    const groups = groupsOf(world);
    const splits = splitsUnderWay(world, mapRegions(world));
    return {
      groups,
      regions: headsOf(world, regions, { groups, splits, count: regions.length }),
      stores: groups.flat().map((store) => storeHead(world, store)),
      /** Since when the network is torn, and how many links are cut; null where it is whole. */
      torn: tornOf(world, groups),
      /** Splits that some stores have applied and others have not: the right part, and who has applied it. */
      cuts: splits.map(({ right, applied }) => ({ region: right.id, rows: applied })),
      seams: seamsOf(world),
      /** Keys that hold something, where they are few. */
      keys: regions.length > 12 ? [] : keysOf(world, regions),
    };
  }),
);

export type LockShape = ReturnType<typeof lockShape>;

/** Transactions and locks: with many of them something changes all the time, and only what shows them is drawn again. */
export function lockShape(world: World, now: Micros) {
  const regions = regionsInSight(world);
  const locks = locksOf(world);
  const under = threadsOf(world, now, regions);
  return {
    /** Transactions under way, the most urgent first, and how many are not among them. */
    ...under,
    locks,
    /** Where the Regions of their keys are: stores by Region. */
    homes: homesOf(regions, [...under.threads.flatMap(({ knots }) => knots), ...locks]),
  };
}

/** How many of them ask for a row. */
export const threadCount = (world: World, now: Micros): number =>
  Math.min(MOST_THREADS, transactionsInSight(world, now).length);

function homesOf(
  regions: readonly MappedRegion[],
  keys: readonly { readonly region: RegionId }[],
): Readonly<Record<RegionId, readonly NodeId[]>> {
  if (regions.length > MANY) return {};
  const held = new Set(keys.map(({ region }) => region));
  return Object.fromEntries(
    regions.filter(({ id }) => held.has(id)).map(({ id, stores }) => [id, stores]),
  );
}

function locksOf(world: World): LockedKey[] {
  const found = new Map<string, { region: RegionId; startTs: number; stores: NodeId[] }>();
  for (const [store, versions] of Object.entries(world.transactions.versions))
    for (const { key, region, lock } of versions) {
      if (lock === null) continue;
      const known = found.get(key);
      if (known !== undefined) known.stores.push(store);
      else if (found.size < LOCKS)
        found.set(key, { region, startTs: Number(lock.startTs), stores: [store] });
    }
  const names = new Map(world.transactions.list.map(({ startTs, name }) => [startTs, name]));
  return [...found].map(([key, lock]) => ({
    ...lock,
    key: shown(key),
    bytes: key,
    space: 'txn',
    holder: names.get(lock.startTs) ?? '',
  }));
}

function tornOf(world: StableWorld, groups: readonly (readonly NodeId[])[]) {
  if (groups.length < 2) return null;
  const group = (node: NodeId) => groups.findIndex((each) => each.includes(node));
  const cut = Object.values(world.links).filter(
    (link) =>
      link.cut &&
      group(link.from) >= 0 &&
      group(link.to) >= 0 &&
      group(link.from) !== group(link.to),
  );
  const since = Math.max(0, ...cut.map(({ cutSince }) => cutSince ?? 0));
  return { since: clock(since), links: cut.length };
}

/** Of more keys than this none is marked. */
const KEYS = 600;

function keysOf(world: StableWorld, regions: readonly MappedRegion[]): LockMark[] {
  const held = heldKeys(world);
  if (held.size > KEYS) return [];
  return [...held].flatMap(([encoded, { space, key }]): LockMark[] => {
    // Not what a store says: one that has not applied a split yet counts its keys for the whole Region.
    const region = regionAt(regions, encoded);
    return region === null ? [] : [{ region, key: shown(key), bytes: key, space }];
  });
}

interface HeadInput {
  readonly groups: readonly (readonly NodeId[])[];
  readonly splits: readonly SplitUnderWay[];
  readonly count: number;
}

const plainHeads = perLanguage(() => new WeakMap<readonly MappedRegion[], readonly RegionHead[]>());

/** Without a partition, a split or a merge, the heads follow from the map alone. The same list needs no comparing. */
function headsOf(
  world: StableWorld,
  regions: readonly MappedRegion[],
  input: HeadInput,
): readonly RegionHead[] {
  const make = () => regions.map((region) => headOf(world, region, input));
  if (input.groups.length > 1 || input.splits.length + mergesInSight(world).length > 0)
    return make();
  const heads = plainHeads().get(regions) ?? make();
  plainHeads().set(regions, heads);
  return heads;
}

function headOf(world: StableWorld, region: MappedRegion, input: HeadInput): RegionHead {
  const { id, from, to } = region;
  const { version } = region.region.epoch;
  const right = input.splits.find((split) => split.right.id === id);
  const left = input.splits.some((split) => split.left.id === id);
  const kept = right === undefined ? '' : `${right.before} → ${version}`;
  return {
    id,
    from,
    to,
    epoch: t('epoch {version}', { version }),
    writer: input.count > MANY ? null : writerWord(world, region, input.groups),
    split:
      right !== undefined
        ? [kept, t('keeps its id, {kept}', { kept })]
        : left
          ? [t('new'), t('new, epoch {version}', { version })]
          : mergeHead(world, region),
  };
}

function mergeHead(world: StableWorld, { id, region }: MappedRegion): RegionHead['split'] {
  const mark = mergesInSight(world).find(
    ({ source, target }) => source.id === id || target.id === id,
  );
  if (mark === undefined) return null;
  const isSource = mark.source.id === id;
  const keys = [...heldKeys(world).keys()].filter((key) => regionHolds(region, key));
  return isSource
    ? [
        t('source'),
        t('{count, plural, one {# key} other {# keys}}, goes away', { count: keys.length }),
      ]
    : [
        t('target'),
        t('{count, plural, one {# key} other {# keys}}, takes over', { count: keys.length }),
      ];
}

function writerWord(
  world: StableWorld,
  mapped: MappedRegion,
  groups: readonly (readonly NodeId[])[],
): string | null {
  if (groups.length < 2) return null;
  const group = writingGroup(world, mapped.id, groups);
  if (group === null) return 'nobody';
  if (groups.length > 2) return nodeName(groups[group]?.[0] ?? '');
  return group === 0 ? 'above' : 'below';
}

function storeHead(world: StableWorld, node: NodeId): StoreHead {
  const { leads, replicas } = countsOf(world, node);
  const store = world.pd.stores[Number(node.slice(1))];
  const labels = store?.labels ?? [];
  const evicted = evictedStores(world).has(Number(node.slice(1))) ? t('evicted') : null;
  // Untranslated: this is TiKV’s identifier.
  const isUp = store === undefined || store.state === 'Up';
  return {
    node,
    name: nodeName(node),
    out: outWords(world, node),
    place:
      labels.length === 0
        ? null
        : [
            labels.map(({ value }) => value).join(' '),
            labels.map(({ key, value }) => `${key} ${value}`).join(', '),
          ],
    state: isUp ? evicted : (STATE_WORDS[store.state]?.() ?? store.state),
    leads: t('{leads, plural, =0 {no leaders} one {# leader} other {# leaders}}', { leads }),
    replicas: t('{count, plural, one {# replica} other {# replicas}}', { count: replicas }),
  };
}
