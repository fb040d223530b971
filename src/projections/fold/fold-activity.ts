// Folds journal records into the activity list, from which the on-screen narration is written. Cluster events of the
// same kind are merged, but never across a user action, so that causes stay before their effects.

import type { EventOfType } from '../../sim/record.ts';
import { splitCause } from '../state/cluster.ts';
import type { Mark } from '../../sim/mark.ts';
import { equalPlain } from '../../base/plain.ts';
import type { Command } from '../../sim/command.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import { issuedIn } from '../topics/commands/issued-command.ts';
import { hasManyRegions, leaderOf, termSpans, regionCount } from '../topics/cluster/selectors.ts';
import { mapped } from '../topics/cluster/region-map.ts';
import type { Operation } from '../state/clients.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import {
  type ItemOf,
  ACTIVITY_KEPT,
  type ActivityFacts,
  type ActivityItem,
  type SingleEvent,
  type ActivityTopic,
} from '../state/activity.ts';
import { operatorOn } from '../state/pd.ts';
import type { World } from '../state/world.ts';
import { hasSetupName } from '../topics/attempts/attempt.ts';
import { attemptsOf, txnOf } from '../topics/transactions/transaction.ts';
import { followsHiddenWork, isHiddenEffect, isHiddenWork } from './fold-hidden.ts';
import { operatorBehindCampaign } from './fold-moves.ts';
import { isNewer } from './fold-region.ts';
import { leaderGap } from '../topics/raft/succession.ts';
import { trafficLoad } from '../topics/traffic/loads.ts';
import { isWriteStep, stepAround } from '../topics/clients/step-requests.ts';
import { isRequestsLoad } from '../../tikv/client/load.ts';
import { requestsOf } from '../topics/requests/requests.ts';

/** Appends an item to the activity list, `world.history`. It replaces `earlier`, if given, and continues its count. */
export function putActivity(
  world: World,
  at: Micros,
  facts: ActivityFacts,
  earlier?: ActivityItem,
): void {
  const isHidden = isHiddenEffect(world, at, facts);
  const activity: Writable<World['history']> = own(world, world, 'history');
  // A hidden event must not take an item that was told out of the story.
  const merged = isHidden && !earlier?.isHidden ? undefined : earlier;
  if (merged !== undefined) activity.splice(activity.lastIndexOf(merged), 1);
  const count = (merged?.count ?? 0) + 1;
  const place = { at, record: world.records - 1, action: world.deeds.actions };
  activity.push({ ...facts, ...place, count, ...(isHidden && { isHidden }) });
  if (activity.length > ACTIVITY_KEPT) activity.shift();
}

/** Finds the item of this kind that a new event should be merged into. */
export function mergeableItem<Type extends ActivityItem['type']>(
  world: World,
  type: Type,
  matches: (item: ItemOf<Type>) => boolean = () => true,
): ItemOf<Type> | undefined {
  const found = world.history.findLast(
    (item) => item.type === 'single' || (item.type === type && matches(item as ItemOf<Type>)),
  );
  if (found?.isHidden && !followsHiddenWork(world, world.at)) return undefined;
  return found?.type === type ? (found as ItemOf<Type>) : undefined;
}

/** Appends an event that is listed on its own. An exact repeat of the newest item only raises that item's count. */
function putSingle(world: World, at: Micros, topic: ActivityTopic, single: SingleEvent): void {
  const newest = world.history.at(-1);
  const isRepeat = newest?.type === 'single' && equalPlain(newest.single, single);
  putActivity(world, at, { type: 'single', topic, single }, isRepeat ? newest : undefined);
}

/** Adds a command to the activity list. Call before updating `world`. */
export function noteCommand(world: World, at: Micros, command: Command): void {
  // Skip these two commands, because the client's own events already report them.
  if (command.type === 'request' || command.type === 'outside') return;
  const given = issuedIn(world, command);
  const hitsLeader =
    (command.type === 'kill' || command.type === 'pause') && isTheLeader(world, command.node);
  const traffic = ('client' in command ? world.clients[command.client]?.load : trafficLoad(world))
    ?.load;
  const requests = command.type === 'load' ? requestsOf(world)?.load : undefined;
  putSingle(world, at, commandTopic(world, command), {
    type: 'command',
    given,
    hitsLeader,
    ...(traffic?.kind === 'traffic' && { traffic }),
    ...(requests && { requests }),
  });
}

const NO_SETUP: SingleEvent & { type: 'setup' } = {
  type: 'setup',
  converted: [],
  written: [],
  started: [],
};

/** Merges the commands that prepare the cluster for one user action into a single activity item. */
export function noteSetup(world: World, at: Micros, command: Command, mark: Mark = {}): void {
  const item = mergeableItem(world, 'single');
  const isHidden = isHiddenWork(mark);
  const isSame = !isHidden && (mark.isOpening || item?.at === at);
  const earlier = item?.single.type === 'setup' && isSame ? item.single : NO_SETUP;
  const setup = { ...earlier };
  if (command.type === 'join' || command.type === 'restart')
    setup.started = [...setup.started, command.node];
  else if (command.type === 'request' && 'value' in command.request) {
    const list = mark.role === 'convert' ? 'converted' : 'written';
    setup[list] = [...setup[list], command.request.key];
  } else return;
  const activity: Writable<World['history']> = own(world, world, 'history');
  if (earlier !== NO_SETUP && item !== undefined) activity.splice(activity.lastIndexOf(item), 1);
  const topic = setup.converted.length > 0 ? 'convert' : 'setup';
  putActivity(world, at, { type: 'single', topic, single: setup });
  if (isHidden) activity[activity.length - 1] = { ...activity.at(-1)!, isHidden };
}

function isTheLeader(world: World, node: NodeId): boolean {
  if (world.pd.group.leader === node) return true;
  const [only] = hasManyRegions(world) ? [] : Object.values(world.regions);
  return only !== undefined && leaderOf(world, only.region.id)?.store === node;
}

function commandTopic(world: World, command: Command): ActivityTopic {
  if (command.type === 'kill')
    return world.nodes[command.node]?.kind === 'client' ? 'kill-client' : 'kill';
  if (command.type === 'pause' || command.type === 'restart') return command.type;
  if (command.type === 'join' && command.node.startsWith('s')) return 'join';
  return command.type === 'pd' && command.request.type === 'delete-store' ? 'retire' : 'command';
}

/** Adds an election to the activity list, unless it ends a split or a leader transfer. Call before updating `world`. */
export function noteElection(
  world: World,
  at: Micros,
  store: NodeId,
  { region, term }: { readonly region: RegionId; readonly term: number },
): void {
  const isOnlyRegion = !hasManyRegions(world);
  const isFirst = termSpans(world, region).every(({ leader }) => leader === null);
  if (isFirst && world.timeline.splits.some(({ made }) => made === region)) return;
  if (operatorBehindCampaign(world, store, region) !== null) return;
  const earlier = mergeableItem(world, 'elections');
  const regions = [...new Set([...(earlier?.regions ?? []), region])];
  const stores = [...new Set([...(earlier?.stores ?? []), store])];
  const [gap] = [earlier?.gap ?? [], leaderGap(world, region, store, at) ?? []]
    .flat()
    .toSorted((a, b) => b.to - b.from - (a.to - a.from));
  putActivity(
    world,
    at,
    { type: 'elections', regions, stores, store, term, isOnlyRegion, ...(gap && { gap }) },
    earlier,
  );
}

/** Many Regions can meet the limit together, and one item tells of all that do so within this time. */
const REGION_LIMIT_QUIET: Micros = 60_000_000;

/** Records that a leader learned of PD's refusal to split at the limit of Regions, and adds that to the activity list. */
export function noteRegionLimit(world: World, at: Micros, reason: string): void {
  if (at - (world.pd.splitRefusedAt ?? -Infinity) >= REGION_LIMIT_QUIET)
    putSingle(world, at, 'refusal', { type: 'pd-refused', reason });
  own(world, world, 'pd').splitRefusedAt = at;
}

/** Adds a split to the activity list when the first store applies it. Call before updating `world`. */
export function noteSplit(
  world: World,
  at: Micros,
  { region, regions }: EventOfType<'raftstore/region-split'>,
): void {
  const oldRegion = world.regions[region]?.region;
  const newRegion = regions.find(({ id }) => id === region);
  if (oldRegion === undefined || newRegion === undefined || !isNewer(newRegion, oldRegion)) return;
  const earlier = mergeableItem(world, 'splits');
  const count = regionCount(world);
  const keys = regions
    .filter(({ startKey }) => startKey !== oldRegion.startKey)
    .flatMap((each) => mapped(each).from ?? []);
  const isOrdered = operatorOn(world.pd, region)?.plan.kinds.includes('split') === true;
  const isLoadSplit = splitCause(world.regions[region]!, regions).byLoad === true;
  const byLoad = isLoadSplit && (!earlier || earlier.byLoad);
  const bySize = !isOrdered && !isLoadSplit && earlier?.bySize !== false;
  const before = earlier?.before ?? count;
  const after = count + regions.length - 1;
  putActivity(
    world,
    at,
    { type: 'splits', before, after, region, keys, bySize, ...(byLoad && { byLoad }) },
    earlier,
  );
}

/** Adds a merge or its rollback to the activity list when the first store applies it. Call before updating `world`. */
export function noteMerge(
  world: World,
  at: Micros,
  event: EventOfType<'raftstore/region-merged' | 'raftstore/merge-rolled-back'>,
): void {
  const { region: target, to } = event;
  const known = world.regions[target]?.region;
  if (known === undefined || !isNewer(to, known)) return;
  if (event.type === 'raftstore/merge-rolled-back')
    return putSingle(world, at, 'merge-rolled-back', { type: 'merge-rolled-back', region: to.id });
  const after = regionCount(world) - 1;
  const earlier = mergeableItem(world, 'merges');
  putActivity(world, at, { type: 'merges', source: event.source.id, target, after }, earlier);
}

/** Adds a notable PD event to the activity list. Call before updating `world`. */
export function notePd(world: World, at: Micros, member: NodeId, event: PdEvent): void {
  if (event.type === 'pd/became-leader' && world.pd.group.last !== null)
    putSingle(world, at, 'pd-leader', { type: 'pd-leader', member });
  if (event.type === 'pd/command-refused')
    putSingle(world, at, 'refusal', { type: 'pd-refused', reason: event.reason });
  if (event.type === 'pd/store-changed') {
    const { id, node, state } = event.store;
    if (state === world.pd.stores[id]?.state) return;
    if (state === 'Down') putSingle(world, at, 'store-down', { type: 'store-down', store: node });
    if (state === 'Tombstone')
      putSingle(world, at, 'store-empty', { type: 'store-empty', store: node });
  }
  if (event.type !== 'pd/operator-ended' || event.status !== 'SUCCESS') return;
  const { plan, transfer } = world.pd.operators[event.operator] ?? {};
  const type = plan === undefined ? null : moveKind(plan);
  if (plan === undefined || type === null) return;
  // An operator also succeeds if its target wins an ordinary election, which has an item of its own.
  if (type === 'leader-moves' && !transfer?.hasMadeLeader) return;
  const replicasPerStore = plan.reason.type === 'size' ? replicasOnEach(world) : null;
  putActivity(world, at, { type, plan, each: replicasPerStore }, mergeableItem(world, type));
}

function moveKind({ steps }: OperatorPlan): 'replica-moves' | 'leader-moves' | null {
  // Skip merge operators, because merges are listed separately.
  if (steps.some(({ type }) => type === 'MergeRegion')) return null;
  if (steps.some(({ type }) => type === 'AddLearner' || type === 'RemovePeer'))
    return 'replica-moves';
  return steps.some(({ type }) => type === 'TransferLeader') ? 'leader-moves' : null;
}

/** Returns the number of replicas per store if all stores have the same number, and null otherwise. */
function replicasOnEach({ pd, regions }: World): number | null {
  const peers = Object.values(regions).flatMap(({ region }) => region.peers);
  const counts = Object.values(pd.stores)
    .filter(({ state }) => state !== 'Tombstone')
    .map(({ id }) => peers.filter(({ storeId }) => storeId === id).length);
  return new Set(counts).size === 1 ? (counts[0] ?? null) : null;
}

/** Adds a client event to the activity list. Call after updating `world`, so that the operation is complete. */
export function noteClient(world: World, at: Micros, client: NodeId, event: ClientEvent): void {
  if (event.type === 'client/trap-met')
    putSingle(world, at, 'kill-client', { type: 'client-died', client, step: event.step });
  if (event.type !== 'client/op-ended') return;
  const { op, outcome } = event;
  if (isLoadOp(op)) {
    // Skip traffic and Requests, even what ends after they stop, because the timeline's curves already count them.
    const running = world.clients[client]?.load;
    if (running && (running.load.kind === 'traffic' || isRequestsLoad(running.load))) return;
    const earlier = mergeableItem(world, 'load', (item) => item.client === client);
    const { lastLoad, lastRequests } = world.traffic;
    if (!running && !earlier && (lastLoad?.client === client || lastRequests !== null)) return;
    const failed = (earlier?.failed ?? 0) + (outcome.status === 'ok' ? 0 : 1);
    return putActivity(world, at, { type: 'load', client, failed }, earlier);
  }
  const operation = world.clients[client]?.ended.at(-1);
  if (operation?.op !== op || isIntermediate(world, operation)) return;
  const { request, unseen, isUnlocked = false, isLockLost, fallback, setback = null } = operation;
  const ended = {
    client,
    request,
    outcome,
    unseen,
    isUnlocked,
    setback,
    ...(isLockLost && { isLockLost }),
  };
  const conflict = attemptsOf(world, operation).at(-2)?.conflict?.key;
  putSingle(world, at, conflict === undefined ? topicOf(operation) : 'conflict', {
    type: 'operation',
    ...(conflict !== undefined && { conflict }),
    ...readerOf(world, operation),
    operation: fallback === undefined ? ended : { ...ended, fallback },
  });
}

/** Names the transaction of a successful read, as the headline and the steps table do. */
function readerOf(world: World, { request, outcome, txnTs }: Operation): { reader?: string } {
  const isRead = request.type === 'txn-get' || request.type === 'txn-scan';
  const txn = isRead && outcome?.status === 'ok' ? txnOf(world, txnTs ?? -1) : null;
  return txn === null || hasSetupName(txn) ? {} : { reader: txn.name };
}

/**
 * Checks whether an operation is an intermediate step to leave out of the activity list. For a one-click transaction,
 * only the commit is listed. For a manual step, one result is listed, or none if the step only writes.
 */
function isIntermediate(world: World, { op, request, outcome }: Operation): boolean {
  if (outcome?.status !== 'ok') return false;
  const step = stepAround(world, op);
  if (step !== null)
    return request.type === 'begin' || request !== step.request || isWriteStep(step);
  if (!['begin', 'buffered'].includes(outcome.result.type)) return false;
  const { list } = world.deeds;
  const action = list.find((issued) => issued.op === op)?.action;
  const last = list.findLast((issued) => issued.action === action)?.command;
  return last?.type === 'request' && last.request.type === 'commit';
}

function topicOf({ outcome }: Operation): ActivityTopic {
  if (outcome?.status === 'undetermined') return 'unknown';
  if (outcome?.status !== 'ok') return 'answer';
  const { result } = outcome;
  if (result.type === 'put' || result.type === 'delete') return 'write';
  if (result.type === 'gc') return 'gc';
  const commits = result.type === 'move' || result.type === 'commit';
  return commits && result.commitTs !== null ? 'commit' : 'answer';
}
