// The one suggestion that fits the moment: what repairs the cluster, or ends a load.

import { firstRepair } from '../../../projections/explanations/actions/repair.ts';
import type { Action } from '../../actions/table/action.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { recoveryWithout } from '../../actions/lost-majority.ts';
import { clusterChanges } from '../../actions/table/cluster-changes.ts';
import { recoveryEntries } from '../../actions/table/replica-actions.ts';
import { section } from '../../actions/table/thing-action.ts';
import type { Entry } from '../../actions/table/thing-action.ts';

export function tryNext(world: World, region: RegionId): Action | undefined {
  const offered = (entry: Entry | null): Action | undefined =>
    section({ type: 'region', region }, { place: 'own', section: 'now' }, { next: entry }).find(
      ({ unavailable }) => unavailable === undefined,
    );
  const repair = firstRepair(world);
  if (repair !== null)
    return offered({ label: repair.label, icon: 'restart', commands: [repair.command] });
  if (recoveryWithout(world, ['destroyed']) !== null)
    return offered(recoveryEntries(world)['recover'] ?? null);
  if (Object.values(world.clients).every(({ load }) => load === null)) return undefined;
  return clusterChanges(world, false).find(({ id }) => id === 'load');
}
