// Applies PD's records to the `World`: its view of the stores and Regions, its configuration and its operators.

import { equalPlain } from '../../base/plain.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { EventOfType } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import type { StoreInfo } from '../../tikv/pd/message.ts';
import { foldRecoveryStage, forgetRecovery } from './fold-recovery.ts';
import { dropMergeOrders } from './fold-merge.ts';
import { markReplicaMove, operatorBehindCampaign } from './fold-moves.ts';
import { foldPdRefusal } from './undo.ts';
import { own, ownEntry, type Writable } from '../state/copy-on-write.ts';
import { ENDED_OPERATORS_KEPT, operatorOn, type OperatorState, type PdState } from '../state/pd.ts';
import type { World } from '../state/world.ts';

export function foldPd(world: World, at: Micros, event: PdEvent): void {
  const pd = own(world, world, 'pd');
  switch (event.type) {
    case 'pd/bootstrapped':
      pd.bootstrapped = true;
      return;
    case 'pd/store-changed':
      noteStore(world, pd, event.store);
      own(world, pd, 'stores')[event.store.id] = event.store;
      // A tombstone store sends no more stats and holds no data.
      if (event.store.state === 'Tombstone') delete own(world, pd, 'stats')[event.store.id];
      return;
    case 'pd/store-measured':
      own(world, pd, 'stats')[event.store] = event.stats;
      return;
    case 'pd/region-learned': {
      const { region, leader, term } = event;
      own(world, pd, 'regions')[region.id] = { region, leader, term, learnedAt: at };
      return;
    }
    case 'pd/region-measured':
      own(world, pd, 'flow')[event.regionId] = event.flow;
      return;
    case 'pd/recovery-stage':
      return foldRecoveryStage(world, at, event);
    case 'pd/regions-forgotten':
    case 'pd/regions-replaced':
      for (const id of event.regions) {
        delete own(world, pd, 'regions')[id];
        delete own(world, pd, 'flow')[id];
      }
      return;
    case 'pd/schedulers-changed':
      pd.schedulers = event.schedulers;
      return;
    case 'pd/config-changed':
      noteConfig(world, pd);
      pd.maxReplicas = event.maxReplicas;
      pd.locationLabels = event.locationLabels;
      pd.isolationLevel = event.isolationLevel;
      pd.rules = event.rules;
      pd.pinned = event.pinned ?? [];
      pd.limits = event.limits;
      return;
    case 'pd/command-refused':
      pd.refused = { at, reason: event.reason };
      return foldPdRefusal(world, event.command);
    case 'pd/tso-bound-saved':
      pd.boundMs = event.boundMs;
      return;
    case 'pd/tso-given':
      pd.timestamp = event.timestamp;
      if (!event.isRoutine) pd.given += event.count;
      return;
    case 'pd/resolved-ts-reported':
      pd.minResolvedTs = Math.max(pd.minResolvedTs, event.min);
      return;
    case 'pd/safe-point-moved':
      pd.safePoint = event.txnSafePoint;
      return;
    default:
      return foldOperator(world, pd, at, event);
  }
}

function foldOperator(world: World, pd: Writable<PdState>, at: Micros, event: PdEvent): void {
  if (event.type === 'pd/operator-created') {
    const { operator: plan } = event;
    own(world, pd, 'operators')[plan.id] = {
      plan,
      status: 'CREATED',
      createdAt: at,
      startedAt: null,
      endedAt: null,
      step: 0,
      stepsAt: [],
      rejected: null,
      why: null,
    };
    return;
  }
  if (!('operator' in event)) return;
  const operators = own(world, pd, 'operators');
  const state = ownEntry(world, operators, event.operator);
  if (state === undefined) return;
  if (event.type === 'pd/operator-started')
    Object.assign(state, { status: 'STARTED', startedAt: at });
  if (event.type === 'pd/operator-step-finished') {
    state.step = event.step + 1;
    state.rejected = null;
    own(world, state, 'stepsAt').push(at);
    markReplicaMove(world, at, state);
  }
  if (event.type !== 'pd/operator-ended') return;
  Object.assign(state, { status: event.status, endedAt: at, why: event.why });
  delete operators[event.operator];
  const ended = own(world, pd, 'ended');
  ended.push(state);
  if (ended.length > ENDED_OPERATORS_KEPT) ended.shift();
}

/** Records whether a Region's leader accepted or rejected PD's order. */
export function foldOrder(
  world: World,
  store: NodeId,
  { region, order, refused }: EventOfType<'raftstore/order-received'>,
): void {
  const state = ownOperator(world, operatorOn(world.pd, region));
  if (state === undefined) return;
  state.rejected = refused === null ? null : { store, reason: refused };
  if (order === 'transfer-leader' && refused === null && state.transfer?.step !== state.step)
    state.transfer = { step: state.step, hasMadeLeader: false };
}

/** Records that PD's transfer made this store the leader, if it did. Call before the store's campaign ends. */
export function foldTransferWon(world: World, store: NodeId, region: RegionId): void {
  const state = ownOperator(world, operatorBehindCampaign(world, store, region));
  if (state !== undefined) state.transfer = { step: state.step, hasMadeLeader: true };
}

const ownOperator = (
  world: World,
  operator: OperatorState | null,
): Writable<OperatorState> | undefined =>
  operator === null
    ? undefined
    : ownEntry(world, own(world, own(world, world, 'pd'), 'operators'), operator.plan.id);

/**
 * Records that PD's order failed after the leader accepted it: the target declined leadership, or the split was not
 * proposed.
 */
export function foldLateRefusal(
  world: World,
  store: NodeId,
  { region, command, reason }: EventOfType<'raftstore/admin-refused'>,
): void {
  const operator = operatorOn(world.pd, region);
  const step = operator?.plan.steps[operator.step];
  const isOrdered =
    step?.type === 'TransferLeader'
      ? command === 'transfer-leader' && store === storeNode(step.toStore)
      : step?.type === 'SplitRegion' && command === 'batch-split';
  const state = isOrdered ? ownOperator(world, operator) : undefined;
  if (state !== undefined) state.rejected = { store, reason };
}

/** Ends a pending split that PD refused at the limit of Regions. Its leader reports that as soon as PD's answer arrives. */
export function foldRefusedSplit(
  world: World,
  at: Micros,
  { region, command }: EventOfType<'raftstore/admin-refused'>,
): void {
  if (command !== 'batch-split' || world.pd.splitRefusedAt !== at) return;
  const known = world.regions[region];
  if (known === undefined) return;
  const { splitAsked: _refused, ...rest } = known;
  own(world, world, 'regions')[region] = rest;
}

/** Records an unsynced configuration change, so that it can be reverted if PD loses power. */
function noteConfig(world: World, pd: Writable<PdState>): void {
  const { maxReplicas, locationLabels, isolationLevel, rules, pinned, limits } = pd;
  const before = { maxReplicas, locationLabels, isolationLevel, rules, pinned, limits };
  own(world, pd, 'unsynced').push({ write: null, durableAt: null, before });
}

/** Records an unsynced change if the store's labels or membership changed. PD does not persist liveness. */
function noteStore(world: World, pd: Writable<PdState>, store: StoreInfo): void {
  const before = pd.stores[store.id];
  const stored = ({ state, labels }: StoreInfo) => [
    state === 'Offline',
    state === 'Tombstone',
    labels,
  ];
  if (before !== undefined && !equalPlain(stored(before), stored(store)))
    own(world, pd, 'unsynced').push({ write: null, durableAt: null, before });
}

/** Tracks which of PD's changes are durable. Each change is persisted by the first disk write that starts after it. */
export function foldPdDisk(world: World, event: SimEvent): void {
  const { unsynced } = world.pd;
  if (unsynced.length === 0) return;
  const pd = own(world, world, 'pd');
  if (event.type === 'disk/write-started')
    pd.unsynced = unsynced.map((change) =>
      change.write === null
        ? { ...change, write: event.write, durableAt: event.durableAt }
        : change,
    );
  if (event.type === 'disk/durable')
    pd.unsynced = unsynced.filter(({ write }) => write === null || write > event.write);
}

/** Treats writes that finished before PD was killed as durable, even if PD was paused and never saw them finish. */
export function foldPdKilled(world: World, at: Micros): void {
  const pd = own(world, world, 'pd');
  pd.unsynced = pd.unsynced.filter(({ durableAt }) => durableAt === null || durableAt > at);
}

/** Resets PD to the state on its disk, which drops all operators and reverts the unsynced changes. */
export function foldPdDown(world: World): void {
  const pd = own(world, world, 'pd');
  pd.operators = {};
  dropMergeOrders(world, world.at);
  forgetRecovery(world);
  for (const { before } of pd.unsynced.toReversed())
    if ('id' in before) own(world, pd, 'stores')[before.id] = before;
    else Object.assign(pd, before);
  pd.unsynced = [];
  // PD does not persist liveness, so each store counts as disconnected until PD hears from it again.
  for (const store of Object.values(pd.stores))
    if (store.state === 'Up' || store.state === 'Down')
      own(world, pd, 'stores')[store.id] = { ...store, state: 'Disconnected' };
}
