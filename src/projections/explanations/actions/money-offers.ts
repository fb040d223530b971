// Plans the one-click actions "Move money" and "Two at once" by choosing their accounts and clients.

import type { Bytes } from '../../../base/bytes.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Transfer } from '../../topics/bank/accounts.ts';
import { nextTransaction, openOperations } from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { listed, shown } from '../../state/format.ts';
import { isBalance } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { regionStatus } from '../../topics/status/region-status.ts';
import { regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { heldLocks } from '../../topics/transactions/transaction.ts';
import { freeNames, keysAfterConversion, kindOfKey } from './key-kinds.ts';
import {
  freeClients,
  isIdle,
  isInTransaction,
  knowsLeader,
  noFreeClient,
  withSetup,
  writeObstacle,
} from './obstacles.ts';
import { type ActionPlan, unavailable, type ActionOffer } from './offer.ts';
import { requestsOf } from '../../topics/requests/requests.ts';

/** The amount that a one-click transfer moves. */
export const AMOUNT = 30;
/** The second of two transfers uses a different amount, so the balances show which one went through. */
export const OTHER_AMOUNT = 20;

interface Accounts {
  readonly from: Bytes;
  /** The candidate payees, best first. */
  readonly payees: readonly Bytes[];
  /** The accounts that do not exist yet and must be created first. */
  readonly create: readonly Bytes[];
}

/**
 * Picks accounts as far apart as possible, so that a transfer spans two Regions if there are two. It avoids those of
 * Requests, whose transfers would make this one start over again and again.
 */
function accountsFor(world: World, amount: number): Accounts {
  const busy = requestsOf(world)?.load.accounts ?? [];
  const all = keysAfterConversion(world)
    .filter(({ space, key, value }) => space === 'txn' && isBalance(value) && !busy.includes(key))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const pendingDebits = (key: Bytes): number =>
    openOperations(world).reduce(
      (sum, { request }) =>
        sum + (request.type === 'move' && request.from === key ? request.amount : 0),
      0,
    );
  const payer = all.find(({ key, value }) => Number(value) - pendingDebits(key) >= amount)?.key;
  const names = freeNames(world);
  const from = payer ?? names.next().value;
  const sharesRegion = (key: Bytes): number =>
    Number(regionOfKey(world, key) === regionOfKey(world, from));
  const others = all.map(({ key }) => key).filter((key) => key !== from);
  const last = others.at(-1) ?? names.next().value;
  const payees = [last, others[0] ?? last].toSorted((a, b) => sharesRegion(a) - sharesRegion(b));
  return {
    from,
    payees,
    create: [from, last].filter((key) => !all.some((each) => each.key === key)),
  };
}

const move = (client: NodeId, payment: Transfer, name: string): Command => ({
  type: 'request',
  client,
  request: { type: 'move', ...payment, name },
});

const paymentWords = (client: NodeId, { amount, from, to }: Transfer): string =>
  t('{client} moves {amount} from {from} to {to}.', {
    client,
    amount,
    from: shown(from),
    to: shown(to),
  });

export function moveOffer(world: World): ActionOffer {
  const [client] = freeClients(world);
  if (client === undefined) return unavailable(noFreeClient());
  const {
    from,
    payees: [to = from],
    create,
  } = accountsFor(world, AMOUNT);
  const keys = [from, to];
  const obstacle = writeObstacle(world, client, 'txn', keys);
  if (obstacle !== null) return unavailable(obstacle);
  const locate = isAtRest(world)
    ? keys.filter((key) => !knowsLeader(world, client, boundOf('txn', key)))
    : [];
  return withSetup(world, planOf(world, client, { amount: AMOUNT, from, to }), { create, locate });
}

/** Checks that the cluster is idle, so that a hidden setup read cannot skip past an election or a lock resolution. */
const isAtRest = (world: World): boolean =>
  openOperations(world).length === 0 &&
  heldLocks(world).length === 0 &&
  Object.values(world.clients).every(({ trap }) => trap === null) &&
  mapRegions(world).every(({ id }) => regionStatus(world, id).kind === 'led');

const planOf = (
  world: World,
  client: NodeId,
  payment: Transfer,
): Pick<ActionPlan, 'hint' | 'clients' | 'commands'> => ({
  hint: paymentWords(client, payment),
  clients: [client],
  commands: [move(client, payment, nextTransaction(world))],
});

/** Plans a transfer between user-chosen accounts. Only its setup must succeed: the user may want to see it fail. */
export function paymentOffer(
  world: World,
  payment: Transfer,
  client = freeClients(world)[0],
): ActionOffer {
  if (client === undefined) return unavailable(noFreeClient());
  const keys = [...new Set([payment.from, payment.to])];
  const raw = keys.find(
    (key) => kindOfKey(world, key) === 'raw' && !world.samples.raw.includes(key),
  );
  if (raw !== undefined)
    return unavailable(
      t('{name} is a raw key, and a transfer sees only transactional keys.', { name: shown(raw) }),
    );
  if (isInTransaction(world, client))
    return unavailable(t('{client} has to commit or roll back its transaction first.', { client }));
  const create = keys.filter((key) => kindOfKey(world, key) === null);
  return withSetup(world, planOf(world, client, payment), { create });
}

export function conflictOffer(world: World): ActionOffer {
  const clients = freeClients(world).slice(0, 2).toSorted();
  if (clients.length < 2) return unavailable(noFreeClient());
  const busy = clients.find((client) => !isIdle(world, client));
  if (busy !== undefined)
    return unavailable(
      t('{client} is still busy, so the two could not start together.', { client: busy }),
    );
  const { from, payees, create } = accountsFor(world, AMOUNT + OTHER_AMOUNT);
  const [obstacle] = clients.flatMap(
    (client) => writeObstacle(world, client, 'txn', [from, ...payees]) ?? [],
  );
  if (obstacle !== undefined) return unavailable(obstacle);
  const commands = clients.map((client, place) => {
    const amount = place === 0 ? AMOUNT : OTHER_AMOUNT;
    const payment = { amount, from, to: payees[place] ?? from };
    return move(client, payment, nextTransaction(world, place));
  });
  const hint = t('{clients} take money from {from} at the same moment, so they conflict.', {
    clients: listed(clients),
    from: shown(from),
  });
  return withSetup(world, { hint, clients, commands }, { create });
}
