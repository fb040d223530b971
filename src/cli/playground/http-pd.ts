// Implements PD's HTTP API. The responses match the console's pd-ctl output, but use the addresses and keys that programs
// see over gRPC. (PD: server/api)

import { bytesOfHex, type Bytes } from '../../base/bytes.ts';
import { configJson } from '../../lab/pd-ctl/pd-config-json.ts';
import {
  oneRegionJson,
  oneStoreJson,
  print,
  regionsJson,
  storesJson,
} from '../../lab/pd-ctl/pd-json.ts';
import { healthJson, leaderJson, membersJson } from '../../lab/pd-ctl/pd-members.ts';
import type { PdNotation } from '../../lab/pd-ctl/pd-notation.ts';
import { operatorsJson } from '../../lab/pd-ctl/pd-operator-json.ts';
import { OPERATOR_WORDS, regionsBetween } from '../../lab/pd-ctl/pd-select.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { storeCounts } from '../../projections/state/pd.ts';
import { linkKey, type World } from '../../projections/state/world.ts';
import { storeNode, type NodeId, type StoreId } from '../../tikv/ids.ts';
import { decodeBytes } from '../../tikv/kv/memcomparable.ts';
import type { StoreInfo } from '../../tikv/pd/message.ts';
import { keyOfBound, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { nodeAddress } from './call.ts';
import { boundOnWire, endInEngine, reachesInto, startInEngine } from './key-spaces.ts';
import { Unavailable } from './playground-cluster.ts';
import { TIKV_VERSION } from './pd-calls.ts';
import { unsupported } from './wire/codec.ts';
import {
  HttpRefusal,
  NotFound,
  type HttpApi,
  type HttpCall,
  type HttpRoute,
} from './http-server.ts';
import { pdRegionSize, pdSize, tikvDuration } from './http-units.ts';

const PREFIX = '/pd/api/v1/';

type Answer = (world: World, call: HttpCall) => string;

const ANSWERS: Readonly<Record<string, Answer>> = {
  stores,
  'store/ID': storeById,
  regions,
  'region/id/ID': regionById,
  'region/key/KEY': regionByKey,
  members: (world, call) => membersJson(world, notationOf(call)),
  leader: (world, call) => leaderJson(world, notationOf(call)),
  health: (world, call) => healthJson(world, notationOf(call)),
  version: () => print({ version: `v${TIKV_VERSION}` }),
  config: (world, call) => configJson(world, null, notationOf(call)),
  operators,
  'min-resolved-ts': minResolvedTs,
};

export const PD_API: HttpApi = {
  routes: Object.fromEntries(
    Object.entries(ANSWERS).map(([path, answer]) => [PREFIX + path, atLeader(answer)]),
  ),
  help: () => `Path not found. Under ${PREFIX}, Loom has ${Object.keys(ANSWERS).join(', ')}.`,
};

/** Wraps a route so that PD's leader answers it. Unlike gRPC calls, HTTP requests to a follower are forwarded. */
function atLeader(answer: Answer): HttpRoute {
  return (call) => {
    const { world } = call.live.lab;
    const leader = pdLeader(world);
    const isCut = (from: NodeId, to: NodeId): boolean =>
      world.links[linkKey(from, to)]?.cut === true;
    if (leader === null || isCut(call.node, leader) || isCut(leader, call.node))
      throw new Unavailable('[PD:apiutil:ErrRedirectNoLeader]redirect finds no leader');
    return answer(world, { ...call, node: leader });
  };
}

/** Defines how responses format addresses, keys and sizes. Without `space`, each bound uses its own key space's format. */
function notationOf(call: HttpCall, space: KeySpace | null = null): PdNotation {
  const urlOf = (member: NodeId): string => `http://${nodeAddress(call, member)}`;
  return {
    clusterId: call.origin,
    memberUrls: (member) => ({ peer: urlOf(member), client: urlOf(member) }),
    storeFields: (store) => storeFields(call, store),
    bound: (bound) => boundOnWire(space ?? keyOfBound(bound)?.space ?? 'raw', bound),
    diskSize: pdSize,
    regionSize: pdRegionSize,
    flag: String,
  };
}

function idOf(text: string): number {
  if (/^\d{1,20}$/.test(text)) return Number(text);
  throw new HttpRefusal(400, 'An id must be a whole number, such as 1.');
}

/** The values of a query parameter, which may be repeated. */
function choices<Word extends string>(
  { query }: HttpCall,
  name: string,
  words: readonly Word[],
): Word[] {
  return query.getAll(name).map((value) => {
    const word = words.find((each) => each === value);
    if (word === undefined)
      throw new HttpRefusal(400, `The parameter ${name} must be one of: ${words.join(', ')}.`);
    return word;
  });
}

/** Returns the store's metapb.StoreState number. In that enum, a store that is down still counts as Up. */
function stateNumber({ state }: StoreInfo): number {
  if (state === 'Tombstone') return 2;
  return state === 'Offline' ? 1 : 0;
}

function storeFields(call: HttpCall, store: StoreInfo): object {
  const state = stateNumber(store);
  return {
    address: nodeAddress(call, storeNode(store.id)),
    // PD omits the state when it is 0.
    state: state === 0 ? undefined : state,
    version: TIKV_VERSION,
    status_address: nodeAddress(call, storeNode(store.id), 'status'),
    // metapb.NodeState lists the same states as StoreState, but starts with an extra one, Preparing.
    node_state: state + 1,
  };
}

function stores(world: World, call: HttpCall): string {
  const requested = choices(call, 'state', ['0', '1', '2']).map(Number);
  const states = requested.length === 0 ? [0, 1] : requested;
  const ids = Object.values(world.pd.stores)
    .filter((store) => states.includes(stateNumber(store)))
    .map(({ id }) => id);
  return storesJson(world, ids, notationOf(call));
}

function storeById(world: World, call: HttpCall): string {
  const id = idOf(call.argument);
  if (world.pd.stores[id] === undefined)
    throw new NotFound(`[PD:core:ErrStoreNotFound]store ${call.argument} not found`);
  return oneStoreJson(world, id, notationOf(call));
}

const spaceParam = (call: HttpCall): KeySpace | null =>
  choices(call, 'space', ['raw', 'txn'])[0] ?? null;

const noRegion = ({ argument }: HttpCall): NotFound =>
  new NotFound(`[PD:region:ErrRegionNotFound]region ${argument} not found`);

function regions(world: World, call: HttpCall): string {
  const space = spaceParam(call);
  const from = space === null ? '' : startInEngine(space, '');
  const to = space === null ? '' : endInEngine(space, '');
  return regionsJson(world, regionsBetween(from, to, Infinity)(world), notationOf(call, space));
}

function regionById(world: World, call: HttpCall): string {
  const id = idOf(call.argument);
  if (id === 0) throw new HttpRefusal(400, '[PD:region:ErrRegionInvalidID]invalid region id');
  const space = spaceParam(call);
  const region = world.pd.regions[id]?.region;
  if (region === undefined || (space !== null && !reachesInto(space, region))) throw noRegion(call);
  return oneRegionJson(world, id, notationOf(call, space));
}

function regionByKey(world: World, call: HttpCall): string {
  const key = keyOf(call);
  const space = spaceParam(call) ?? (decodeBytes(key) === null ? 'raw' : 'txn');
  const bound = startInEngine(space, key);
  const [id] = regionsBetween(bound, `${bound}\0`, 1)(world);
  if (id === undefined) throw noRegion(call);
  return oneRegionJson(world, id, notationOf(call, space));
}

/** Decodes a key by hand, because `decodeURIComponent` accepts only UTF-8. As in PD, `+` means a space. */
function keyOf({ argument, query }: HttpCall): Bytes {
  if (query.get('format') === 'hex') return fromHex(argument);
  return argument
    .replaceAll('+', ' ')
    .replace(/%(.{0,2})/g, (_, digits: string) => fromHex(digits.padEnd(2)));
}

function fromHex(digits: string): Bytes {
  const bytes = bytesOfHex(digits);
  if (bytes !== null) return bytes;
  throw new HttpRefusal(400, 'A byte needs two hexadecimal digits, as in a%FF or 61FF?format=hex.');
}

function operators(world: World, call: HttpCall): string {
  if (call.query.has('object'))
    throw new HttpRefusal(400, unsupported('operators as objects').message);
  const kinds = choices(call, 'kind', OPERATOR_WORDS);
  return operatorsJson(world, kinds.length === 0 ? [null] : kinds);
}

/**
 * No transaction can still commit at or before this timestamp. Each store reports its lowest safe-ts, so an open lock,
 * a lagging replica or an unavailable Region holds it back. The cluster's value never falls, but as in PD, one store's
 * can when it gains a replica.
 */
function minResolvedTs({ pd, settings }: World, call: HttpCall): string {
  const scope = call.query.get('scope') ?? '';
  const storeIds = scope === '' || scope === 'cluster' ? null : scope.split(',').map(idOf);
  const ids = storeIds ?? Object.values(pd.stores).map(({ id }) => id);
  const { minResolvedTs: ts, resolvedTsByStore } = call.housekeeping;
  // As in PD, a store that leads no Region does not limit the minimum resolved timestamp.
  const tsOf = (id: StoreId): number =>
    storeCounts(pd, id).leaders > 0 ? Math.max(ts, resolvedTsByStore.get(id) ?? 0) : Infinity;
  const digits = (each: number): string => `${call.codec.outward(each)}`;
  const json = print({
    is_real_time: true,
    min_resolved_ts: digits(storeIds === null ? ts : Math.min(...storeIds.map(tsOf))),
    persist_interval: tikvDuration(settings['raftstore.pd-store-heartbeat-tick-interval']),
    stores_min_resolved_ts:
      scope === '' ? null : Object.fromEntries(ids.map((id) => [id, digits(tsOf(id))])),
  });
  // Unquote the timestamps. PD sends them as 64-bit JSON numbers, which `JSON.stringify` cannot produce.
  return json.replace(/: "(\d+)"/g, ': $1');
}
