// Records each leader or replica move on the timeline while a workload runs, and measures how much load it shifts.

import { SECOND, storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { operatorOn, transfersTo, type OperatorState } from '../state/pd.ts';
import { addMark, type MoveMark } from '../state/timeline.ts';
import type { SecondCounts } from '../state/traffic.ts';
import type { World } from '../state/world.ts';
import { mapRegions } from '../topics/cluster/region-map.ts';
import { ownMarks } from './fold-timeline.ts';

/** How long to measure a Region's load after it moves. Earlier counts won't do, as a newly split Region has none. */
const MEASURED_SECONDS = 5;

type Move = Pick<MoveMark, 'at' | 'part' | 'from' | 'to' | 'by'>;

function markMove(world: World, id: RegionId, move: Move): void {
  const region = world.regions[id]?.region;
  if (region === undefined || world.traffic.demand.rate === 0) return;
  const moves = ownMarks(world, 'moves');
  addMark(moves, { ...move, region, seconds: 0, requests: 0, allRequests: 0, regions: 0 });
}

const initiatorOf = ({ plan }: OperatorState): MoveMark['by'] =>
  plan.reason.type === 'asked' ? 'user' : 'pd';

const isInTransfer = (world: World, store: NodeId, region: RegionId): boolean =>
  world.replicas[store]?.[region]?.campaign?.isTransfer === true;

/** Returns the operator whose transfer started this store's campaign. Its target can also campaign on its own. */
export function operatorBehindCampaign(
  world: World,
  store: NodeId,
  region: RegionId,
): OperatorState | null {
  const operator = isInTransfer(world, store, region) ? operatorOn(world.pd, region) : null;
  return operator !== null && transfersTo(operator, store) ? operator : null;
}

/** Records a leader change as a move if a transfer by PD or the user made it. Call before the store's campaign ends. */
export function markLeaderMove(world: World, at: Micros, region: RegionId, to: NodeId): void {
  const last = world.timeline.terms[region]?.findLast(({ leader }) => leader !== null);
  if (!last?.leader || last.leader === to || !isInTransfer(world, to, region)) return;
  const move = { at, part: 'leader', from: last.leader, to } as const;
  const operator = operatorBehindCampaign(world, to, region);
  if (operator !== null) return markMove(world, region, { ...move, by: initiatorOf(operator) });
  const isByUser = world.deeds.list.some(
    ({ at: givenAt, command }) =>
      command.type === 'admin' &&
      command.region === region &&
      command.request.type === 'transfer-leader' &&
      storeNode(command.request.to) === to &&
      givenAt >= (last.leaderFrom ?? 0),
  );
  if (isByUser) markMove(world, region, { ...move, by: 'user' });
}

/** Records a replica move if the operator has just removed the old peer, which is when the load leaves its store. */
export function markReplicaMove(world: World, at: Micros, operator: OperatorState): void {
  const { steps, regionId } = operator.plan;
  const step = steps[operator.step - 1];
  if (step?.type !== 'RemovePeer') return;
  const index = steps.filter(({ type }) => type === 'RemovePeer').indexOf(step);
  const added = steps.filter((each) => each.type === 'AddLearner')[index];
  if (added === undefined) return;
  const from = storeNode(step.fromStore);
  const to = storeNode(added.toStore);
  markMove(world, regionId, { at, part: 'replica', from, to, by: initiatorOf(operator) });
}

/** Adds the request counts of a completed second to the moves that happened shortly before it. */
export function measureMoves(world: World, counts: SecondCounts): void {
  const begin = counts.second * SECOND;
  const { moves } = world.timeline;
  const first = moves.findLastIndex(({ at }) => at <= begin - MEASURED_SECONDS * SECOND) + 1;
  for (const [i, move] of moves.slice(first).entries()) {
    if (move.at > begin) return;
    const replicas = Object.values(counts.stores).flatMap((store) => Object.values(store.replicas));
    ownMarks(world, 'moves')[first + i] = {
      ...move,
      seconds: move.seconds + 1,
      requests: move.requests + requestsOf(world, move, counts),
      allRequests: replicas.reduce((sum, { served }) => sum + served, move.allRequests),
      regions: mapRegions(world).length,
    };
  }
}

/**
 * Counts the requests that a move shifted to the new store. A leader handles all of its Region's requests, and a
 * follower only the writes and any reads that it serves itself.
 */
function requestsOf(
  world: World,
  { region: { id }, part, to }: MoveMark,
  { stores }: SecondCounts,
): number {
  const replicas = Object.values(stores).flatMap((store) => store.replicas[id] ?? []);
  if (part === 'leader') return replicas.reduce((sum, { served }) => sum + served, 0);
  const leads = world.replicas[to]?.[id]?.role === 'leader';
  const reads = leads ? 0 : (stores[to]?.replicas[id]?.served ?? 0);
  return reads + Math.max(0, ...replicas.map(({ copied }) => copied));
}
