// Determines whether each key is raw or transactional and which names are unused, so that lines and buttons never create
// the same key in both key spaces. In a cluster from edition 6 or earlier, the sample keys (the page's starter data)
// begin raw and are converted when a transaction needs them.

import type { Bytes } from '../../../base/bytes.ts';
import { PEOPLE } from '../../../base/people.ts';
import { plannedNames, type Load } from '../../../tikv/client/load.ts';
import { mayWrite } from '../../../tikv/client/load-keys.ts';
import { keysOfLoad } from '../../../tikv/client/requests-load.ts';
import { keysCreatedBy, spaceOfRequest } from '../../../tikv/client/request.ts';
import type { Operation } from '../../state/clients.ts';
import { valueIn } from '../../topics/clients/other-key-space.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { chosenKind } from '../../topics/cluster/chosen-kind.ts';
import { openOperations } from '../../topics/cluster/selectors.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { newestValue } from '../../state/mvcc.ts';
import { untilChange } from '../../state/until-change.ts';
import type { World } from '../../state/world.ts';
import { versionsNow, versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import { BALANCE } from './offer.ts';

export interface KnownKey {
  readonly space: KeySpace;
  readonly key: Bytes;
  readonly value: Bytes;
}

const rawKeys = untilChange(({ regions }): KnownKey[] =>
  Object.values(regions).flatMap(({ data }) =>
    data.map(([key, value]) => ({ space: 'raw' as const, key, value })),
  ),
);

const txnKeys = (world: World): KnownKey[] =>
  versionsNow(world).flatMap((versions) => {
    const value = newestValue(versions);
    return value === null ? [] : { space: 'txn' as const, key: versions.key, value };
  });

/** Returns the existing keys as they will be after the sample keys are converted from raw to transactional. */
export function keysAfterConversion(world: World): KnownKey[] {
  const txn = txnKeys(world);
  const raw = rawKeys(world).flatMap((each): KnownKey[] => {
    if (!world.samples.raw.includes(each.key)) return [each];
    return txn.some(({ key }) => key === each.key) ? [] : [{ ...each, space: 'txn' }];
  });
  return [...raw, ...txn];
}

/** Returns a key's kind, or null if it does not exist yet. A key that exists as both kinds counts as transactional. */
export function kindOfKey(world: World, key: Bytes): KeySpace | null {
  const { raw, converted } = world.samples;
  if (txnKeys(world).some((each) => each.key === key)) return 'txn';
  if (raw.includes(key) || rawKeys(world).some((each) => each.key === key)) return 'raw';
  if (converted.includes(key) || versionsOfKey(world, key) !== null) return 'txn';
  return !world.dialect.convertsSamples && isKeyOfKind(world, 'raw', key) ? 'raw' : null;
}

const runningLoads = ({ clients }: World): Load[] =>
  Object.values(clients).flatMap(({ load }) => load?.load ?? []);

const hasTransacted = (world: World): boolean =>
  world.transactions.list.length > 0 ||
  openOperations(world).some(({ request }) => request.type === 'begin') ||
  Object.values(world.clients).some(({ load }) => load?.load.space === 'txn');

/** Returns the kind that the cluster holds, which is that of a new key, a range or a split point. */
export function newKeyKind(world: World): KeySpace {
  const { dialect, kindsWritten } = world;
  if (dialect.convertsSamples) return commonerKind(world);
  const chosen = chosenKind(world);
  if (chosen !== null) return chosen;
  const loads = runningLoads(world);
  if (kindsWritten.txn || holdsKind(world, 'txn') || loads.some(({ space }) => space === 'txn'))
    return 'txn';
  return kindsWritten.raw || loads.length > 0 || holdsKind(world, 'raw')
    ? 'raw'
    : dialect.firstKind;
}

/** Whether the stores have any data of this kind. */
export const holdsKind = ({ regions, transactions }: World, space: KeySpace): boolean =>
  space === 'raw'
    ? Object.values(regions).some(({ data }) => data.length > 0)
    : Object.values(transactions.versions).some((rows) => rows.length > 0);

function commonerKind(world: World): KeySpace {
  if (world.samples.converted.length > 0) return 'txn';
  // If a transaction has begun in an empty cluster, assume transactional keys, since its writes may still be in flight.
  if (rawKeys(world).length + world.samples.raw.length === 0 && hasTransacted(world)) return 'txn';
  return versionsNow(world).length >= Math.max(1, rawKeys(world).length) ? 'txn' : 'raw';
}

const mayStillHappen = ({ outcome, abandoned }: Operation): boolean =>
  abandoned || outcome?.status === 'undetermined';

/** Whether a key of this kind exists, or a request, a load or an open transaction may still create it. */
export function isKeyOfKind(world: World, space: KeySpace, key: Bytes): boolean {
  if (valueIn(world, space, key) !== null) return true;
  const loads = runningLoads(world).filter((load) => (load.space ?? 'raw') === space);
  if (loads.some((load) => mayWrite(load, key))) return true;
  if (!world.kindsWritten[space]) return false;
  const creates = ({ request }: Operation): boolean =>
    spaceOfRequest(request) === space && keysCreatedBy(request).includes(key);
  const isRequested = Object.values(world.clients).some(
    ({ open, ended }) =>
      open.some(creates) || ended.some((each) => mayStillHappen(each) && creates(each)),
  );
  if (isRequested || space === 'raw') return isRequested;
  return (
    Boolean(versionsOfKey(world, key)?.lock) ||
    world.transactions.list.some(
      ({ endedAt, buffer }) => endedAt === null && buffer.some(([each]) => each === key),
    )
  );
}

/** Returns the kind that a line without `--raw` or `--txn` gives this key, or a range if `key` is null. */
export function plainKind(world: World, key: Bytes | null): KeySpace {
  if (world.dialect.api !== null) return world.dialect.api;
  if (key === null) return newKeyKind(world);
  if (isKeyOfKind(world, 'raw', key)) return 'raw';
  return isKeyOfKind(world, 'txn', key) ? 'txn' : newKeyKind(world);
}

/**
 * The maximum number of raw sample keys. Many more would split the Region at a raw key, and that boundary would remain
 * after they become transactional.
 */
const RAW_SAMPLES_MAX = 8;

/** Returns the kind for a button's new key. If it is transactional, the caller must convert any raw sample keys first. */
export const kindToCreate = (world: World): KeySpace =>
  world.dialect.convertsSamples && world.samples.raw.length >= RAW_SAMPLES_MAX
    ? 'txn'
    : newKeyKind(world);

/** A stored cluster's sample keys convert in one batch request, whose size is limited. */
const STORED_SAMPLES_MAX = 60;

/**
 * Whether a new raw key can be a sample key. It cannot if the user has other raw keys, because those would stay raw
 * when the sample keys become transactional.
 */
export const takesSamples = (world: World): boolean =>
  (world.dialect.convertsSamples ||
    (world.samples.raw.length > 0 && world.samples.raw.length < STORED_SAMPLES_MAX)) &&
  rawKeys(world).every(({ key }) => world.samples.raw.includes(key));

/**
 * Returns the kind of the keys that a planned load writes. They are raw only if the existing ones will stay raw, because
 * splits at raw keys would remain after the keys become transactional.
 */
export const loadKeyKind = (world: World): KeySpace =>
  newKeyKind(world) === 'raw' && !takesSamples(world) && world.samples.raw.length === 0
    ? 'raw'
    : 'txn';

const NAMES = [...new Set(['ann', 'bob', 'joe', 'zoe', 'eve', 'kim', 'max', 'sam', ...PEOPLE])];

/** Returns the names that traffic, a write with an unknown outcome, or a leader that is catching up may still create. */
const possibleNames = (world: World): Bytes[] => [
  ...(trafficLoad(world) === null ? [] : PEOPLE),
  ...Object.values(world.transactions.versions).flatMap((rows) => rows.map(({ key }) => key)),
  ...Object.values(world.clients).flatMap(({ ended }) =>
    ended.filter(mayStillHappen).flatMap(({ request }) => keysCreatedBy(request)),
  ),
];

/** Returns all key names in use, raw or transactional, including those about to be written. */
export const takenNames = (world: World): Set<Bytes> =>
  new Set([
    ...runningLoads(world).flatMap((load) =>
      load.kind === 'keys' ? keysOfLoad(load) : plannedNames(load),
    ),
    ...(world.dialect.convertsSamples ? [] : possibleNames(world)),
    ...world.samples.converted,
    ...world.samples.raw,
    ...[...rawKeys(world), ...versionsNow(world)].map(({ key }) => key),
    ...openOperations(world).flatMap(({ request }) => ('key' in request ? request.key : [])),
    ...world.transactions.list.flatMap(({ buffer }) => buffer.map(([key]) => key)),
  ]);

/** Yields unused key names. Once the plain names run out, it appends numbers, as in `ann2`. */
export function* freeNames(world: World): Generator<Bytes, never> {
  const taken = takenNames(world);
  for (let round = 1; ; round++)
    for (const person of NAMES) {
      const name = round === 1 ? person : `${person}${round}`;
      if (!taken.has(name)) yield name;
    }
}

/**
 * Returns the key and value for a button's next write. The value follows from the name, and differs for each of the
 * first 900 names. It has three digits, so it fits a tile and covers any button's transfer. The first 90 are round.
 */
export function nextPair(world: World): { readonly key: Bytes; readonly value: Bytes } {
  const key = freeNames(world).next().value;
  if (!world.dialect.variesValues) return { key, value: BALANCE };
  const [person = '', round = '1'] = key.split(/(\d+)/);
  const place = NAMES.indexOf(person) + NAMES.length * (Number(round) - 1);
  // 37 and 90 share no factor, so the steps reach every multiple of ten before one repeats.
  return { key, value: `${100 + 10 * ((37 * place) % 90) + (Math.floor(place / 90) % 10)}` };
}
