// Plans the one-click actions that set up an event that is hard to time by hand, such as a tied election. Each plan's
// `hint` is used as its button's label.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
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
import { freeNames, nextPair } from './key-kinds.ts';
import { moveOffer } from './money-offers.ts';
import { freeClients, noFreeClient, withSetup, writeObstacle } from './obstacles.ts';
import {
  inTransaction,
  requestCommands,
  unavailable,
  type ActionOffer,
  type STAGED_ACTIONS,
  simplePlan,
} from './offer.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';

/** The actions' names. A plan for `snapshot` also knows which store it brings back, and names that store instead. */
export const STAGED_LABELS: Readonly<Record<(typeof STAGED_ACTIONS)[number], () => string>> = {
  tie: () => t('Try for a tied election'),
  cut: () => t('Cut off the leader mid-write'),
  abandon: () => t('Kill the client mid-transfer'),
  reader: () => t('Send a reader'),
  snapshot: () => t('Trim the log and bring a follower back'),
};

/** Returns the leader followed by its followers, or an empty list if the followers could not replace it. */
function leaderAndSuccessors(world: World, region: RegionId): NodeId[] {
  const leader = leaderOf(world, region)?.store;
  if (leader === undefined) return [];
  const others = votingReplicas(world, region)
    .map(({ store }) => store)
    .filter((store) => store !== leader && reaches(world, leader, store));
  return canDecide(world, region, (store) => others.includes(store)) ? [leader, ...others] : [];
}

const tooFewFollowers = (): ActionOffer =>
  unavailable(t('This needs a leader, and enough working followers to replace it.'));

/**
 * Plans a split vote by killing the leader and making all followers campaign at once. A candidate with faster links or
 * a longer log may still win.
 */
export function tieOffer(world: World): ActionOffer {
  for (const { id: region } of mapRegions(world)) {
    const [leader, ...others] = leaderAndSuccessors(world, region);
    if (leader === undefined) continue;
    const plan = simplePlan(STAGED_LABELS.tie(), [
      { type: 'kill', node: leader },
      ...others.map((node): Command => ({ type: 'campaign', node, region })),
    ]);
    // Wait for the old leader's in-flight messages, because a late heartbeat would turn a candidate back into a follower.
    const until = ({ flights }: World): boolean => flights.every(({ from }) => from !== leader);
    return { ...plan, waits: { before: 'campaign', until } };
  }
  return tooFewFollowers();
}

/** The write may be hidden work, which is not among the user's commands. */
function isLastWriteLogged({ deeds, samples }: World): boolean {
  const last = deeds.list.at(-1);
  const hidden = samples.setupOps.at(-1) ?? -1;
  const newest = Math.max(-1, ...deeds.list.map(({ op }) => op ?? -1));
  return hidden > newest
    ? samples.setupEntries.some(({ op }) => op === hidden)
    : last?.entry !== undefined;
}

/** Plans isolating the leader mid-write. The key is transactional, because clients do not retry an unanswered raw write. */
export function cutOffer(world: World): ActionOffer {
  const [client] = freeClients(world);
  if (client === undefined) return unavailable(noFreeClient());
  const pair = nextPair(world);
  const { key } = pair;
  const [leader] = leaderAndSuccessors(world, regionOfKey(world, key) ?? 0);
  if (leader === undefined) return tooFewFollowers();
  const obstacle = writeObstacle(world, client, 'txn', [key]);
  if (obstacle !== null) return unavailable(obstacle);
  const write = world.dialect.convertsSamples
    ? inTransaction(nextTransaction(world), { type: 'txn-put', ...pair })
    : [{ type: 'put', ...pair, space: 'txn' } as const];
  const others = storesOf(world).filter((store) => store !== leader);
  const commands: Command[] = [
    ...requestCommands(client, write),
    { type: 'partition', groups: [[leader], others], oneWay: false },
  ];
  const hint = STAGED_LABELS.cut();
  const offer = withSetup(world, { hint, clients: [client], commands });
  // Partition only after the prewrite is in the log, because an isolated leader would fail the read that precedes it.
  return offer.ok ? { ...offer, waits: { before: 'partition', until: isLastWriteLogged } } : offer;
}

/**
 * Plans a transfer whose client dies and leaves a lock. Keys in the same Region commit together, so in that case the
 * client must die before the commit.
 */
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
  return { ...offer, hint: STAGED_LABELS.abandon(), commands };
}

/** How long a reader may take to clean up a resolved lock, which it does after returning its result. */
const CLEANUP_TIME: Micros = 1_000_000;

/**
 * Plans a read that runs into a dead client's lock, preferably on a secondary key, whose lock points to the primary. It
 * skips pessimistic locks, which never block reads, and locks that another reader just resolved (listed in `txn.met`).
 */
export function readerOffer(world: World): ActionOffer {
  for (const txn of world.transactions.list.toReversed()) {
    const beingRemoved = txn.met.filter(
      ({ at, status }) =>
        (status === 'committed' || status === 'rolled-back') && world.at - at < CLEANUP_TIME,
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
    // Read a second key along with the primary, because a single-key read takes no timestamp and would skip the
    // primary's lock.
    const other = txn.buffer.find(([each]) => each !== key)?.[0] ?? freeNames(world).next().value;
    const keys = key === txn.primary ? [key, other] : [key];
    const commands = requestCommands(client, [{ type: 'read', keys, at: null }]);
    return simplePlan(STAGED_LABELS.reader(), commands, [client]);
  }
  return unavailable(t('No dead client has left a lock.'));
}

/**
 * Plans a log compaction that forces a snapshot for a down follower. It writes a key first, because compaction always
 * keeps the newest entry.
 */
export function snapshotOffer(world: World): ActionOffer {
  const key = freeNames(world).next().value;
  const region = regionOfKey(world, key) ?? 0;
  const leader = leaderOf(world, region);
  const downReplica = votingReplicas(world, region).find(
    ({ store }) => world.nodes[store]?.status === 'down',
  );
  if (leader === null || downReplica === undefined)
    return unavailable(t('This needs a leader, and a follower that is down.'));
  const index = leader.log.lastIndex + 1;
  const hint = t('Trim the log and bring {store} back', { store: nodeName(downReplica.store) });
  const plan = simplePlan(hint, [
    { type: 'admin', node: leader.store, region, request: { type: 'compact-log', index } },
    { type: 'restart', node: downReplica.store },
  ]);
  const offer = withSetup(world, plan, { create: [key] });
  const until = (later: World): boolean => (leaderOf(later, region)?.log.firstIndex ?? 0) > index;
  return offer.ok ? { ...offer, waits: { before: 'restart', until } } : offer;
}
