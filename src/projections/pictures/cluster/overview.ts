// Builds the cluster picture's overview: the stores, the clients, PD, and each replica's status in each key range. It does
// not depend on how much room there is for cards.

import type { Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { movesOf } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { clientCard } from './client-card.ts';
import type { ClientCard, ReplicaMove } from './parts.ts';
import { pdCard } from './pd-card.ts';
import { remarksUnderLoad } from './load-remarks.ts';
import { sendersCard } from './senders-card.ts';
import { FRESH_FOR } from './store-keys.ts';
import { storesOverview, type Overview } from './stores-overview.ts';
import { zoneGroups } from './zone-groups.ts';
import { pdMembers } from '../../topics/cluster/pd-group.ts';
import type { VisibleNodes } from './visible-nodes.ts';

export type { VisibleNodes, Overview };

/** Lists the replica moves to draw. A finished move stays visible briefly, so that the old replica does not just vanish. */
function movesAt({ pd }: World, now: Micros): ReplicaMove[] {
  const done = pd.ended.filter(
    (each) => each.status === 'SUCCESS' && now < (each.endedAt ?? 0) + FRESH_FOR,
  );
  return [...done, ...Object.values(pd.operators)].flatMap(({ plan }) => {
    const { added, removed } = movesOf(plan);
    return removed.flatMap((from, i) =>
      added[i] ? { region: plan.regionId, from, to: added[i] } : [],
    );
  });
}

/** A transaction stays the subject until it has ended and the user has done something else. */
function isAboutTransaction({ deeds }: World, clients: readonly ClientCard[]): boolean {
  const last = deeds.list.at(-1)?.command;
  return clients.some(
    ({ node, startTs, steps, waits }) =>
      startTs !== null &&
      (waits.length > 0 ||
        steps.some(({ state }) => state === 'running' || state === 'to-do') ||
        (last?.type === 'request' && last.client === node && steps.length > 1)),
  );
}

export function overviewOf(world: World, now: Micros, visible: VisibleNodes = 'all'): Overview {
  const stores = storesOverview(world, now);
  const clients = Object.keys(world.clients).map((node) => clientCard(world, node, now));
  const pd = visible === 'stores' ? null : pdCard(world, now);
  const isPdNotable = pd?.members.length !== 0 || pd.status !== 'up';
  const shown = {
    clients: visible === 'stores' ? [] : clients,
    pd: visible === 'all' || isPdNotable ? pd : null,
  };
  const senders = sendersCard(world, clients);
  const members = shown.pd === null ? [] : pdMembers(world);
  return {
    ...stores,
    ...shown,
    ...zoneGroups(world, stores, [...shown.clients.map(({ node }) => node), ...members]),
    senders,
    ...(senders && { remarks: remarksUnderLoad(stores) }),
    moves: movesAt(world, now),
    inUse: clients.flatMap(({ keys }) => keys.map(({ space, key }) => boundOf(space, key))),
    isAboutTransaction: isAboutTransaction(world, clients),
  };
}
