// Plans a change of the Requests control: it chooses the load's clients, and keys that leave the user's data intact.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { ALL_CLIENTS } from '../../../sim/cluster-config.ts';
import type { Command } from '../../../sim/command.ts';
import {
  ACCOUNTS_MAX,
  isRequestsLoad,
  PERSON,
  ROUND_MAX,
  type RequestsLoad,
} from '../../../tikv/client/load.ts';
import { COLORS, keysOfLoad } from '../../../tikv/client/requests-load.ts';
import { SECOND, type NodeId } from '../../../tikv/ids.ts';
import { isBalance } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { loadWords } from '../../topics/clients/request-words.ts';
import {
  requestsChoicesOf,
  requestsOf,
  startCommand,
  usesSession,
} from '../../topics/requests/requests.ts';
import { advice } from '../../topics/wording/advice.ts';
import { keysAfterConversion, loadKeyKind, takenNames } from './key-kinds.ts';
import { isInTransaction, noFreeClient, withSetup } from './obstacles.ts';
import { simplePlan, unavailable, type ActionOffer, type RequestsChange } from './offer.ts';

const TRANSFER_CLIENTS = 3;
/** Names for missing accounts. They are spread over the alphabet, and none is among the keys that `keys` writes. */
const ACCOUNT_NAMES = ['ann', 'zoe', 'kim', 'eva', 'sam', 'mia', 'bob', 'joe', 'ray', 'hal'];
/** With fewer free names than this, the load uses numbered ones, such as `abe2`. */
const FREE_KEYS_MIN = 30;

export function requestsOffer(world: World, change: RequestsChange): ActionOffer {
  const { choice: kind, rate, duration = null } = change;
  if (rate === 0) return stopOffer(world);
  if (!requestsChoicesOf(world).includes(kind))
    return unavailable(
      t('This cluster has raw keys, and a transfer needs transactional ones. Choose new keys.'),
    );
  const clients = loadClients(world, kind === 'keys' ? 1 : TRANSFER_CLIENTS);
  if (clients.length === 0) return unavailable(noFreeClient());
  const { create, ...options } = kind === 'keys' ? newKeys(world) : accounts(world);
  const load: RequestsLoad = { kind, rate, duration, clients, ...options };
  const hint = t('Starts {load}.', { load: loadWords(load) });
  return withSetup(world, { hint, clients, commands: [startCommand(load)] }, { create });
}

function stopOffer(world: World): ActionOffer {
  const clients = requestsOf(world)?.clients;
  if (clients === undefined) return unavailable(t('Requests are already off.'));
  const client = clients.find((each) => world.nodes[each]?.status === 'up');
  if (client !== undefined)
    return simplePlan(t('Turns the requests off.'), [
      { type: 'load-stop', client, isShared: true },
    ]);
  const paused = t('{client} is paused.', { client: clients[0]! });
  return unavailable(paragraph([paused, advice('resume', t('Resume it first.'))]));
}

/** Whether a client can take part in Requests. One that is down or missing is started first. */
function canRunRequests(world: World, client: NodeId): boolean {
  const status = world.nodes[client]?.status;
  const load = world.clients[client]?.load?.load;
  return status !== 'paused' && status !== 'destroyed' && (!load || isRequestsLoad(load));
}

/** Chooses the load's clients. It leaves c1, and any client with an open transaction, to the user if it can. */
function loadClients(world: World, count: number): NodeId[] {
  const able = ALL_CLIENTS.filter((client) => canRunRequests(world, client));
  const spare = able.filter((client) => client !== 'c1' && !isInTransaction(world, client));
  return (spare.length > 0 ? spare : able).slice(0, count);
}

/** Returns the command that makes Requests give up these clients, or null if they need not or cannot. */
export function yieldCommand(world: World, needed: readonly NodeId[]): Command | null {
  const requests = requestsOf(world);
  if (requests === null || !requests.clients.some((each) => needed.includes(each))) return null;
  const { load, since } = requests;
  if (!usesSession(load)) return null;
  const isFree = (client: NodeId): boolean =>
    !needed.includes(client) &&
    world.nodes[client]?.status === 'up' &&
    canRunRequests(world, client) &&
    !isInTransaction(world, client);
  const kept = requests.clients.filter(isFree);
  const clients = kept.length > 0 ? kept : ALL_CLIENTS.filter(isFree).slice(-1);
  const duration =
    load.duration === null ? null : Math.max(SECOND, since + load.duration - world.at);
  return clients.length === 0 ? null : startCommand({ ...load, clients, duration });
}

type KeyOptions = Pick<RequestsLoad, 'space' | 'round' | 'except' | 'accounts'> & {
  readonly create: readonly Bytes[];
};

/** Chooses names that are free, or that hold a value that Requests wrote. */
function newKeys(world: World): KeyOptions {
  const space = loadKeyKind(world);
  const running = requestsOf(world)?.load;
  const known = new Map(keysAfterConversion(world).map((each) => [each.key, each]));
  const planned = running?.kind === 'keys' ? keysOfLoad(running) : [];
  const taken = takenNames(world);
  const isOthers = (name: Bytes): boolean => {
    const found = known.get(name);
    if (found !== undefined) return found.space !== space || !COLORS.includes(found.value);
    return taken.has(name) && !planned.includes(name);
  };
  const freeIn = (round: number): number =>
    keysOfLoad({ round }).filter((name) => !isOthers(name)).length;
  let round = 1;
  while (freeIn(round) < FREE_KEYS_MIN && round < ROUND_MAX) round += 1;
  const except = keysOfLoad({ round }).filter(isOthers);
  return {
    create: [],
    ...(space === 'txn' && { space }),
    ...(round > 1 && { round }),
    ...(except.length > 0 && { except }),
  };
}

/** Keeps the running load's accounts, or chooses existing ones from across the key space, and names for those that are missing. */
function accounts(world: World): KeyOptions {
  const running = requestsOf(world)?.load.accounts;
  if (running !== undefined) return { space: 'txn', accounts: running, create: [] };
  const existing = keysAfterConversion(world)
    .filter(({ space, key, value }) => space === 'txn' && isBalance(value) && PERSON.test(key))
    .map(({ key }) => key)
    .toSorted();
  const count = Math.min(existing.length, ACCOUNTS_MAX);
  const chosen = Array.from(
    { length: count },
    (_, i) => existing[Math.floor((i * existing.length) / count)]!,
  );
  const taken = takenNames(world);
  const create: Bytes[] = [];
  for (let round = 1; count + create.length < ACCOUNTS_MAX; round += 1) {
    const names = ACCOUNT_NAMES.map((name) => (round === 1 ? name : `${name}${round}`));
    const free = names.filter((name) => !taken.has(name));
    create.push(...free.slice(0, ACCOUNTS_MAX - count - create.length));
  }
  return { space: 'txn', accounts: [...chosen, ...create].toSorted(), create };
}
