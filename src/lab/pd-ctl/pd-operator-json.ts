// Prints operators as pd-ctl does: one string each, with PD's wording for the steps. Times are in virtual time. (PD:
// pkg/schedule/operator/{operator,step,builder}.go String)
// Untranslated file: it imitates pd-ctl's own output.

import { byType, type ByType } from '../../base/by-type.ts';
import type { RegionId, StoreId } from '../../tikv/ids.ts';
import { mergeStepOf } from '../../tikv/pd/operator.ts';
import type { OperatorStatus, OperatorStep, PeerAt } from '../../tikv/pd/operator-types.ts';
import type { OperatorState } from '../../projections/state/pd.ts';
import { clock } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { print } from './pd-json.ts';
import { operatorsOf, type OperatorWord } from './pd-select.ts';

function changes(step: { promote: readonly PeerAt[]; demote: readonly PeerAt[] }): string {
  const peer = ({ peerId, storeId }: PeerAt): string => `peer ${peerId} on store ${storeId}`;
  return [
    ...step.promote.map((at) => `, promote learner ${peer(at)} to voter`),
    ...step.demote.map((at) => `, demote voter ${peer(at)} to learner`),
  ].join('');
}

const STEPS: ByType<OperatorStep, string> = {
  TransferLeader: (step) => `transfer leader from store ${step.fromStore} to store ${step.toStore}`,
  AddLearner: (step) => `add learner peer ${step.peerId} on store ${step.toStore}`,
  PromoteLearner: (step) => `promote learner peer ${step.peerId} on store ${step.toStore} to voter`,
  RemovePeer: (step) => `remove peer on store ${step.fromStore}`,
  ChangePeerV2Enter: (step) => `use joint consensus${changes(step)}`,
  ChangePeerV2Leave: (step) => `leave joint state${changes(step)}`,
  MergeRegion: (step) => `merge region ${step.from.id} into region ${step.to.id}`,
  SplitRegion: (step) => `split region with policy ${step.policy.toUpperCase()}`,
};

/** Summarizes a plan, as in `mv peer: store [1] to [4]`. */
function brief({ regionId, steps }: OperatorState['plan']): string {
  const merge = mergeStepOf({ steps });
  if (merge !== null) return `merge: region ${merge.from.id} to ${merge.to.id}`;
  const list = (stores: readonly StoreId[]) => `[${stores.join(',')}]`;
  const added = steps.flatMap((step) => (step.type === 'AddLearner' ? [step.toStore] : []));
  const removed = steps.flatMap((step) => (step.type === 'RemovePeer' ? [step.fromStore] : []));
  if (added.length > 0)
    return removed.length > 0
      ? `mv peer: store ${list(removed)} to ${list(added)}`
      : `add peer: store ${list(added)}`;
  if (removed.length > 0) return `rm peer: store ${list(removed)}`;
  const [first] = steps;
  if (first?.type === 'TransferLeader')
    return `transfer leader: store ${first.fromStore} to ${first.toStore}`;
  if (first?.type === 'PromoteLearner') return `promote peer: store ${list([first.toStore])}`;
  return first?.type === 'SplitRegion'
    ? `split: region ${regionId} use policy ${first.policy.toUpperCase()}`
    : '';
}

function operatorText({ plan, step, createdAt, startedAt }: OperatorState): string {
  const { desc, kinds, regionId, regionEpoch, steps } = plan;
  const words = steps.map((each, i) => `${i}:{${byType(STEPS, each)}}`).join(', ');
  const times = `createAt:${clock(createdAt)}, startAt:${clock(startedAt ?? createdAt)}`;
  const region = `region:${regionId}(${regionEpoch.version}, ${regionEpoch.confVer})`;
  return `${desc} {${brief(plan)}} (kind:${kinds.join(',')}, ${region}, ${times}, currentStep:${step}, steps:[${words}])`;
}

/** Prints the running operators of the given kinds. A null kind selects all of them. */
export const operatorsJson = (world: World, kinds: readonly (OperatorWord | null)[]): string =>
  print(kinds.flatMap((kind) => operatorsOf(world, kind)).map(operatorText));

/** Prints the status of a Region's current operator, or else of its most recent one. */
export function operatorStatusJson({ pd }: World, region: RegionId): string {
  const isForRegion = ({ plan }: OperatorState) => plan.regionId === region;
  const known = Object.values(pd.operators).find(isForRegion) ?? pd.ended.findLast(isForRegion);
  if (known === undefined) return 'operator not found';
  return print(`status: ${STATUSES[known.status]}, operator: ${operatorText(known)}`);
}

/** The status names used on the wire. (pdpb.OperatorStatus) */
const STATUSES: Readonly<Record<OperatorStatus, string>> = {
  CREATED: 'RUNNING',
  STARTED: 'RUNNING',
  SUCCESS: 'SUCCESS',
  CANCELED: 'CANCEL',
  REPLACED: 'REPLACE',
  EXPIRED: 'TIMEOUT',
  TIMEOUT: 'TIMEOUT',
};

/** Prints the finished operators, with their durations. */
export const operatorHistoryJson = ({ pd }: World): string =>
  print(
    pd.ended.map((ended) => {
      const at = ended.endedAt ?? ended.createdAt;
      const took = `${Math.floor((at - (ended.startedAt ?? at)) / 1000) / 1000}s`;
      return `${operatorText(ended)} (finishAt:${clock(at)}, duration:${took})`;
    }),
  );
