// Plans to add stores to the cluster. With zones, they go to those that have the fewest.

import { t } from '../../../language/translate.ts';
import { STORE_NUMBER_MAX, STORES_AT_ONCE } from '../../../sim/cluster-config.ts';
import type { Command } from '../../../sim/command.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { nodeNames } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { storesOf } from '../../topics/cluster/selectors.ts';
import { zoneNames, zoneOf } from '../../topics/cluster/zone.ts';
import { simplePlan, unavailable, type ActionOffer } from './offer.ts';

export function storeOffer(world: World, count: number): ActionOffer {
  const stores = storesOf(world);
  const existing = stores.filter((store) => world.nodes[store]?.status !== 'destroyed');
  if (existing.length + count > STORES_AT_ONCE)
    return unavailable(
      t('A cluster has at most {count} stores. To make room, retire one and then destroy it.', {
        count: STORES_AT_ONCE,
      }),
    );
  if (stores.some((store) => (world.nodes[store]?.number ?? 0) + count > STORE_NUMBER_MAX))
    return unavailable(
      t('Store numbers end at {last}, and none is used twice.', { last: STORE_NUMBER_MAX }),
    );
  const added: NodeId[] = [];
  while (added.length < count) added.push(nextStore([...stores, ...added]));
  const working = Object.values(world.pd.stores).filter(({ state }) => state === 'Up');
  const sizeOf = (zone: string): number =>
    working.filter((store) => zoneOf(world, store.node) === zone).length;
  const zones = world.geography.distances.length > 0 ? zoneNames(world) : [];
  const bySize = zones.toSorted((a, b) => sizeOf(a) - sizeOf(b));
  const joins = added.map((node, place): Command => {
    const value = bySize[place % bySize.length];
    return { type: 'join', node, labels: value === undefined ? [] : [{ key: 'zone', value }] };
  });
  return simplePlan(t('Starts {store} with an empty disk.', { store: nodeNames(added) }), joins);
}
