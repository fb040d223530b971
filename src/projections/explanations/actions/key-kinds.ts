// Determines whether each key is raw or transactional and which names are unused, so that the UI never creates the same
// key in both key spaces. Sample keys (the page's starter data) begin raw and are converted when a transaction needs
// them.

import type { Bytes } from '../../../base/bytes.ts';
import { PEOPLE } from '../../../base/people.ts';
import { plannedNames } from '../../../tikv/client/load.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { openOperations } from '../../topics/cluster/selectors.ts';
import { newestValue } from '../../state/mvcc.ts';
import { untilChange } from '../../state/until-change.ts';
import type { World } from '../../state/world.ts';
import { versionsNow, versionsOfKey } from '../../topics/transactions/key-lookup.ts';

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
  return converted.includes(key) || versionsOfKey(world, key) !== null ? 'txn' : null;
}

const hasTransacted = (world: World): boolean =>
  world.transactions.list.length > 0 ||
  openOperations(world).some(({ request }) => request.type === 'begin') ||
  Object.values(world.clients).some(({ load }) => load?.load.space === 'txn');

/** Returns the kind (raw or transactional) for a new key, which matches most existing keys. */
export function newKeyKind(world: World): KeySpace {
  if (world.samples.converted.length > 0) return 'txn';
  // If a transaction has begun in an empty cluster, assume transactional keys, since its writes may still be in flight.
  if (rawKeys(world).length + world.samples.raw.length === 0 && hasTransacted(world)) return 'txn';
  return versionsNow(world).length >= Math.max(1, rawKeys(world).length) ? 'txn' : 'raw';
}

/**
 * The maximum number of raw sample keys. Many more would split the Region at a raw key, and that boundary would remain
 * after they become transactional.
 */
const RAW_SAMPLES_MAX = 8;

/** Returns the kind for a new key. If it is transactional, the caller must convert the sample keys first. */
export const kindToCreate = (world: World): KeySpace =>
  world.samples.raw.length < RAW_SAMPLES_MAX ? newKeyKind(world) : 'txn';

/**
 * Whether a new raw key can be a sample key. It cannot if the user has other raw keys, because those would stay raw
 * when the sample keys become transactional.
 */
export const takesSamples = (world: World): boolean =>
  rawKeys(world).every(({ key }) => world.samples.raw.includes(key));

const FIRST_NAMES = ['ann', 'bob', 'joe', 'zoe', 'eve', 'kim', 'max', 'sam'];

/** Returns all key names in use, raw or transactional, including those about to be written. */
export const takenNames = (world: World): Set<Bytes> =>
  new Set([
    ...Object.values(world.clients).flatMap(({ load }) => (load ? plannedNames(load.load) : [])),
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
    for (const person of new Set([...FIRST_NAMES, ...PEOPLE])) {
      const name = round === 1 ? person : `${person}${round}`;
      if (!taken.has(name)) yield name;
    }
}
