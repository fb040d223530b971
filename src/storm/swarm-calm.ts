// The end of a mixed storm. First the administrator makes progress possible, and does no more than that. Then the cluster has to come
// to rest on its own.

import { decides } from '../projections/state/membership.ts';
import { isPdGroup, pdLeader } from '../projections/facts/pd-group.ts';
import { replicasOf } from '../projections/facts/questions.ts';
import type { World } from '../projections/state/world.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { PdCommand } from '../tikv/pd/command.ts';
import { isForStores, schedulerNamed } from '../tikv/pd/schedulers.ts';
import { EVICT_SLOW_STORE } from '../tikv/pd/slow-store.ts';
import { canPlace, servingStores, stalledOperators, unfinished } from './progress.ts';
import type { Breach, Storm } from './storm-run.ts';
import { joining } from './swarm-actions.ts';
import type { Disaster } from './swarm-recovery.ts';

/** Long enough for PD to start, and for membership changes under way to be applied. */
const SETTLING: Micros = 3_000_000;
/** The cluster is at rest when nothing has been left to do for longer than PD's schedulers and a Region's heartbeat wait. */
const REST: Micros = 3_500_000;

/**
 * Destroys the lost stores. One that a Region needs for a majority comes back instead, unless the storm is about recovery. Adds stores
 * until there are enough, and lifts the rules, limits and schedulers that would forbid a repair.
 */
export async function makeProgressPossible(
  storm: Storm,
  lost: readonly NodeId[],
  disaster: Disaster | null,
): Promise<void> {
  const { conductor, world } = storm;
  const ask = (request: PdCommand) => conductor.give({ type: 'pd', request });
  await storm.mend(lost);
  if (isPdGroup(world)) {
    await conductor.advance(conductor.now + SETTLING);
    await storm.settle('', () => hasSteadyPd(world));
  }
  await conductor.advance(conductor.now + (lost.length > 0 ? SETTLING : 500_000));
  const recovers = disaster?.hasStruck === true;
  for (const node of lost)
    await conductor.give({
      type: !recovers && isNeeded(world, node) ? 'restart' : 'destroy',
      node,
    });
  const missing = (world.pd.maxReplicas ?? 0) - servingStores(world).length;
  for (let i = 0; i < missing; i++) await conductor.give(joining(world));
  if (missing > 0) await conductor.advance(conductor.now + 1_000_000);
  const stuck = recovers ? await disaster.recover(storm) : null;
  if (stuck !== null) storm.breaches.push(stuck);
  for (const { id: group } of [...world.pd.rules])
    if (!canPlaceAll(world)) await ask({ type: 'remove-rules', group });
  if (world.pd.limits.length > 0)
    await ask({ type: 'store-limit', store: null, limit: null, rate: null });
  // A key with many versions can make a merged Region split at the same place again. PD's own interval makes that rare.
  if (world.settings['schedule.max-merge-region-keys'] > 0)
    await conductor.give({
      type: 'config-set',
      name: 'schedule.split-merge-interval',
      value: 3_600_000,
    });
  for (const { name } of [...world.pd.schedulers]) {
    const known = schedulerNamed(name);
    if (known !== null && (isForStores(known) || known === EVICT_SLOW_STORE))
      await ask({ type: 'remove-scheduler', name, store: null });
  }
}

/** A leader that was cut off until a moment ago may be about to step down. */
const hasSteadyPd = (world: World): boolean =>
  pdLeader(world) !== null && world.at - world.pd.group.since > SETTLING;

/** Whether some replica believes in a membership that has no majority without this store. */
function isNeeded(world: World, store: NodeId): boolean {
  return Object.values(world.regions).some(({ region }) => {
    const own = world.replicas[store]?.[region.id]?.peer;
    const isMember = (peer: number) => region.peers.some(({ id }) => id === peer);
    const listed = region.peers.find(({ storeId }) => storeId === world.nodes[store]?.number)?.id;
    return replicasOf(world, region.id).some(
      ({ initialized, peer, members }) =>
        initialized && isMember(peer) && !decides(members, (id) => id !== own && id !== listed),
    );
  });
}

const canPlaceAll = (world: World): boolean =>
  ['', ...world.pd.rules.flatMap(({ startKey, endKey }) => [startKey, endKey])].every((startKey) =>
    canPlace(world, { startKey, endKey: `${startKey}\0` }),
  );

/** Waits until the cluster is at rest. Returns what is stuck if it never is. */
export async function comeToRest(storm: Storm, calmSince: Micros): Promise<readonly Breach[]> {
  const { conductor, world } = storm;
  let left = [] as string[];
  let leftAt = conductor.now;
  const isDecided = (): boolean => {
    const now = unfinished(world);
    if (now.length > 0) {
      left = now;
      leftAt = conductor.now;
    }
    return stalledOperators(world, calmSince).length > 0 || conductor.now - leftAt >= REST;
  };
  const late = await storm.settle('', isDecided);
  return late === null ? stalledOperators(world, calmSince) : left.map((text) => text + late);
}
