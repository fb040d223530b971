// Runs the recovery phase that ends a mixed storm (a randomized fault test). The administrator does only what is needed
// to make progress possible, and the cluster must then settle by itself. Restarting or adding a store could hide a bug,
// so that happens only if the cluster cannot recover otherwise.

import { isQuorum } from '../../projections/state/membership.ts';
import { isPdGroup, pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { isForStores, schedulerNamed } from '../../tikv/pd/schedulers.ts';
import {
  canPlace,
  servingStores,
  stalledOperators,
  uncommitted,
  undoneRepairs,
  unfinished,
} from '../run/progress.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';
import { joining } from './actions.ts';
import type { MajorityLoss } from './recovery.ts';

/** Long enough for PD to start, and for membership changes under way to be applied. */
const SETTLING: Micros = 3_000_000;
/** The cluster counts as settled once it has been idle for longer than PD's scheduler and Region heartbeat intervals. */
const IDLE_FOR: Micros = 3_500_000;
const AN_HOUR = 3_600_000;
export const ALMOST_FULL = { type: 'almost-full' } as const;
/** PD's default store limit in replicas per minute, which lets every repair finish within the recovery phase. */
const DEFAULT_STORE_LIMIT = 15;

/** The faults that remain in effect after fault injection has stopped. */
export interface LastingFaults {
  /** The stores that stay down. */
  readonly lost: readonly NodeId[];
  readonly disaster: MajorityLoss | null;
  /** The store whose disk stays almost full, if there is one. */
  readonly full: NodeId | null;
}

/**
 * Makes the minimum repairs that the cluster needs. Lost stores are destroyed, or restarted if a Region needs them for a
 * majority and unsafe recovery is not under test. Freeing disk space, adding stores and relaxing rules come last, because
 * they could hide a bug.
 */
export async function makeProgressPossible(storm: Storm, lasting: LastingFaults): Promise<void> {
  const { conductor, world } = storm;
  const { lost, disaster, full } = lasting;
  await storm.mend(lost);
  if (full !== null) await conductor.give({ type: 'disk', node: full, fault: ALMOST_FULL });
  if (isPdGroup(world)) {
    await conductor.advance(conductor.now + SETTLING);
    await storm.settle('', () => hasSteadyPd(world));
  }
  await conductor.advance(conductor.now + (lost.length > 0 ? SETTLING : 500_000));
  const needsUnsafeRecovery = disaster?.hasStruck === true;
  for (const node of lost) {
    const type = !needsUnsafeRecovery && isNeeded(world, node) ? 'restart' : 'destroy';
    await conductor.give({ type, node });
  }
  await addStores(storm, 1);
  const stuck = needsUnsafeRecovery ? await disaster.recover(storm) : null;
  if (stuck !== null) storm.breaches.push(stuck);
  if (full !== null) {
    await requireProgress(storm, () => uncommitted(world, full));
    await conductor.give({ type: 'disk', node: full, fault: { type: 'none' } });
  }
  for (const { store, type: limit, rate } of world.pd.limits.slice())
    if (rate < DEFAULT_STORE_LIMIT)
      await storm.askPd({ type: 'store-limit', store, limit, rate: null });
  await removeLeaderSchedulers(storm);
  await requireProgress(storm, () => undoneRepairs(world));
  await addStores(storm, world.pd.maxReplicas ?? 0);
  for (const { id: group } of world.pd.rules.slice())
    if (!canPlaceAll(world)) await storm.askPd({ type: 'remove-rules', group });
}

/** Waits until nothing is stuck, and fails the storm if that takes too long. */
export async function requireProgress(
  storm: Storm,
  stuck: () => readonly StormViolation[],
): Promise<void> {
  if (storm.breaches.length > 0) return;
  const late = await storm.settle('', () => stuck().length === 0);
  if (late !== null) storm.breaches.push(...stuck().map((text) => text + late));
}

async function addStores({ conductor, world }: Storm, count: number): Promise<void> {
  const missing = count - servingStores(world).length;
  for (let i = 0; i < missing; i++) await conductor.give(joining(world));
  if (missing > 0) await conductor.advance(conductor.now + 1_000_000);
}

/** Removes the schedulers that grant or evict a store's leaders, if they could leave a Region with no eligible leader. */
async function removeLeaderSchedulers(storm: Storm): Promise<void> {
  const { pd } = storm.world;
  const leaderSchedulers = pd.schedulers.filter(({ name }) => {
    const known = schedulerNamed(name);
    return known !== null && isForStores(known);
  });
  const affectedStores = new Set(leaderSchedulers.flatMap(({ stores }) => stores));
  const voters = Math.min(pd.maxReplicas ?? 0, servingStores(storm.world).length);
  if (pd.rules.length === 0 && affectedStores.size < voters) return;
  for (const { name } of leaderSchedulers)
    await storm.askPd({ type: 'remove-scheduler', name, store: null });
}

/** Breaks the endless split-merge cycle that a key with many versions can cause, by restoring PD's long split-merge interval. */
async function stopSplitMergeLoop(
  { conductor, world }: Storm,
  faultsEndedAt: Micros,
): Promise<void> {
  const { merges, splits } = world.timeline;
  const merged = merges.find(({ mergedAt }) => mergedAt !== null && mergedAt >= faultsEndedAt);
  const hasSplitAgain = splits.some(({ at }) => at > (merged?.mergedAt ?? Infinity));
  const name = 'schedule.split-merge-interval';
  if (hasSplitAgain && world.settings[name] < AN_HOUR)
    await conductor.give({ type: 'config-set', name, value: AN_HOUR });
}

/** Checks that PD has had the same leader for a while, since a recently isolated one may be about to step down. */
const hasSteadyPd = (world: World): boolean =>
  pdLeader(world) !== null && world.at - world.pd.group.since > SETTLING;

/** Checks whether any replica, going by its own view of the membership, needs this store for a majority. */
export function isNeeded(world: World, store: NodeId): boolean {
  return Object.values(world.regions).some(({ region }) => {
    const localPeer = world.replicas[store]?.[region.id]?.peer;
    const isMember = (peer: number) => region.peers.some(({ id }) => id === peer);
    const listedPeer = region.peers.find(
      ({ storeId }) => storeId === world.nodes[store]?.number,
    )?.id;
    return replicasOf(world, region.id).some(
      ({ initialized, peer, members }) =>
        initialized &&
        isMember(peer) &&
        !isQuorum(members, (id) => id !== localPeer && id !== listedPeer),
    );
  });
}

const canPlaceAll = (world: World): boolean =>
  ['', ...world.pd.rules.flatMap(({ startKey, endKey }) => [startKey, endKey])].every((startKey) =>
    canPlace(world, { startKey, endKey: `${startKey}\0` }),
  );

/** Waits until the cluster has settled. If it never does, returns what is stuck. */
export async function waitUntilIdle(
  storm: Storm,
  faultsEndedAt: Micros,
): Promise<readonly StormViolation[]> {
  const { conductor, world } = storm;
  let stuck = [] as string[];
  let stuckAt = conductor.now;
  const isDecided = (): boolean => {
    const pending = unfinished(world);
    if (pending.length > 0) {
      stuck = pending;
      stuckAt = conductor.now;
    }
    return stalledOperators(world, faultsEndedAt).length > 0 || conductor.now - stuckAt >= IDLE_FOR;
  };
  const late = await storm.settle('', isDecided, () => stopSplitMergeLoop(storm, faultsEndedAt));
  return late === null ? stalledOperators(world, faultsEndedAt) : stuck.map((text) => text + late);
}
