// Prints stores and Regions in pd-ctl's JSON format, for console lines that begin with `pd-ctl`. (PD:
// pkg/response/{store,region}.go, pkg/statistics/hot_regions_stat.go)

import { hexOf, type Bytes } from '../../base/bytes.ts';
import type { RegionId, StoreId } from '../../tikv/ids.ts';
import type { Peer } from '../../tikv/raftstore/region.ts';
import { storeCounts } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';
import { CONSOLE_NOTATION, type PdNotation } from './pd-notation.ts';
import type { FlowKind } from '../../tikv/pd/hot-cache.ts';
import { hotRegions, replicaLoad, storeFlow } from './pd-select.ts';

export const print = (value: unknown): string => JSON.stringify(value, null, 2);

/** Formats a key in uppercase hexadecimal, as pd-ctl does. */
export const hex = (bytes: Bytes): string => hexOf(bytes).toUpperCase();

/** The numeric values of metapb.PeerRole. PD omits the value for a voter, because it is 0. */
const ROLES = { Voter: undefined, Learner: 1, IncomingVoter: 2, DemotingVoter: 3 };

const peerJson = ({ id, storeId, role }: Peer) => ({
  id,
  store_id: storeId,
  role: ROLES[role],
  role_name: role,
  ...(role === 'Learner' ? { is_learner: true } : {}),
});

function regionJson({ pd }: World, id: RegionId, notation: PdNotation) {
  const pdRegion = pd.regions[id];
  if (pdRegion === undefined) return null;
  const { region, leader } = pdRegion;
  const flow = pd.flow[id];
  const { pending = [], down = [] } = flow ?? {};
  const peersOn = (stores: readonly StoreId[]) =>
    region.peers.filter(({ storeId }) => stores.includes(storeId)).map(peerJson);
  return {
    id,
    start_key: hex(notation.bound(region.startKey)),
    end_key: hex(notation.bound(region.endKey)),
    epoch: { conf_ver: region.epoch.confVer, version: region.epoch.version },
    peers: region.peers.map(peerJson),
    leader: peerJson(leader),
    ...(down.length === 0 ? {} : { down_peers: peersOn(down).map((peer) => ({ peer })) }),
    ...(pending.length === 0 ? {} : { pending_peers: peersOn(pending) }),
    written_bytes: flow?.writtenBytesRate ?? 0,
    read_bytes: flow?.readBytesRate ?? 0,
    written_keys: flow?.writtenKeysRate ?? 0,
    read_keys: flow?.readKeysRate ?? 0,
    approximate_size: notation.regionSize(flow?.approximateSize ?? 0),
    approximate_keys: flow?.approximateKeys ?? 0,
  };
}

export const oneRegionJson = (
  world: World,
  id: RegionId,
  notation: PdNotation = CONSOLE_NOTATION,
): string => print(regionJson(world, id, notation));

export const regionsJson = (
  world: World,
  ids: readonly RegionId[],
  notation: PdNotation = CONSOLE_NOTATION,
): string =>
  print({ count: ids.length, regions: ids.map((id) => regionJson(world, id, notation)) });

function storeJson({ pd }: World, id: StoreId, notation: PdNotation) {
  const store = pd.stores[id];
  const stats = pd.stats[id];
  const { regions, leaders } = storeCounts(pd, id);
  return {
    store: {
      id,
      ...(store && notation.storeFields(store)),
      ...(store?.labels.length ? { labels: store.labels } : {}),
      state_name: store?.state,
    },
    status: {
      ...(stats && {
        capacity: notation.diskSize(stats.capacityBytes),
        available: notation.diskSize(stats.availableBytes),
        used_size: notation.diskSize(stats.usedBytes),
      }),
      leader_count: leaders,
      region_count: regions,
      ...(stats && {
        ...(stats.slowScore !== undefined && { slow_score: stats.slowScore }),
        sending_snap_count: stats.sendingSnapCount,
        receiving_snap_count: stats.receivingSnapCount,
      }),
    },
  };
}

export const oneStoreJson = (
  world: World,
  id: StoreId,
  notation: PdNotation = CONSOLE_NOTATION,
): string => print(storeJson(world, id, notation));

export function storesJson(
  world: World,
  ids: readonly StoreId[],
  notation: PdNotation = CONSOLE_NOTATION,
): string {
  const stores = ids.map((id) => storeJson(world, id, notation));
  return print({ count: stores.length, stores });
}

/** Prints each store's write and read rates per second. */
export function hotStoresJson(world: World): string {
  const rates = (name: keyof ReturnType<typeof storeFlow>) =>
    Object.fromEntries(
      Object.values(world.pd.stores).map(({ id }) => [id, storeFlow(world, id)[name]]),
    );
  return print({
    'bytes-write-rate': rates('writtenBytesRate'),
    'bytes-read-rate': rates('readBytesRate'),
    'keys-write-rate': rates('writtenKeysRate'),
    'keys-read-rate': rates('readKeysRate'),
  });
}

export function hotJson(
  world: World,
  { kind, stores }: { readonly kind: FlowKind; readonly stores: readonly StoreId[] },
): string {
  const hot = hotRegions(world, kind);
  const statsOf = (store: StoreId, isOn: (region: RegionId, store: StoreId) => boolean) => {
    const statistics = hot
      .filter(({ region }) => isOn(region, store))
      .map(({ region }) => {
        const { bytes, keys } = replicaLoad(world, region, store, kind);
        return { store_id: store, region_id: region, flow_bytes: bytes, flow_keys: keys };
      });
    return {
      total_flow_bytes: statistics.reduce((sum, each) => sum + each.flow_bytes, 0),
      total_flow_keys: statistics.reduce((sum, each) => sum + each.flow_keys, 0),
      regions_count: statistics.length,
      statistics,
    };
  };
  const byStore = (isOn: (region: RegionId, store: StoreId) => boolean) =>
    Object.fromEntries(
      Object.values(world.pd.stores)
        .filter(({ id }) => stores.length === 0 || stores.includes(id))
        .map(({ id }) => [id, statsOf(id, isOn)]),
    );
  const peers = (id: RegionId) => world.pd.regions[id]?.region.peers ?? [];
  return print({
    as_peer: byStore((region, store) => peers(region).some(({ storeId }) => storeId === store)),
    as_leader: byStore((region, store) => world.pd.regions[region]?.leader.storeId === store),
  });
}
