// Finds the clients that are free to run a one-click action, and anything that would block the action. An election does
// not count as an obstacle, because it ends by itself.

import type { Bytes } from '../../../base/bytes.ts';
import { boundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { ALL_CLIENTS } from '../../../sim/cluster-config.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import { needsPdWords } from '../../topics/pd/pd-group-words.ts';
import { nameIn } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import {
  impairedSentence,
  missingVoters,
  missingVoterWords,
} from '../../topics/status/outage-words.ts';
import { regionStatus } from '../../topics/status/region-status.ts';
import { type ActionPlan, unavailable, type ActionOffer, type ActionSetup } from './offer.ts';
import { advice } from '../../topics/wording/advice.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { requestsOf } from '../../topics/requests/requests.ts';

/** Whether the client's next request would become part of a transaction. */
export function isInTransaction(world: World, client: NodeId): boolean {
  const last = world.clients[client]?.open.findLast(({ request }) =>
    ['begin', 'commit', 'rollback', 'move'].includes(request.type),
  );
  if (last !== undefined) return last.request.type === 'begin';
  const txn = world.transactions.list.findLast((each) => each.client === client);
  return txn?.phase === 'open' && txn.endedAt === null;
}

/** Returns the clients available for an action: idle ones first, then busy ones, then those to be restarted or added, and last those that Requests would give up. */
export function freeClients(world: World): NodeId[] {
  const withStatus = (status?: string): NodeId[] =>
    ALL_CLIENTS.filter((client) => world.nodes[client]?.status === status);
  const running = withStatus('up').filter(
    (client) => !isInTransaction(world, client) && world.clients[client]?.load === null,
  );
  const yielding = withStatus('up').filter(
    (client) => !isInTransaction(world, client) && runsRequests(world, client),
  );
  const idle = running.filter((client) => isIdle(world, client));
  return [...new Set([...idle, ...running, ...withStatus('down'), ...withStatus(), ...yielding])];
}

export const runsRequests = (world: World, client: NodeId): boolean =>
  requestsOf(world)?.clients.includes(client) === true;

/** Whether the client has no open request of the user's. */
export const isIdle = (world: World, client: NodeId): boolean =>
  world.clients[client]?.open.every(({ op }) => isLoadOp(op)) ?? true;

export const noFreeClient = (): string =>
  paragraph([
    t('Too few clients are free.'),
    advice('resume', t('Resume one, or end its transaction or load.')),
  ]);

/** Explains why the Region of this encoded key cannot accept a write (from `client`, if given). */
export function regionObstacle(world: World, bound: Bytes, client?: NodeId): string | null {
  const region = regionAt(mapRegions(world), bound) ?? 0;
  const status = regionStatus(world, region);
  switch (status.kind) {
    case 'no-majority':
      return t('{trouble}, so Region {region} has no majority.', {
        trouble: missingVoterWords(world, missingVoters(world, [status.availability])),
        region,
      });
    case 'absent':
    case 'forced':
      return t('An unsafe recovery is under way.');
    case 'impaired':
      return ['paused', 'cut-off'].includes(status.impairment) ? null : impairedSentence(status);
    case 'rivals':
    case 'led':
      return client === undefined ? null : cutObstacle(world, client, status.leader.store);
    case 'starting':
    case 'electing':
    case 'leaderless':
      return null;
  }
}

export function pdObstacle(world: World, client?: NodeId): string | null {
  const pd = pdLeader(world);
  if (pd === null) return needsPdWords(world);
  return client === undefined ? null : cutObstacle(world, client, pd);
}

const cutObstacle = (world: World, client: NodeId, node: NodeId): string | null =>
  canTalk(world, client, node)
    ? null
    : paragraph([
        t('{client} cannot reach {node}.', { client, node: nameIn(world, node) }),
        advice('heal', t('Heal the network first.')),
      ]);

/** Explains why a client cannot write these keys, or returns null. PD is needed only for timestamps and uncached Regions. */
export function writeObstacle(
  world: World,
  client: NodeId,
  space: KeySpace,
  keys: readonly Bytes[],
): string | null {
  for (const key of keys) {
    const bound = boundOf(space, key);
    const needsPd = space === 'txn' || !knowsLeader(world, client, bound);
    const obstacle =
      regionObstacle(world, bound, client) ?? (needsPd ? pdObstacle(world, client) : null);
    if (obstacle !== null) return obstacle;
  }
  return null;
}

export function knowsLeader(world: World, client: NodeId, bound: Bytes): boolean {
  const id = regionAt(mapRegions(world), bound) ?? 0;
  const cached = world.clients[client]?.cache[id];
  return (
    cached !== undefined &&
    cached.region.epoch.version === world.regions[id]?.region.epoch.version &&
    cached.leader === leaderOf(world, id)?.store
  );
}

/** Adds the setup that the plan needs, or explains why the setup's writes would fail. */
export function withSetup(
  world: World,
  plan: Pick<ActionPlan, 'hint' | 'clients' | 'commands'>,
  needs: Partial<ActionSetup> = {},
): ActionOffer {
  const { convert = world.samples.raw, create = [], space = 'txn', locate = [] } = needs;
  if (convert.length + create.length + locate.length === 0)
    return { ...plan, ok: true, setup: null };
  // Skip clients that are set to be killed during their next commit, or the setup transaction would trigger the kill.
  const free = freeClients(world).filter((each) => !world.clients[each]?.trap);
  const client = plan.clients.find((each) => free.includes(each)) ?? free[0];
  if (client === undefined) return unavailable(noFreeClient());
  const obstacle =
    writeObstacle(world, client, 'raw', convert) ??
    writeObstacle(world, client, 'txn', convert) ??
    writeObstacle(world, client, space, create);
  if (obstacle !== null) return unavailable(obstacle);
  return { ...plan, ok: true, setup: { client, convert, create, space, locate } };
}
