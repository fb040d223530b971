// Liveness checks for storms (randomized fault tests). Once the faults are over, every operation must finish, every
// Region must get a leader and the replicas that its rules require, PD must run out of work, and deleted stores must
// become tombstones. Each check returns one message per stuck item.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { leaderOf, openOperations } from '../../projections/topics/cluster/selectors.ts';
import type { OperatorState } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import {
  meetsLabels,
  rulesOf,
  type KeyRange,
  type PlacementRule,
} from '../../tikv/pd/placement-rules.ts';
import { isJoint, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';

/** How long a PD operator's step may take. Without faults, it takes about a second, even with a snapshot. */
const STEP_TIMEOUT: Micros = 12_000_000;

export const operationsLeft = (world: World): string[] =>
  openOperations(world).map(
    ({ op, client, request }) =>
      `progress:operations: operation ${op} of ${client} (${request.type}) has not ended`,
  );

/** Lists everything that keeps the cluster from being idle. */
export const unfinished = (world: World): string[] => [
  ...operationsLeft(world),
  ...Object.values(world.regions).flatMap(({ region }) => regionProblem(world, region) ?? []),
  ...replicasLeft(world),
  ...Object.values(world.pd.operators).map(
    (each) => `progress:operators: ${operatorText(each)} is left`,
  ),
  ...Object.values(world.pd.stores)
    .filter(({ state }) => state === 'Offline')
    .map(({ id }) => `progress:stores: S${id} was deleted and is still Offline`),
];

/** Reports replicas on running stores that are stuck in a merge or belong to no Region, including uninitialized ones. */
const replicasLeft = ({ replicas, regions, nodes, pd }: World): string[] =>
  Object.values(replicas)
    .flatMap((byRegion) => Object.values(byRegion))
    .filter(({ store }) => nodes[store]?.status === 'up' && !isTombstone({ nodes, pd }, store))
    .flatMap(({ store, region, peer, initialized, mergingInto }) => {
      const name = store.toUpperCase();
      if (regions[region]?.region.peers.some(({ id }) => id === peer) !== true)
        return `progress:leftovers: ${name} still has ${initialized ? 'a' : 'an empty'} replica of Region ${region}`;
      return mergingInto === undefined
        ? []
        : `progress:merges: ${name} has not finished the merge of Region ${region}`;
    });

/**
 * Reports Regions that cannot commit while the store `full` is almost out of space. A Region is exempt if that store
 * missed the split that created it, because only the parent's log entries could give the store a replica.
 */
export const uncommitted = (world: World, full: NodeId): string[] =>
  Object.values(world.regions).flatMap(({ region }) => {
    const isMember = region.peers.some(({ storeId }) => storeNode(storeId) === full);
    const overlapping = Object.values(world.replicas[full] ?? {}).some(
      ({ described }) =>
        described !== null && described.id !== region.id && regionsOverlap(described, region),
    );
    if (isMember && overlapping) return [];
    const leader = leaderOf(world, region.id);
    return leader !== null && leader.commit === leader.log.lastIndex
      ? []
      : `progress:commits: Region ${region.id} cannot commit while ${full.toUpperCase()} is almost full`;
  });

/**
 * Reports pending repairs that need no new store: removing a replica on a tombstone store, or promoting a learner when
 * there are too few stores.
 */
export function undoneRepairs(world: World): string[] {
  const { rules, maxReplicas } = world.pd;
  const serving = servingStores(world);
  const lacksVoters = rules.length === 0 && serving.length < (maxReplicas ?? 0);
  return Object.values(world.regions).flatMap(({ region: { id, peers } }) =>
    peers.flatMap(({ storeId, role }) => {
      if (isTombstone(world, storeNode(storeId)))
        return `progress:repairs: Region ${id} still lists S${storeId}, which is a tombstone`;
      return lacksVoters && role === 'Learner' && serving.includes(storeId)
        ? `progress:repairs: Region ${id} has too few voters, and a learner on S${storeId}`
        : [];
    }),
  );
}

/** Reports PD operators that have stalled since the faults ended, without waiting for PD's much longer timeout. */
export const stalledOperators = (world: World, faultsEndedAt: Micros): string[] =>
  Object.values(world.pd.operators)
    .filter(
      ({ createdAt, stepsAt }) =>
        world.at - Math.max(faultsEndedAt, createdAt, ...stepsAt) > STEP_TIMEOUT,
    )
    .map(
      (each) =>
        `progress:operators: ${operatorText(each)} has not moved for ${STEP_TIMEOUT / 1e6} s of calm`,
    );

function operatorText({ plan, step, rejected }: OperatorState): string {
  const why = rejected === null ? '' : `, refused: ${rejected.reason}`;
  return `${plan.desc} on Region ${plan.regionId} (at ${plan.steps[step]?.type}${why})`;
}

function regionProblem(world: World, region: Region): string | null {
  const { id, peers } = region;
  const roles = peers.map(({ storeId, role }) => `${role} on S${storeId}`).join(', ');
  if (leaderOf(world, id) === null)
    return `progress:leaders: Region ${id} (${roles}) has no leader`;
  const flaw = (text: string) => `progress:replicas: Region ${id} (${roles}) ${text}`;
  if (isJoint(region)) return flaw('is still joint');
  const serving = servingStores(world);
  for (const { storeId, id: peer } of peers) {
    if (!serving.includes(storeId))
      return flaw(`still counts on S${storeId}, which is gone or deleted`);
    const replica = world.replicas[storeNode(storeId)]?.[id];
    if (replica?.peer !== peer || !replica.initialized) return flaw(`has no data on S${storeId}`);
  }
  const slots = slotsIn(world, region);
  if (slots.length === 0) return flaw('is not split at the bounds of its placement rules');
  const isLearner = (store: StoreId) =>
    peers.some(({ storeId, role }) => storeId === store && role === 'Learner');
  const fits = (rule: PlacementRule, store: StoreId) =>
    isLearner(store) === (rule.role === 'learner') && allows(world, rule, store);
  const stores = peers.map(({ storeId }) => storeId);
  return slots.length === peers.length && canFill(slots, stores, fits)
    ? null
    : flaw(`should have: ${slots.map(slotName).join(', ')}`);
}

const slotName = ({ role, constraints }: PlacementRule): string =>
  [role, ...constraints.map(({ key, op, value }) => `${key} ${op} ${value}`)].join(' ');

/** Checks whether PD has marked the store as a tombstone. Such a store cannot start again, so its disk never changes. */
export const isTombstone = ({ nodes, pd }: Pick<World, 'nodes' | 'pd'>, store: NodeId): boolean =>
  pd.stores[nodes[store]?.number ?? 0]?.state === 'Tombstone';

/** The stores that exist and that PD may put replicas on. */
export const servingStores = ({ nodes, pd }: World): StoreId[] =>
  Object.values(nodes)
    .filter(({ kind, status }) => kind === 'store' && status !== 'destroyed')
    .map(({ number }) => number)
    .filter((id) => pd.stores[id]?.state !== 'Offline' && pd.stores[id]?.state !== 'Tombstone');

/** Whether there are enough serving stores to satisfy every placement rule for this range. */
export const canPlace = (world: World, range: KeyRange): boolean =>
  canFill(slotsIn(world, range), servingStores(world), (rule, store) => allows(world, rule, store));

/** One slot for each replica that the placement rules require. */
const slotsIn = ({ pd }: World, range: KeyRange): PlacementRule[] =>
  rulesOf(pd.rules, range, pd.maxReplicas ?? 0).flatMap((rule) =>
    Array.from({ length: rule.count }, () => rule),
  );

const allows = ({ pd }: World, { constraints }: PlacementRule, store: StoreId): boolean =>
  meetsLabels(pd.stores[store]?.labels ?? [], constraints);

/** Whether each required replica can get its own store. It does not use PD's fit algorithm, since that is under test. */
function canFill(
  [slot, ...others]: readonly PlacementRule[],
  stores: readonly StoreId[],
  fits: (slot: PlacementRule, store: StoreId) => boolean,
): boolean {
  if (slot === undefined) return true;
  if (others.length >= stores.length) return false;
  const without = (store: StoreId) => stores.filter((each) => each !== store);
  return stores.some((store) => fits(slot, store) && canFill(others, without(store), fits));
}
