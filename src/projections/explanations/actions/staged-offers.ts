// Plans the actions that stage a hard-to-time event, such as a tied election. Each plan's hint is its button's label.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import {
  canDecide,
  leaderOf,
  nextTransaction,
  storesOf,
  votingReplicas,
} from '../../topics/cluster/selectors.ts';
import { mapRegions, reaches } from '../../topics/cluster/region-map.ts';
import { regionOfKey, versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import { freeNames } from './key-kinds.ts';
import { moveOffer } from './money-offers.ts';
import { freeClients, noFreeClient, withSetup, writeObstacle } from './obstacles.ts';
import { type ActionPlan, BALANCE, unavailable, type ActionOffer } from './offer.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';

const planOf = (
  hint: string,
  commands: readonly Command[],
  clients: readonly NodeId[] = [],
): ActionPlan => ({ ok: true, hint, clients, setup: null, commands });

/** Returns the leader followed by its followers, or an empty list if the followers could not replace it. */
function replaceable(world: World, region: RegionId): NodeId[] {
  const leader = leaderOf(world, region)?.store;
  if (leader === undefined) return [];
  const others = votingReplicas(world, region)
    .map(({ store }) => store)
    .filter((store) => store !== leader && reaches(world, leader, store));
  return canDecide(world, region, (store) => others.includes(store)) ? [leader, ...others] : [];
}

const tooFew = (): ActionOffer =>
  unavailable(t('This needs a leader, and enough working followers to replace it.'));

/** One candidate can still win, if its messages are much faster or its log is longer. */
export function tieOffer(world: World): ActionOffer {
  for (const { id: region } of mapRegions(world)) {
    const [leader, ...others] = replaceable(world, region);
    if (leader === undefined) continue;
    const plan = planOf(t('Try for a tied election'), [
      { type: 'kill', node: leader },
      ...others.map((node): Command => ({ type: 'campaign', node, region })),
    ]);
    // A heartbeat that is still on its way would turn a candidate back into a follower.
    const until = ({ flights }: World): boolean => flights.every(({ from }) => from !== leader);
    return { ...plan, waits: { before: 'campaign', until } };
  }
  return tooFew();
}

const isLogged = ({ deeds: actions }: World): boolean => actions.list.at(-1)?.entry !== undefined;

/** The write is a transaction, because a client does not repeat a raw write that got no answer. */
export function cutOffer(world: World): ActionOffer {
  const [client] = freeClients(world);
  if (client === undefined) return unavailable(noFreeClient());
  const key = freeNames(world).next().value;
  const [leader] = replaceable(world, regionOfKey(world, key) ?? 0);
  if (leader === undefined) return tooFew();
  const obstacle = writeObstacle(world, client, 'txn', [key]);
  if (obstacle !== null) return unavailable(obstacle);
  const requests: ClientRequest[] = [
    { type: 'begin', name: nextTransaction(world) },
    { type: 'txn-put', key, value: BALANCE },
    { type: 'commit', name: null },
  ];
  const commands: Command[] = [
    ...requests.map((request): Command => ({ type: 'request', client, request })),
    {
      type: 'partition',
      groups: [[leader], storesOf(world).filter((store) => store !== leader)],
      oneWay: false,
    },
  ];
  const offer = withSetup(world, {
    hint: t('Cut off the leader mid-write'),
    clients: [client],
    commands,
  });
  // A leader that is already cut off would not log a prewrite, which begins with a read.
  return offer.ok ? { ...offer, waits: { before: 'partition', until: isLogged } } : offer;
}

/** Keys in one Region are committed together, so there the client has to die before the commit to leave a lock. */
export function abandonOffer(world: World): ActionOffer {
  const offer = moveOffer(world);
  if (!offer.ok) return offer;
  const commands = offer.commands.flatMap((command): Command[] => {
    if (command.type !== 'request' || command.request.type !== 'move') return [command];
    const { from, to } = command.request;
    const step =
      regionOfKey(world, from) === regionOfKey(world, to)
        ? 'before-primary-commit'
        : 'before-answer';
    return [{ type: 'kill-at', node: command.client, step }, command];
  });
  return { ...offer, hint: t('Kill the client mid-transfer'), commands };
}

/** A reader returns its result first and removes the lock afterward, within this time. */
const REMOVED_WITHIN: Micros = 1_000_000;

/** Prefers a secondary key, because its lock points to the primary. Reads never wait for a pessimistic lock. */
export function readerOffer(world: World): ActionOffer {
  for (const txn of world.transactions.list.toReversed()) {
    const beingRemoved = txn.met.filter(
      ({ at, status }) =>
        (status === 'committed' || status === 'rolled-back') && world.at - at < REMOVED_WITHIN,
    );
    const locked = lockedKeys(txn).filter(
      (key) =>
        ['Put', 'Delete'].includes(versionsOfKey(world, key)?.lock?.lockType ?? '') &&
        beingRemoved.every((encounter) => encounter.key !== key),
    );
    const key = locked.find((each) => each !== txn.primary) ?? locked[0];
    if (key === undefined || !hasLeftLocks(world, txn)) continue;
    const free = freeClients(world);
    // Using a different client makes it clear that the reader knows nothing about the transaction.
    const client = free.find((each) => each !== txn.client) ?? free[0];
    if (client === undefined) return unavailable(noFreeClient());
    const obstacle = writeObstacle(world, client, 'txn', [key, txn.primary ?? key]);
    if (obstacle !== null) return unavailable(obstacle);
    // A single-key read takes no timestamp, and skips a primary's lock without checking it.
    const other = txn.buffer.find(([each]) => each !== key)?.[0] ?? freeNames(world).next().value;
    const keys = key === txn.primary ? [key, other] : [key];
    return planOf(
      t('Send a reader'),
      [{ type: 'request', client, request: { type: 'read', keys, at: null } }],
      [client],
    );
  }
  return unavailable(t('No dead client has left a lock.'));
}

/** A log always keeps its newest entry, so the setup writes a key to make the store miss two entries. */
export function snapshotOffer(world: World): ActionOffer {
  const key = freeNames(world).next().value;
  const region = regionOfKey(world, key) ?? 0;
  const leader = leaderOf(world, region);
  const away = votingReplicas(world, region).find(
    ({ store }) => world.nodes[store]?.status === 'down',
  );
  if (leader === null || away === undefined)
    return unavailable(t('This needs a leader, and a follower that is down.'));
  const index = leader.log.lastIndex + 1;
  const plan = planOf(t('Trim the log and bring {store} back', { store: nodeName(away.store) }), [
    { type: 'admin', node: leader.store, region, request: { type: 'compact-log', index } },
    { type: 'restart', node: away.store },
  ]);
  const offer = withSetup(world, plan, { create: [key] });
  const until = (later: World): boolean => (leaderOf(later, region)?.log.firstIndex ?? 0) > index;
  return offer.ok ? { ...offer, waits: { before: 'restart', until } } : offer;
}
