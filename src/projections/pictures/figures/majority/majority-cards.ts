// Builds the content of each store's card in the Majority figure.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros, NodeId, PeerId, RegionId } from '../../../../tikv/ids.ts';
import type { StoreState } from '../../../../tikv/pd/message.ts';
import { zoneOf } from '../../../topics/cluster/zone.ts';
import { isAlive, leaderOf, storesOf } from '../../../topics/cluster/selectors.ts';
import { canTalk } from '../../../topics/cluster/reach.ts';
import { mapped } from '../../../topics/cluster/region-map.ts';
import { storeStatus } from '../../../topics/cluster/store-status.ts';
import { lastIndexOf } from '../../../topics/raft/entry-state.ts';
import { detailedStatusOf, type DetailedStatus } from '../../../topics/raft/replica-status.ts';
import { hasEntry } from '../../../topics/raft/writes.ts';
import type { Replica } from '../../../state/raft.ts';
import { linkKey } from '../../../state/world.ts';
import type { FigureRun } from '../kit/run.ts';
import type { LoggedPut } from './majority-groups.ts';
import { hidesValue, putIn } from '../kit/entry-put.ts';
import type { MapKey } from '../../../topics/pd/ordered-map.ts';
import type { EntryContent } from '../../../../tikv/raftstore/event.ts';
import { storeValueOf } from '../kit/store-data.ts';

/** A store's newest value for the key: `open` if uncommitted, `missed` if the store lacks the last committed write. */
export interface ValueCopy {
  readonly value: Bytes | null;
  readonly state: 'current' | 'open' | 'missed';
}

export interface StoreCard {
  readonly store: NodeId;
  /** `vacant` means that the store has no replica, and `tombstone` that it has deleted its replica. */
  readonly status: DetailedStatus | 'destroyed' | 'vacant' | 'tombstone';
  readonly isCutOff: boolean;
  /** The leader, if this store cannot reach it. If there is no leader, any running member that this store cannot reach. */
  readonly cannotReach: NodeId | null;
  /** The other running stores in the figure that this store can reach, or null while this store is down. */
  readonly reaches: readonly NodeId[] | null;
  /** The result of the store's newest consistency check against the leader's hash. */
  readonly check: { readonly hash: number; readonly isEqual: boolean } | null;
  readonly isInstalling: boolean;
  readonly peer: PeerId | null;
  /** The store's newest value for the figure's key. */
  readonly copy: ValueCopy | null;
  readonly zone: string | null;
  /** The latency from the leader to this store. */
  readonly delay: Micros | null;
  /** The store's state according to PD. */
  readonly atPd: StoreState | null;
}

/** Returns the value that an entry puts into this key, or null if it puts none. */
function valuePut(content: EntryContent, { space, key }: MapKey): Bytes | null {
  const put = putIn(content);
  return put?.space === space && put.key === key ? put.value : null;
}

/** Finds a raw key's last applied value in the journal, because a snapshot or compaction may have removed its entry. */
function appliedValue(
  { records }: FigureRun,
  { region, applied }: Replica,
  key: MapKey,
): Bytes | null {
  const terms = new Map<number, number>();
  let newest: { index: number; value: Bytes } | null = null;
  for (const { event } of records.toReversed()) {
    if (event.type === 'raftstore/applied' && event.region === region)
      terms.set(event.index, event.term);
    if (event.type !== 'raftstore/entries-taken' || event.region !== region) continue;
    for (const { index, term, content } of event.entries) {
      const value = valuePut(content, key);
      if (value === null || terms.get(index) !== term) continue;
      if (index <= applied && index > (newest?.index ?? 0)) newest = { index, value };
    }
  }
  return newest?.value ?? null;
}

function copyOf(
  run: FigureRun,
  replica: Replica,
  key: MapKey,
  committed: LoggedPut | null,
): ValueCopy {
  const { world } = run;
  const last = lastIndexOf(world, replica);
  const newest = replica.log.entries.findLast(
    ({ index, content }) =>
      index <= last && (valuePut(content, key) !== null || hidesValue(content, key)),
  );
  const value = newest === undefined ? null : valuePut(newest.content, key);
  const wanted = committed?.space === key.space && committed.key === key.key ? committed : null;
  if (newest !== undefined && value !== null) {
    const isWanted = newest.index === wanted?.index && newest.term === wanted.term;
    if (isWanted) return { value, state: 'current' };
    if (newest.index < (wanted?.index ?? 0)) return { value, state: 'missed' };
    return { value, state: hasEntry(world, replica, newest) === 'yes' ? 'current' : 'open' };
  }
  if (wanted !== null && replica.applied >= wanted.index)
    return { value: wanted.value, state: 'current' };
  // A transaction may have changed a transactional key, and only the store's versions have that value.
  const applied =
    key.space === 'txn' ? storeValueOf(world, replica, key).value : appliedValue(run, replica, key);
  return {
    value: applied === false ? null : applied,
    state: wanted === null ? 'current' : 'missed',
  };
}

function statusWithoutReplica({ world, records }: FigureRun, region: RegionId, store: NodeId) {
  if (!isAlive(world, store)) return 'down';
  const hasDeleted = records.some(
    ({ id, event }) =>
      event.type === 'raftstore/peer-destroyed' &&
      event.region === region &&
      event.reason !== 'unused' &&
      id.node === store,
  );
  return hasDeleted ? 'tombstone' : 'vacant';
}

function checkOf({ records }: FigureRun, region: RegionId, store: NodeId): StoreCard['check'] {
  const event = records.findLast(
    (each) =>
      each.event.type === 'raftstore/hash-verified' &&
      each.event.region === region &&
      each.id.node === store,
  )?.event;
  if (event?.type !== 'raftstore/hash-verified') return null;
  return { hash: event.hash, isEqual: event.hash === event.leaderHash };
}

interface CardsOptions {
  readonly region: RegionId;
  /** Whether stores without a replica get a card too. */
  readonly hasAll: boolean;
  readonly key: MapKey | null;
  readonly committed: LoggedPut | null;
}

export function cardsOf(
  run: FigureRun,
  { region, hasAll, key, committed }: CardsOptions,
): StoreCard[] {
  const { world } = run;
  const regionMeta = world.regions[region]?.region;
  const members = regionMeta === undefined ? null : mapped(regionMeta).stores;
  const leader = leaderOf(world, region)?.store ?? null;
  const running = (members ?? []).filter((store) => storeStatus(world, store).kind === 'running');
  const needed = leader === null ? running : [leader];
  const isShown = (store: NodeId): boolean =>
    hasAll ||
    (members?.includes(store) ?? true) ||
    world.replicas[store]?.[region]?.role === 'leader';
  const stores = storesOf(world).filter(isShown);
  const alive = stores.filter((store) => isAlive(world, store));
  return stores.map((store) => {
    const { kind } = storeStatus(world, store);
    const replica = kind === 'destroyed' ? undefined : world.replicas[store]?.[region];
    const status = replica
      ? detailedStatusOf(world, replica)
      : statusWithoutReplica(run, region, store);
    const isLed = leader !== null && leader !== store;
    const unreachable = needed.find((other) => other !== store && !canTalk(world, other, store));
    const hasCopy = replica?.initialized === true && key !== null;
    return {
      store,
      status: kind === 'destroyed' ? kind : status,
      isCutOff: kind === 'cut-off',
      cannotReach: kind === 'running' ? (unreachable ?? null) : null,
      reaches: alive.includes(store)
        ? alive.filter((other) => other !== store && canTalk(world, other, store))
        : null,
      check: replica === undefined ? null : checkOf(run, region, store),
      isInstalling: alive.includes(store) && Boolean(replica?.installing),
      peer: replica?.peer ?? null,
      copy: hasCopy ? copyOf(run, replica, key, committed) : null,
      zone: zoneOf(world, store),
      delay: isLed ? (world.links[linkKey(leader, store)]?.latency ?? null) : null,
      atPd: Object.values(world.pd.stores).find(({ node }) => node === store)?.state ?? null,
    };
  });
}
