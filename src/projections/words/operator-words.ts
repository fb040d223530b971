// Operators of PD in words: what one will do, why, and how far it has come.

import { byType, type ByType } from '../../base/by-type.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type {
  OperatorReason,
  OperatorStatus,
  OperatorStep,
  PeerAt,
} from '../../tikv/pd/operator-types.ts';
import { mergeStepOf } from '../../tikv/pd/operator.ts';
import type { KeyRange, RuleGroup } from '../../tikv/pd/placement-rules.ts';
import type { OperatorState, withoutRoom } from '../state/pd.ts';
import { keyText } from '../facts/region-map.ts';
import { duration, listed, nodeName, plural } from '../state/format.ts';

const store = (id: StoreId): string => nodeName(storeNode(id));

/** After `PD will`, the steps as one plan: `move the replica of Region 5 from S1 to S4`. */
export function planWords(region: RegionId, steps: readonly OperatorStep[]): string {
  const merge = mergeStepOf({ steps });
  if (merge !== null && steps.length > 1)
    return `${planWords(region, steps.slice(0, -1))}, then ${STEPS.MergeRegion(merge, region)}`;
  const added = steps.flatMap((step) => (step.type === 'AddLearner' ? [store(step.toStore)] : []));
  const gone = steps.flatMap((step) => (step.type === 'RemovePeer' ? [store(step.fromStore)] : []));
  const replicas = (stores: readonly string[]) => (stores.length === 1 ? 'replica' : 'replicas');
  if (added.length > 0 && gone.length > 0)
    return `move the ${replicas(added)} of Region ${region} from ${listed(gone)} to ${listed(added)}`;
  if (gone.length > 0) return `remove the ${replicas(gone)} of Region ${region} on ${listed(gone)}`;
  if (added.length > 0) {
    const votes = steps.some(
      ({ type }) => type === 'PromoteLearner' || type === 'ChangePeerV2Enter',
    );
    return `add a ${votes ? 'replica' : 'learner'} of Region ${region} on ${listed(added)}`;
  }
  return steps.map((step) => byType(STEPS, step, region)).join(', then ');
}

/** After `PD will`, one step: `add a learner of Region 5 on S4`. */
const STEPS: ByType<OperatorStep, string, [region: RegionId]> = {
  TransferLeader: ({ fromStore, toStore }, region) =>
    `transfer the leadership of Region ${region} from ${store(fromStore)} to ${store(toStore)}`,
  AddLearner: ({ toStore }, region) => `add a learner of Region ${region} on ${store(toStore)}`,
  PromoteLearner: ({ toStore }, region) =>
    `promote the learner of Region ${region} on ${store(toStore)}`,
  RemovePeer: ({ fromStore }, region) =>
    `remove the replica of Region ${region} on ${store(fromStore)}`,
  ChangePeerV2Enter: (step, region) =>
    isJointChange(step)
      ? `move Region ${region} to a joint configuration to ${changeWords(step)}`
      : `${changeWords(step)} in Region ${region}`,
  ChangePeerV2Leave: (_, region) => `let Region ${region} leave the joint configuration`,
  MergeRegion: ({ from, to, isPassive }) =>
    isPassive
      ? `keep Region ${to.id} unchanged until it has taken over Region ${from.id}`
      : `merge Region ${from.id} into Region ${to.id}`,
  SplitRegion: ({ policy, keys }, region) =>
    policy === 'usekey' && keys.length > 0
      ? `split Region ${region} at ${listed(keys.map(keyText))}`
      : `split Region ${region} in the middle`,
};

type Change = Extract<OperatorStep, { readonly promote: readonly PeerAt[] }>;

/** A single change needs no joint configuration, although the step has the same name. */
const isJointChange = ({ promote, demote }: Change): boolean => promote.length + demote.length > 1;

/** `promote S4 and demote S1`; with the suffix `d`, in the past tense. */
function changeWords({ promote, demote }: Change, suffix: '' | 'd' = ''): string {
  const part = (verb: string, peers: readonly PeerAt[]) =>
    peers.length === 0
      ? []
      : [`${verb}${suffix} ${listed(peers.map(({ storeId }) => store(storeId)))}`];
  return [...part('promote', promote), ...part('demote', demote)].join(' and ');
}

const DONE: ByType<OperatorStep, string, [region: RegionId]> = {
  TransferLeader: ({ toStore }, region) =>
    `${store(toStore)} took over the leadership of Region ${region}`,
  AddLearner: ({ toStore }, region) =>
    `${store(toStore)} caught up as a learner of Region ${region}`,
  PromoteLearner: ({ toStore }, region) => `${store(toStore)} became a voter of Region ${region}`,
  RemovePeer: ({ fromStore }, region) =>
    `${store(fromStore)} no longer has a replica of Region ${region}`,
  ChangePeerV2Enter: (step, region) =>
    isJointChange(step)
      ? `Region ${region} entered a joint configuration`
      : `Region ${region} ${changeWords(step, 'd')}`,
  ChangePeerV2Leave: (_, region) => `Region ${region} left the joint configuration`,
  MergeRegion: ({ from, to, isPassive }) =>
    isPassive
      ? `Region ${to.id} took over the keys of Region ${from.id}`
      : `Region ${from.id} was merged into Region ${to.id}`,
  SplitRegion: (_, region) => `Region ${region} was split`,
};

/** A finished step: `S4 caught up as a learner of Region 5`. */
export const stepDoneWords = (region: RegionId, step: OperatorStep): string =>
  byType(DONE, step, region);

const REASONS: ByType<OperatorReason, string> = {
  asked: () => 'you asked',
  leaders: ({ from, fromCount, to, toCount }) =>
    `${store(from)} has ${plural(fromCount, 'leader')} and ${store(to)} has ${toCount}`,
  size: ({ from, fromSize, to, toSize }) =>
    `${store(from)} stores ${plural(fromSize, 'byte')} and ${store(to)} stores ${toSize}`,
  flow: ({ flow: kind, rate, from, fromRate, to, toRate }) => {
    const flow = kind === 'write' ? 'writes' : 'reads';
    const whole = `${rate} of the ${plural(fromRate, 'byte')}`;
    return `it is hot: it takes ${whole} that ${store(from)} ${flow} a second, and ${store(to)} ${flow} only ${toRate}`;
  },
  'too-few': ({ have, want }) => `it has ${have} of ${plural(want, 'replica')}`,
  'too-many': ({ have, want }) => `it has ${plural(have, 'replica')} and needs only ${want}`,
  'store-down': ({ store: id, silentMs }) =>
    `${store(id)} has been silent for ${duration(silentMs * 1000)}`,
  'store-offline': ({ store: id }) => `${store(id)} is being emptied`,
  location: ({ from, to }) => `${store(to)} is farther from the other replicas than ${store(from)}`,
  'evict-leader': ({ store: id }) => `${store(id)} must not lead any Region`,
  'slow-store': ({ store: id }) => `the disk of ${store(id)} is slow`,
  'grant-leader': ({ store: id }) => `${store(id)} must lead every Region that it holds`,
  role: ({ store: id, role }) => `a placement rule makes ${store(id)} a ${role}`,
  'rule-bounds': ({ groups }) => `the rules or labels of ${listed(groups)} begin or end there`,
  small: ({ keys }) =>
    keys === 0 ? 'the source is empty' : `the source has only ${plural(keys, 'key')}`,
  joint: () => 'it is still in a joint configuration',
  learner: ({ store: id }) => `the learner on ${store(id)} has caught up`,
};

/** After `because`, with the facts that PD went by. */
export const reasonWords = (reason: OperatorReason): string => byType(REASONS, reason);

/** `2 of 4: promote the learner of Region 5 on S4`: the step that an operator is at. */
export function progressWords({ plan, step }: OperatorState): string {
  const next = plan.steps[step];
  return next === undefined
    ? 'done'
    : `${step + 1} of ${plan.steps.length}: ${byType(STEPS, next, plan.regionId)}`;
}

const STATES: Readonly<Record<OperatorStatus, string>> = {
  CREATED: 'under way',
  STARTED: 'under way',
  SUCCESS: 'done',
  CANCELED: 'canceled',
  REPLACED: 'replaced',
  EXPIRED: 'never started',
  TIMEOUT: 'timed out',
};

/** `under way`, `timed out`. */
export const stateWords = ({ status }: OperatorState): string => STATES[status];

/** `S1 rejected the order: …`, with the rule that speaks against it; null: nothing did. */
export const rejectionWords = ({ rejected }: OperatorState): string | null =>
  rejected === null ? null : `${nodeName(rejected.store)} rejected the order: ${rejected.reason}`;

/** Placement rules as a line sets them: `leader=1 zone=z1 follower=2`. */
export const ruleGroupWords = ({ rules }: Pick<RuleGroup, 'rules'>): string =>
  rules
    .flatMap(({ role, count, constraints }) => [
      `${role}=${count}`,
      ...constraints.map(({ key, op, value }) => `${key}${op === 'in' ? '=' : '!='}${value}`),
    ])
    .join(' ');

/** `every Region`, `keys from b up to m`. */
export function rangeWords({ startKey, endKey }: KeyRange): string {
  const from = startKey === '' ? '' : ` from ${keyText(startKey)}`;
  const to = endKey === '' ? '' : ` up to ${keyText(endKey)}`;
  return from + to === '' ? 'every Region' : `keys${from}${to}`;
}

type Waiting = ReturnType<typeof withoutRoom>[number];

/** Why a store keeps its replicas although PD wants to move them, and what helps. */
export function roomWords({ store: { node, state }, regions }: Waiting): string {
  const name = nodeName(node);
  const what = state === 'Offline' ? `PD cannot empty ${name}` : `PD cannot replace ${name}`;
  const which = regions === 1 ? 'one of its Regions' : `${regions} of its Regions`;
  return `${what}: every other running store already has a replica of ${which}. Add a store.`;
}

/** The same, for a headline. */
export const roomHeadline = ({ store: { node } }: Waiting): string =>
  `PD has no store to move ${nodeName(node)}'s replicas to. Add a store.`;
