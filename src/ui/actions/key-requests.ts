// Chooses the client that acts on a key, and explains why an action on that key is unavailable.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { keysAfterConversion } from '../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import { isAlive } from '../../projections/topics/cluster/selectors.ts';
import { shown } from '../../projections/state/format.ts';
import { isBalance } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { KeyEntity } from '../state/selection/viewer-store.ts';

/** Picks a running client, preferably one that is not in a transaction. */
export function clientToAsk(world: World): NodeId | undefined {
  const running = Object.keys(world.clients).filter((each) => isAlive(world, each));
  return running.find((each) => !isInTransaction(world, each)) ?? running[0];
}

export const noClient = (): string => t('This needs a client, and none is running.');

/** If no client is free, explains why. Inside a transaction, a client can neither start a transfer nor access raw keys. */
export function ifNoFreeClient(world: World): string | undefined {
  const client = clientToAsk(world);
  if (client === undefined) return noClient();
  return isInTransaction(world, client)
    ? t('{client} has to commit or roll back its transaction first.', { client })
    : undefined;
}

/** The sorted keys that can serve as accounts. Raw sample keys count, since a transfer first makes them transactional. */
export const accountNames = (world: World): Bytes[] =>
  keysAfterConversion(world)
    .flatMap(({ space, key, value }) => (space === 'txn' && isBalance(value) ? key : []))
    .toSorted();

/** Explains why a key cannot take part in a transfer, or returns undefined if it can. */
export function ifNoAccount(world: World, { key, space }: KeyEntity): string | undefined {
  const name = shown(key);
  if (space === 'raw' && !world.samples.raw.includes(key))
    return t('{name} is a raw key, and a transfer sees only transactional keys.', { name });
  return accountNames(world).includes(key)
    ? undefined
    : t('{name} does not hold a whole number.', { name });
}
