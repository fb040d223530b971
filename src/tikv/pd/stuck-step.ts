// Detects and explains stuck operators. A store never tells PD that it rejected an order, so PD sees only that a step
// takes too long, and looks for the reason in the heartbeats. (The real PD waits for the operator's timeout, which takes
// minutes.)

import { microsOf, type Settings } from '../config.ts';
import type { Micros, StoreId } from '../ids.ts';
import { peerOn } from '../raftstore/region.ts';
import type { OperatorStep } from './operator-types.ts';
import type { KnownRegion } from './regions.ts';
import { hasSpace, type StoreList } from './stores.ts';

export interface StepPlace {
  readonly now: Micros;
  readonly settings: Settings;
  readonly stores: StoreList;
}

/** Returns how long a step may show no progress. This is long enough for an election, or for PD to notice a silent store. */
export const stallTimeoutOf = (settings: Settings): Micros =>
  2 * microsOf(settings['pd.max-store-disconnect']);

/** Returns whether the Region has gone unreported for so long that an order would reach no leader. */
export const isUnheard = ({ flow }: KnownRegion, { now, settings }: StepPlace): boolean =>
  now - flow.since >
  microsOf(settings['raftstore.pd-heartbeat-tick-interval']) + stallTimeoutOf(settings);

const isDownOn = ({ down }: KnownRegion, store: StoreId): boolean =>
  down.some(({ peer }) => peer.storeId === store);

/** Returns whether the new replica is responding and its snapshot is arriving or queued. A slow copy does not count as stuck. */
export function isCopying(step: OperatorStep, known: KnownRegion, place: StepPlace): boolean {
  const { region, leader } = known;
  if (step.type !== 'AddLearner' || peerOn(region, step.toStore) === undefined) return false;
  if (isDownOn(known, step.toStore) || isUnheard(known, place)) return false;
  const { stores, settings } = place;
  const receiving = stores.get(step.toStore)?.stats?.receivingSnapCount ?? 0;
  const sending = stores.get(leader?.storeId ?? 0)?.stats?.sendingSnapCount ?? 0;
  return receiving > 0 || sending >= settings['server.concurrent-send-snap-limit'];
}

/**
 * Returns the time allowed for generating a snapshot, because heartbeats show no progress meanwhile. It is twice the time
 * estimated from the Region's size.
 */
export function generatingTime(step: OperatorStep, known: KnownRegion, place: StepPlace): Micros {
  if (step.type !== 'AddLearner' || isDownOn(known, step.toStore) || isUnheard(known, place))
    return 0;
  const rate = place.settings['server.snap-io-max-bytes-per-sec'];
  return Math.floor((2 * known.flow.size) / rate) * 1_000_000;
}

/** Returns the store that receives a replica or the leadership in this step, or null if there is none. */
export const targetOfStep = (step: OperatorStep): StoreId | null =>
  step.type === 'TransferLeader' || step.type === 'AddLearner' ? step.toStore : null;

/** Explains why the step is stuck, as far as PD can tell. `isReported` is true if the leader sent a heartbeat while PD waited. */
export function stuckReason(
  step: OperatorStep,
  known: KnownRegion,
  { stores, isReported }: { readonly stores: StoreList; readonly isReported: boolean },
): string {
  const leader = `S${known.leader?.storeId ?? 0}`;
  if (!isReported) return 'no leader reports the Region to PD';
  const id = targetOfStep(step);
  const target = id === null ? undefined : stores.get(id);
  if (target !== undefined) {
    const name = `S${target.id}`;
    if (!hasSpace(target)) return `${name} is short of disk space`;
    if (isDownOn(known, target.id)) return `${name} does not answer the leader`;
    if (known.pending.some(({ storeId }) => storeId === target.id))
      return `${name} has not caught up with the log`;
    if (step.type === 'TransferLeader') return `${name} has not taken over the leadership`;
  }
  if (step.type === 'SplitRegion') return `${leader} has not split the Region`;
  if (step.type === 'MergeRegion') return `Region ${step.to.id} has not taken over the keys`;
  const [silent] = known.down;
  const hint = silent === undefined ? '' : `, and S${silent.peer.storeId} does not answer it`;
  return `${leader} has not changed the members${hint}`;
}
