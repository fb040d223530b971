// Determines what each pending operation of a raw workload is waiting for right now. A trace would give the same result,
// but it is too slow to build for every request, and the journal records that it needs are soon dropped.

import { equalPlain } from '../../../base/plain.ts';
import { QUEUE_IS_FULL } from '../../../tikv/cpu/processor.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { DEADLINE_EXCEEDED, EXPIRED_AT_LATCH } from '../../../tikv/raftstore/deadline.ts';
import type { Operation, CallAttempt } from '../../state/clients.ts';
import type { Replica } from '../../state/raft.ts';
import type { LoadCost, LoadWait } from '../../state/traffic.ts';
import { defaultTiming, linkKey, type StableWorld } from '../../state/world.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { canTalk } from '../cluster/reach.ts';
import { mapped, reaches } from '../cluster/region-map.ts';

const waitOn = (cost: LoadCost, ...nodes: NodeId[]): LoadWait[] => [{ cost, nodes, weight: 1 }];

/** Returns what the operation is waiting for, with weights that add up to 1. Several replicas may share one wait. */
export function currentWaits(world: StableWorld, operation: Operation, now: Micros): LoadWait[] {
  const { client, to: store, region, progress, waiting: backoff } = operation;
  if (world.nodes[client]?.status === 'paused') return waitOn('paused', client);
  if (backoff !== null && now < backoff.until) return backoffWaits(world, operation);
  if (backoff !== null || store === null || region === null || progress === undefined)
    return waitOn('pd', pdNode(world), client);
  if (progress.stage === 'answer') {
    if (progress.arrivesAt === null) return waitOn('answer', store, client);
    const lastTry = operation.tries?.at(-1);
    if (lastTry?.failure?.type === 'ServerIsBusy') return refusalWaits(lastTry);
    // If the operation is still pending after the response, it was rejected, and the client is asking PD for the Region.
    return now < progress.arrivesAt
      ? waitOn('network', store, client)
      : waitOn('pd', pdNode(world), client);
  }
  if (progress.stage === 'request') {
    if (progress.startsAt === null) return waitOn('answer', client, store);
    if (now < progress.startsAt) return waitOn('network', client, store);
  }
  const status = world.nodes[store]?.status;
  if (status !== 'up') return waitOn(status === 'paused' ? 'paused' : 'answer', store);
  if (progress.stage === 'queued') {
    // One of the queued requests is on the CPU, so count that fraction as CPU time and the rest as queuing.
    const cpuShare = 1 / (world.traffic.queues[store]?.length ?? 1);
    return [
      { cost: 'busy', nodes: [store], weight: 1 - cpuShare },
      { cost: 'cpu', nodes: [store], weight: cpuShare },
    ];
  }
  const replica = world.replicas[store]?.[region];
  if (replica === undefined) return waitOn('store', store);
  if (progress.stage === 'proposed') return commitWaits(world, replica, progress.index);
  // A write that has not been proposed yet can only be waiting for a latch.
  if (operation.request.type !== 'get') return waitOn('latch', store);
  return readWaits(world, replica, operation, now - (progress.startsAt ?? now));
}

/** Attributes a `ServerIsBusy` rejection to the specific cause that the store reported. */
function refusalWaits({ store, failure }: CallAttempt): LoadWait[] {
  if (equalPlain(failure, EXPIRED_AT_LATCH)) return waitOn('latch', store);
  const isCrowded = equalPlain(failure, QUEUE_IS_FULL) || equalPlain(failure, DEADLINE_EXCEEDED);
  return waitOn(isCrowded ? 'room' : 'store', store);
}

/** Attributes a backoff to whatever caused the previous attempt to fail. */
function backoffWaits(world: StableWorld, operation: Operation): LoadWait[] {
  const { client, to, region, waiting: backoff, tries = [] } = operation;
  const store = to ?? client;
  if (backoff?.kind === 'pdRPC') return waitOn('pd', pdNode(world), client);
  if (backoff?.kind === 'tikvDiskFull') return waitOn('full', store);
  if (backoff?.kind === 'serverBusy') {
    const refused = tries.findLast(({ failure }) => failure?.type === 'ServerIsBusy');
    return refused === undefined ? waitOn('store', store) : refusalWaits(refused);
  }
  if (leaderOf(world, region ?? 0) === null) return waitOn('leader');
  return backoff?.kind === 'tikvRPC' ? waitOn('answer', client, store) : waitOn('route');
}

const votersOf = (world: StableWorld, region: RegionId): readonly NodeId[] => {
  const known = world.regions[region]?.region;
  return known ? mapped(known).voters : [];
};

/** The stages that a voter goes through to acknowledge an entry, in order. `out` means that it is unreachable. */
const VOTER_STAGES = ['out', 'snapshot', 'entry', 'disk', 'answer', 'done'] as const;
type VoterStage = (typeof VOTER_STAGES)[number];

function stageOf(world: StableWorld, leader: Replica, voter: NodeId, index: number): VoterStage {
  if (voter === leader.store) return leader.persistedIndex >= index ? 'done' : 'disk';
  const progress = leader.progress.find(({ store }) => store === voter);
  if ((progress?.matched ?? 0) >= index) return 'done';
  if (!reaches(world, leader.store, voter)) return 'out';
  if (progress?.state === 'snapshot') return 'snapshot';
  const replica = world.replicas[voter]?.[leader.region];
  if (replica === undefined) return 'entry';
  // The leader limits in-flight entries per follower, so blame the follower's disk for entries held back by that limit.
  const isHeldBack =
    (progress?.next ?? 0) <= index && replica.persistedIndex < replica.log.lastIndex;
  if (replica.log.lastIndex < index && !isHeldBack) return 'entry';
  return replica.persistedIndex < index ? 'disk' : 'answer';
}

/** Blames a commit's wait on the voter that will complete the majority, or evenly on all voters at that stage. */
function commitWaits(world: StableWorld, leader: Replica, index: number): LoadWait[] {
  const { store, region } = leader;
  if (leader.commit >= index) return applyWaits(leader);
  if (leader.role !== 'leader') return waitOn('leader');
  const voters = votersOf(world, region);
  const stages = voters.map((voter) => stageOf(world, leader, voter, index));
  const decidingStage = stages
    .toSorted((a, b) => VOTER_STAGES.indexOf(b) - VOTER_STAGES.indexOf(a))
    .at(voters.length >> 1);
  if (decidingStage === undefined || decidingStage === 'out' || decidingStage === 'done')
    return waitOn('majority', store);
  const awaited = voters.filter((_, i) => stages[i] === decidingStage);
  const weight = 1 / awaited.length;
  return awaited.map((voter) => {
    if (decidingStage === 'disk' || decidingStage === 'snapshot')
      return { cost: decidingStage, nodes: [voter], weight };
    const nodes = decidingStage === 'entry' ? [store, voter] : [voter, store];
    return { cost: 'network', nodes, weight };
  });
}

/** Blames the disk if committed entries are not persisted yet, because a replica must persist them before applying. */
const applyWaits = ({ store, persistedIndex, commit }: Replica): LoadWait[] =>
  waitOn(persistedIndex < commit ? 'disk' : 'apply', store);

/**
 * Determines whether a read is waiting for the leader's read index check or for the log to be applied. One check serves
 * many reads, so this read's progress is estimated from `elapsed`.
 */
function readWaits(
  world: StableWorld,
  replica: Replica,
  { tries }: Operation,
  elapsed: Micros,
): LoadWait[] {
  const { store, region } = replica;
  const leader = replica.role === 'leader' ? store : replica.leader;
  if (leader === null) return waitOn('leader');
  const readIndex = tries?.at(-1)?.readIndex;
  if (readIndex !== undefined && replica.applied < readIndex)
    return replica.persistedIndex < Math.min(readIndex, replica.log.lastIndex)
      ? waitOn('disk', store)
      : waitOn('network', leader, store);
  const latency = (from: NodeId, to: NodeId): Micros =>
    (world.links[linkKey(from, to)] ?? defaultTiming(world)).latency;
  const roundTrip = (voter: NodeId): Micros => latency(leader, voter) + latency(voter, leader);
  const voters = votersOf(world, region);
  // Find the follower whose response completes the majority for the read index check.
  const decider = voters
    .filter((voter) => voter !== leader && reaches(world, leader, voter))
    .toSorted((a, b) => roundTrip(a) - roundTrip(b))[(voters.length >> 1) - 1];
  if ((decider === undefined && voters.length > 1) || !canTalk(world, store, leader))
    return waitOn('majority', leader);
  const route = [store, leader, decider ?? leader, leader, store];
  const hops = route.slice(1).flatMap((to, i): [NodeId, NodeId][] => {
    const from = route[i] ?? to;
    return from === to ? [] : [[from, to]];
  });
  let remaining = elapsed;
  for (const hop of hops) if ((remaining -= latency(...hop)) < 0) return waitOn('network', ...hop);
  if (replica.applied < replica.commit || hops.length === 0) return applyWaits(replica);
  // Blame the follower's disk if it is behind, because a follower responds only after persisting earlier entries.
  const follower = world.replicas[decider ?? '']?.[region];
  if (follower !== undefined && follower.persistedIndex < follower.log.lastIndex)
    return waitOn('disk', follower.store);
  // The read index check is overdue because of jitter or a lost message, so spread the wait over all its hops.
  return hops.map((nodes) => ({ cost: 'network', nodes, weight: 1 / hops.length }));
}
