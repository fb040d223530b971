// Determines whether each key is raw or transactional and which names are free, so that no control creates the same key
// in both kinds.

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

/** The keys that have a value, as they will be once the samples are transactional. */
export function keysAfterConversion(world: World): KnownKey[] {
  const txn = txnKeys(world);
  const raw = rawKeys(world).flatMap((each): KnownKey[] => {
    if (!world.samples.raw.includes(each.key)) return [each];
    return txn.some(({ key }) => key === each.key) ? [] : [{ ...each, space: 'txn' }];
  });
  return [...raw, ...txn];
}

/** Returns null for a new key. If a key exists as both kinds, it counts as transactional. */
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

/** A new key gets the kind that most existing keys have. */
export function newKeyKind(world: World): KeySpace {
  if (world.samples.converted.length > 0) return 'txn';
  // The first writes to an empty cluster may still be in flight.
  if (rawKeys(world).length + world.samples.raw.length === 0 && hasTransacted(world)) return 'txn';
  return versionsNow(world).length >= Math.max(1, rawKeys(world).length) ? 'txn' : 'raw';
}

/** With many more, the Region would split by itself, and its raw border would outlast the raw keys. */
const RAW_SAMPLES_MAX = 8;

/** The caller must convert the sample keys before it creates a transactional key. */
export const kindToCreate = (world: World): KeySpace =>
  world.samples.raw.length < RAW_SAMPLES_MAX ? newKeyKind(world) : 'txn';

/** Among the user's own raw keys, a sample would be the only one to change its kind later. */
export const takesSamples = (world: World): boolean =>
  rawKeys(world).every(({ key }) => world.samples.raw.includes(key));

const FIRST_NAMES = ['ann', 'bob', 'joe', 'zoe', 'eve', 'kim', 'max', 'sam'];

/** The names that a key of either kind has, or is about to get. */
export const takenNames = (world: World): Set<Bytes> =>
  new Set([
    ...Object.values(world.clients).flatMap(({ load }) => (load ? plannedNames(load.load) : [])),
    ...world.samples.converted,
    ...world.samples.raw,
    ...[...rawKeys(world), ...versionsNow(world)].map(({ key }) => key),
    ...openOperations(world).flatMap(({ request }) => ('key' in request ? request.key : [])),
    ...world.transactions.list.flatMap(({ buffer }) => buffer.map(([key]) => key)),
  ]);

/** Once all names are taken, they get numbers. */
export function* freeNames(world: World): Generator<Bytes, never> {
  const taken = takenNames(world);
  for (let round = 1; ; round++)
    for (const person of new Set([...FIRST_NAMES, ...PEOPLE])) {
      const name = round === 1 ? person : `${person}${round}`;
      if (!taken.has(name)) yield name;
    }
}
