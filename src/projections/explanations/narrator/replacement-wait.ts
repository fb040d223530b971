// Narrates PD's wait before it replaces a silent store, so that time can hurry through that wait.

import { t } from '../../../language/translate.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { hasSpace } from '../../../tikv/pd/stores.ts';
import { duration, nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { reaches, type MappedRegion } from '../../topics/cluster/region-map.ts';
import { hasLoad, leaderOf } from '../../topics/cluster/selectors.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { shortfallsOf } from '../../topics/status/availability.ts';
import { missingStores, outClaims, regionClaims } from './cluster-problems.ts';
import { narrating, type Narration } from './narration.ts';

/** How long the outcome of an action stays up before the wait replaces it. That is six seconds at the default speed. */
const OUTCOME_TIME: Micros = 600_000;

/** Whether PD is sure to replace this replica if its store stays silent. With placement rules, only PD can tell. */
function willReplace(world: World, { id, stores }: MappedRegion, silent: NodeId): boolean {
  const { pd, settings } = world;
  const planner = pdLeader(world);
  const leader = leaderOf(world, id)?.store;
  if (planner === null || leader === undefined) return false;
  const talks = (a: NodeId, b: NodeId): boolean => reaches(world, a, b) && reaches(world, b, a);
  return (
    settings['schedule.enable-remove-down-replica'] &&
    settings['schedule.replica-schedule-limit'] > 0 &&
    pd.rules.length + pd.isolationLevel.length + world.broken.length === 0 &&
    stores.length === (pd.maxReplicas ?? settings['replication.max-replicas']) &&
    talks(leader, planner) &&
    (world.nodes[silent]?.status !== 'up' ||
      ![planner, leader].some((node) => reaches(world, silent, node))) &&
    Object.values(pd.stores).some(
      ({ id: store, node, state }) =>
        state === 'Up' &&
        !stores.includes(node) &&
        canServe(world, node) &&
        talks(node, planner) &&
        talks(node, leader) &&
        hasSpace({ stats: pd.stats[store] ?? null }),
    )
  );
}

/** Returns null until the outcome of the last action, which ended at `until`, has been up long enough to be read. */
export function narrateReplacementWait(world: World, at: Micros, until: Micros): Narration | null {
  const [silent, ...others] = missingStores(world);
  if (silent === undefined || others.length > 0 || hasLoad(world)) return null;
  const state = Object.values(world.pd.stores).find(({ node }) => node === silent)?.state;
  if (state === undefined || state === 'Offline' || state === 'Tombstone') return null;
  const { noSpare, reduced } = shortfallsOf(world);
  const regions = [...noSpare, ...reduced].map(({ region }) => region);
  const isDue = (region: MappedRegion): boolean =>
    willReplace(world, region, silent) &&
    at >= Math.max(until, leaderOf(world, region.id)!.since) + OUTCOME_TIME;
  if (!regions.every(isDue)) return null;
  const ids = regions.map(({ id }) => id);
  const claims = [...outClaims(world, [silent]), ...regionClaims(ids, 'working')];
  // There is no countdown, because a screen reader would announce every tick.
  return narrating(
    'pd-waits',
    'wait',
    claims,
  )(
    t('PD waits before it replaces {store}.', { store: nodeName(silent) }),
    t(
      'Most stores come back, and copying is expensive. After {time} of silence, other stores get new copies of its Regions.',
      { time: duration(microsOf(world.settings['pd.max-store-down-time'])) },
    ),
  );
}
