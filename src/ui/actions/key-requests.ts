// Which client acts on a key, and what stands in its way.

import { t } from '../../language/translate.ts';
import { isInTransaction } from '../../projections/actions/obstacles.ts';
import { isAlive } from '../../projections/cluster/questions.ts';
import { shown } from '../../projections/state/format.ts';
import { isBalance, type KeyVersions, newestValue } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import { versionsOfKey } from '../../projections/transactions/key-home.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { KeyThing } from '../state/selection/viewer-store.ts';

/** A running client, and if possible one that is not in a transaction. */
export function clientToAsk(world: World): NodeId | undefined {
  const running = Object.keys(world.clients).filter((each) => isAlive(world, each));
  return running.find((each) => !isInTransaction(world, each)) ?? running[0];
}

export const noClient = (): string => t('This needs a client, and none is running.');

/** Inside a transaction, a transfer cannot begin, and `put` and `get` would miss a raw key. */
export function ifNoFreeClient(world: World): string | undefined {
  const client = clientToAsk(world);
  if (client === undefined) return noClient();
  return isInTransaction(world, client)
    ? t('{client} has to commit or roll back its transaction first.', { client })
    : undefined;
}

export const holdsMoney = (versions: KeyVersions | null): boolean =>
  versions !== null && isBalance(newestValue(versions));

/** Why a key cannot take part in a transfer. */
export function ifNoAccount(world: World, { key, space }: KeyThing): string | undefined {
  const name = shown(key);
  if (space === 'raw')
    return t('{name} is a raw key, and a transfer sees only transactional keys.', { name });
  return holdsMoney(versionsOfKey(world, key))
    ? undefined
    : t('{name} does not hold a whole number.', { name });
}
