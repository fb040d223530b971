// Plans the one-click actions, such as “Write a key”, for any cluster. An action's offer is either a plan, with
// arguments chosen from the current state, or the reason that it cannot run.

import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import {
  leaderOf,
  nextTransaction,
  openOperations,
  storesOf,
} from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import { newLink, type World } from '../../state/world.ts';
import { leaderOfKey } from '../../topics/transactions/key-lookup.ts';
import { heldLocks } from '../../topics/transactions/transaction.ts';
import { kindToCreate, nextPair, takesSamples } from './key-kinds.ts';
import { loadOffer } from './load-offer.ts';
import { conflictOffer, moveOffer, paymentOffer } from './money-offers.ts';
import { freeClients, knowsLeader, noFreeClient, withSetup, writeObstacle } from './obstacles.ts';
import {
  inTransaction,
  requestCommands,
  unavailable,
  simplePlan,
  type ActionOffer,
  type TryRequest,
} from './offer.ts';
import { requestOffer } from './request-offer.ts';
import { requestsOffer } from './requests-offer.ts';
import { divideOffer, scatterOffer, splitOffer } from './split-offer.ts';
import { abandonOffer, cutOffer, readerOffer, snapshotOffer, tieOffer } from './staged-offers.ts';
import { stepOffer } from './step-offer.ts';
import { storeOffer } from './store-offer.ts';
import { tuneOffer } from './tune-offer.ts';
import { zoneOffer } from './zone-offer.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { needsTimestampWords } from '../../topics/pd/pd-group-words.ts';

export function offerOf(world: World, tryRequest: TryRequest): ActionOffer {
  switch (tryRequest.type) {
    case 'write':
      return writeOffer(world, tryRequest.restartsStores === true);
    case 'split':
      return splitOffer(world, tryRequest);
    case 'move':
      return tryRequest.payment
        ? paymentOffer(world, tryRequest.payment, tryRequest.client)
        : moveOffer(world);
    case 'conflict':
      return conflictOffer(world);
    case 'kill':
      return killOffer(world);
    case 'store':
      return storeOffer(world, 1);
    case 'grow':
      return storeOffer(world, STORES_PER_GROWTH);
    case 'repair':
      return repairOffer(world);
    case 'restart':
      return restartOffer(world);
    case 'scatter':
      return scatterOffer(world);
    case 'divide':
      return divideOffer(world);
    case 'zone':
      return zoneOffer(world, tryRequest.node, tryRequest.zone);
    case 'load':
      return loadOffer(world);
    case 'requests':
      return requestsOffer(world, tryRequest);
    case 'tune':
      return tuneOffer(world, tryRequest);
    case 'tie':
      return tieOffer(world);
    case 'cut':
      return cutOffer(world);
    case 'abandon':
      return abandonOffer(world);
    case 'reader':
      return readerOffer(world);
    case 'snapshot':
      return snapshotOffer(world);
    case 'request':
      return requestOffer(world, tryRequest.client, tryRequest.request);
    case 'step':
      return stepOffer(world, tryRequest);
    case 'prepare':
      return withSetup(world, {
        hint: t('The sample keys are transactional.'),
        clients: [],
        commands: [],
      });
  }
}

function writeOffer(world: World, restartsStores: boolean): ActionOffer {
  const [client] = freeClients(world);
  if (client === undefined) return unavailable(noFreeClient());
  const space = kindToCreate(world);
  const pair = nextPair(world);
  if (space === 'txn' && pdLeader(world) === null) return unavailable(needsTimestampWords(world));
  const obstacle = writeObstacle(world, client, space, [pair.key]);
  if (obstacle !== null) return unavailable(obstacle);
  const isExplicit = space === 'txn' && world.dialect.convertsSamples;
  const requests: ClientRequest[] = isExplicit
    ? inTransaction(nextTransaction(world), { type: 'txn-put', ...pair })
    : [{ type: 'put', ...pair, ...(space === 'txn' && { space }) }];
  const down = storesOf(world).filter(
    (node) => restartsStores && world.nodes[node]?.status === 'down',
  );
  const { key, value } = pair;
  const plan = {
    hint: isExplicit
      ? t('{client} writes {key} = {value} in a transaction of its own.', { client, key, value })
      : t('{client} writes {key} = {value}.', { client, key, value }),
    clients: [client],
    commands: [
      ...down.map((node): Command => ({ type: 'restart', node })),
      ...requestCommands(client, requests),
    ],
  };
  // Have the client find the new leader during setup. The guided tour does not show clients yet, so the search would
  // look like a stall.
  const needsLeader = restartsStores && !knowsLeader(world, client, boundOf(space, pair.key));
  const needs = {
    space,
    locate: needsLeader ? [pair.key] : [],
    ...(!isExplicit && { convert: [] }),
  };
  const offer = withSetup(world, plan, needs);
  return offer.ok ? { ...offer, isSample: space === 'raw' && takesSamples(world) } : offer;
}

/** Plans to kill the store that leads a payee's or a locked key's Region, or else the one that leads the most. */
function killOffer(world: World): ActionOffer {
  const payees = openOperations(world).flatMap(({ request }) =>
    request.type === 'move' ? request.to : [],
  );
  for (const key of [...payees, ...heldLocks(world).map((lock) => lock.key)]) {
    const node = leaderOfKey(world, key);
    if (node !== null)
      return simplePlan(
        t('Kills {store}, which leads {key}’s Region.', { store: nodeName(node), key: shown(key) }),
        [{ type: 'kill', node }],
      );
  }
  const leaders = mapRegions(world).flatMap(({ id }) => leaderOf(world, id)?.store ?? []);
  const countLed = (store: NodeId): number => leaders.filter((each) => each === store).length;
  const [node] = [...new Set(leaders)].toSorted((a, b) => countLed(b) - countLed(a));
  if (node === undefined) return unavailable(t('No store is a leader right now.'));
  const hint = t('Kills {store}, which leads {count, plural, one {# Region} other {# Regions}}.', {
    store: nodeName(node),
    count: countLed(node),
  });
  return simplePlan(hint, [{ type: 'kill', node }]);
}

function restartOffer(world: World): ActionOffer {
  const down = Object.values(world.nodes).flatMap(({ id, status }) =>
    status === 'down' ? id : [],
  );
  if (down.length === 0) return unavailable(t('No node is down.'));
  const restarts = down.map((node): Command => ({ type: 'restart', node }));
  return simplePlan(t('Restarts {nodes}.', { nodes: nodeNames(down) }), restarts);
}

/** The number of stores that `grow` adds. */
export const STORES_PER_GROWTH = 3;

/** Plans the one-click action that restores every slow disk and every slow or unreliable link. */
function repairOffer(world: World): ActionOffer {
  const disks = Object.values(world.nodes)
    .filter(({ diskFault }) => diskFault.type === 'slow')
    .map(({ id: node }): Command => ({ type: 'disk', node, fault: { type: 'none' } }));
  const links = Object.values(world.links)
    .filter(({ changed }) => changed)
    .map(({ from, to }): Command => {
      const { latency, jitter } = newLink(world, from, to);
      const reliable = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
      return { type: 'link', from, to, latency, jitter, ...reliable };
    });
  const commands = [...disks, ...links];
  if (commands.length === 0) return unavailable(t('No disk or link is slow.'));
  return simplePlan(t('Makes every slow disk and link normal again.'), commands);
}
