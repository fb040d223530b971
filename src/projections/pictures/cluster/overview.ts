// Builds the overview in the cluster diagram: the store columns, the clients, PD, and a thin stripe for each key range
// (row). The overview does not depend on which rows are expanded.

import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { movesOf } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { clientCard } from './client-card.ts';
import type { ReplicaMove } from './parts.ts';
import { pdCard } from './pd-card.ts';
import { FRESH_FOR } from './store-keys.ts';
import { rowAt, replicaTableOf } from './rows.ts';
import { storesOverview, type Overview } from './stores-overview.ts';
import { zoneColumns } from './zone-columns.ts';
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

/** If `only` is set, the overview contains just that Region's rows. */
export function overviewOf(
  world: World,
  now: Micros,
  only: RegionId | null,
  visible: VisibleNodes = 'all',
): Overview {
  const stores = storesOverview(world, now, only);
  const { rows } = replicaTableOf(world);
  const clients = Object.keys(world.clients).map((node) => clientCard(world, node, now));
  const inUse = clients.flatMap(({ keys }) => keys.map(({ space, key }) => boundOf(space, key)));
  const used = inUse.flatMap((bound) => rows[rowAt(rows, bound)]?.region ?? []);
  const pd = visible === 'stores' ? null : pdCard(world, now);
  const isPdNotable = pd?.members.length !== 0 || pd.status !== 'up';
  const shown = {
    clients: visible === 'stores' ? [] : clients,
    pd: visible === 'all' || isPdNotable ? pd : null,
  };
  const members = shown.pd === null ? [] : pdMembers(world);
  return {
    ...stores,
    ...shown,
    ...zoneColumns(world, stores, [...shown.clients.map(({ node }) => node), ...members]),
    moves: movesAt(world, now),
    inUse,
    eventful: [...new Set([...stores.eventful, ...used])],
  };
}
