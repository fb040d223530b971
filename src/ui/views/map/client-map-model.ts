// A client's cached map beside the true one, row by row, and the calls of its newest request.

import { isPdGroup, pdLeader } from '../../../projections/cluster/pd-group.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { orderedMap, rangeWords, type MapKey } from '../../../projections/pd/ordered-map.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import type { CachedRegion, Operation, Try } from '../../../projections/state/clients.ts';
import { capital, clock, nodeName, plural, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { answerWords } from '../../../projections/clients/outcome-words.ts';
import { regionErrorWords } from '../../../projections/clients/region-error-words.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds, regionsOverlap, type Region } from '../../../tikv/raftstore/region.ts';

export interface Described {
  readonly id: RegionId;
  readonly range: string;
  /** The part of the epoch that splits raise. Stores check only this part of a client's request. */
  readonly version: number;
  readonly leader: NodeId | null;
}

export interface TrueRegion extends Described {
  readonly from: string | null;
  /** A few of its keys, with the requested one among them, and how many more there are. */
  readonly keys: readonly MapKey[];
  readonly more: number;
}

export interface CacheEntry extends Described {
  readonly state: 'same' | 'out of date' | 'wrong leader';
  /** The first and the last true Region that it overlaps, as row numbers. */
  readonly rows: readonly [number, number];
}

export interface Call {
  readonly kind: 'request' | 'failure' | 'outcome';
  readonly head: string;
  readonly detail: string;
  /** The row of the Region that it went to or came from; null: there is no such Region anymore. */
  readonly row: number | null;
  /** The Regions that a rejection sends back. */
  readonly regions: readonly { readonly id: RegionId; readonly range: string }[];
}

export interface ClientMap {
  readonly client: NodeId;
  readonly isUp: boolean;
  readonly regions: readonly TrueRegion[];
  readonly cache: readonly CacheEntry[];
  readonly pdKnows: string;
  readonly lookup: string;
  /** The key of the newest request, and the row of the Region that really holds it. */
  readonly sought: (MapKey & { readonly row: number; readonly op: number }) | null;
  readonly calls: readonly Call[];
}

const KEYS_SHOWN = 12;
const REGIONS_SHOWN = 3;

export function clientMapOf(world: World, client: NodeId): ClientMap {
  const map = orderedMap(world).regions;
  const described = map.flatMap(({ id }) => world.regions[id]?.region ?? []);
  const operation = newestRouted(world, client);
  const tries = retriesOf(operation?.tries ?? []);
  const last = tries.at(-1);
  const space = last?.type.startsWith('raw-') === true ? 'raw' : 'txn';
  const row = described.findIndex((each) => regionHolds(each, boundOf(space, last?.key ?? '')));
  const sought =
    operation && last && row >= 0
      ? ({ space, key: last.key, row, op: operation.op } as const)
      : null;
  const regions = map.map(({ entries, ...region }, i): TrueRegion => {
    const place = i === sought?.row ? entries.findIndex(({ key }) => key === sought.key) : 0;
    const start = Math.max(0, place + 1 - KEYS_SHOWN);
    const keys = entries.slice(start, start + KEYS_SHOWN).map(({ space, key }) => ({ space, key }));
    const { id, from, leader } = region;
    const version = described[i]?.epoch.version ?? 0;
    return {
      id,
      from,
      range: rangeWords(region),
      version,
      leader,
      keys,
      more: entries.length - keys.length,
    };
  });
  const rowOf = new Map(regions.map(({ id }, i) => [id, i]));
  const entryOf = ({ region, leader }: CachedRegion): CacheEntry => {
    const own = rowOf.get(region.id) ?? -1;
    const real = regions[own];
    const { version } = region.epoch;
    if (real?.version === version) {
      const state = leader === real.leader ? 'same' : 'wrong leader';
      return { id: real.id, range: real.range, version, leader, state, rows: [own, own] };
    }
    const overlaps = (each: Region) => regionsOverlap(each, region);
    const rows = [described.findIndex(overlaps), described.findLastIndex(overlaps)] as const;
    return { ...named(region), version, leader, state: 'out of date', rows };
  };
  return {
    client,
    isUp: world.nodes[client]?.status === 'up' || world.nodes[client]?.status === 'paused',
    regions,
    cache: Object.values(world.clients[client]?.cache ?? {})
      .map(entryOf)
      .toSorted((a, b) => a.rows[0] - b.rows[0]),
    pdKnows: pdWords(world, described),
    lookup: lookupWords(world, client),
    sought,
    calls: operation ? callsOf(world, operation, tries, rowOf) : [],
  };
}

const named = (region: Region) => ({ id: region.id, range: rangeWords(mapped(region)) });

/** The newest operation that has called a store, unless the map has changed since it ended. */
function newestRouted(world: World, client: NodeId): Operation | undefined {
  const { open = [], ended = [] } = world.clients[client] ?? {};
  const hasCalled = ({ tries }: Operation) => tries !== undefined;
  const done = ended.findLast(hasCalled);
  const splitAt = world.timeline.splits.at(-1)?.at ?? 0;
  return open.find(hasCalled) ?? ((done?.endedAt ?? 0) >= splitAt ? done : undefined);
}

/** The newest call, after the failed calls that it repeats. */
function retriesOf(tries: readonly Try[]): Try[] {
  const last = tries.at(-1);
  const alike = tries.filter(({ type, key }) => type === last?.type && key === last.key);
  return alike.slice(alike.findLastIndex((each) => each !== last && !each.failure) + 1);
}

function pdWords(world: World, regions: readonly Region[]): string {
  if (pdLeader(world) === null)
    return isPdGroup(world)
      ? 'It has no leader. Cached Regions still work.'
      : 'It is not running. Cached Regions still work.';
  const known = regions.filter(
    ({ id, epoch }) => world.pd.regions[id]?.region.epoch.version === epoch.version,
  ).length;
  if (known === 0) return 'It is waiting for a leader’s report.';
  if (known < regions.length) return `It knows ${known} of the ${regions.length} Regions so far.`;
  return known === 1 ? 'It knows the only Region.' : `It knows all ${plural(known, 'Region')}.`;
}

function lookupWords(world: World, client: NodeId): string {
  const asked = world.clients[client]?.askedPdAt ?? null;
  if (asked === null) return `${client} has not asked PD for a Region`;
  const isOlder = asked < (world.timeline.splits.at(-1)?.at ?? 0);
  return `${client} last asked PD ${isOlder ? 'before the split' : `at ${clock(asked)} s`}`;
}

const VERBS: Readonly<Record<string, string>> = {
  'raw-get': 'Read',
  get: 'Read',
  'batch-get': 'Read',
  'raw-put': 'Write',
  'raw-delete': 'Delete',
  'raw-scan': 'Scan from',
  scan: 'Scan from',
  'raw-batch-get': 'Read',
  'raw-batch-put': 'Write',
  'raw-batch-delete': 'Delete',
  'raw-delete-range': 'Delete from',
  'raw-cas': 'Compare and swap',
};

function requestOf({ request }: Operation, { type, key }: Try): string {
  const value = request.type === 'put' ? ` = ${shown(request.value)}` : '';
  return `${VERBS[type] ?? capital(type.replaceAll('-', ' '))} ${keyWord(key)}${value}`;
}

export const keyWord = (key: Bytes): string => (key === '' ? '(start)' : shown(key));

/** The last two calls, and what came back. */
function callsOf(
  world: World,
  operation: Operation,
  tries: readonly Try[],
  rowOf: ReadonlyMap<RegionId, number>,
): Call[] {
  const calls = tries.slice(-2).flatMap((tried): Call[] => {
    const { region, version, store, call } = tried;
    const row = rowOf.get(region) ?? null;
    const isHeld = world.flights.some(
      ({ from, heldAt, message }) =>
        heldAt !== null && from === operation.client && 'id' in message && message.id === call,
    );
    const detail = `${isHeld ? 'held on its way ' : ''}to ${nodeName(store)}: Region ${region}, epoch ${version}`;
    const request = {
      kind: 'request',
      head: requestOf(operation, tried),
      detail,
      row,
      regions: [],
    } as const;
    const failure = failureOf(tried);
    return failure === null ? [request] : [request, { kind: 'failure', row, ...failure }];
  });
  const { outcome } = operation;
  if (outcome === null) return calls;
  const nth = ['first', 'second', 'third'][tries.length - 1];
  const how = `${nth === undefined ? 'After several tries' : `On the ${nth} try`}, ${tries.every(({ cached }) => cached) ? 'without' : 'after'} asking PD`;
  const answer = answerWords(outcome, operation.setback);
  const isValue = outcome.status === 'ok' && outcome.result.type === 'get';
  const head = isValue ? `Answer: ${answer}` : capital(answer);
  return [
    ...calls,
    { kind: 'outcome', head, detail: outcome.status === 'ok' ? how : '', row: null, regions: [] },
  ];
}

function failureOf({ failure, store }: Try): Pick<Call, 'head' | 'detail' | 'regions'> | null {
  if (failure === undefined) return null;
  const name = nodeName(store);
  switch (failure.type) {
    case 'unreachable':
    case 'timed-out':
      return { head: `${name} does not answer`, detail: '', regions: [] };
    case 'EpochNotMatch': {
      const all = failure.currentRegions.toSorted((a, b) => (a.startKey < b.startKey ? -1 : 1));
      const more = all.length - REGIONS_SHOWN;
      const regions = all.slice(0, REGIONS_SHOWN).map(named);
      return {
        head: `${name} rejects it: wrong epoch`,
        detail: more > 0 ? `and ${more} more` : '',
        regions,
      };
    }
    default:
      return {
        head: `${name} rejects it`,
        detail: capital(regionErrorWords(failure)),
        regions: [],
      };
  }
}
