// Describes PD's operators: what each will do, why, and how far it has progressed.

import { byType, type ByType } from '../../../base/by-type.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type RegionId, type StoreId } from '../../../tikv/ids.ts';
import type {
  OperatorReason,
  OperatorStatus,
  OperatorStep,
  PeerAt,
} from '../../../tikv/pd/operator-types.ts';
import { mergeStepOf } from '../../../tikv/pd/operator.ts';
import type { KeyRange } from '../../../tikv/pd/placement-rules.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { movesOf, type OperatorState, type storesAwaitingSpace } from '../../state/pd.ts';
import { keyText } from '../cluster/region-map.ts';
import { duration, listed, nodeName, nodeNames } from '../../state/format.ts';
import { actorName, type Actor } from '../wording/perspective.ts';
import { advice } from '../wording/advice.ts';
import { fewKeys } from '../clients/request-words.ts';

const store = (id: StoreId): string => nodeName(storeNode(id));

const inOrder = ([first = '', ...rest]: readonly string[]): string =>
  rest.reduce((before, next) => t('{before}, then {next}', { before, next }), first);

/** Summarizes the steps as one infinitive phrase, such as `move the replica of Region 5 from S1 to S4`. */
export function planWords(region: RegionId, steps: readonly OperatorStep[]): string {
  const merge = mergeStepOf({ steps });
  if (merge !== null && steps.length > 1)
    return inOrder([planWords(region, steps.slice(0, -1)), STEPS.MergeRegion(merge, region)]);
  const { added, removed } = movesOf({ steps });
  if (added.length > 0 && removed.length > 0)
    return t(
      'move the {count, plural, one {replica} other {replicas}} of Region {region} from {from} to {to}',
      { count: added.length, region, from: nodeNames(removed), to: nodeNames(added) },
    );
  if (removed.length > 0)
    return t(
      'remove the {count, plural, one {replica} other {replicas}} of Region {region} on {stores}',
      { count: removed.length, region, stores: nodeNames(removed) },
    );
  if (added.length > 0) {
    const stores = nodeNames(added);
    return steps.some(({ type }) => type === 'PromoteLearner' || type === 'ChangePeerV2Enter')
      ? t('add a replica of Region {region} on {stores}', { region, stores })
      : t('add a learner of Region {region} on {stores}', { region, stores });
  }
  return inOrder(steps.map((step) => byType(STEPS, step, region)));
}

/** Each step as an infinitive phrase, such as `add a learner of Region 5 on S4`. */
const STEPS: ByType<OperatorStep, string, [region: RegionId]> = {
  TransferLeader: ({ fromStore, toStore }, region) =>
    t('transfer the leadership of Region {region} from {from} to {to}', {
      region,
      from: store(fromStore),
      to: store(toStore),
    }),
  AddLearner: ({ toStore }, region) =>
    t('add a learner of Region {region} on {stores}', { region, stores: store(toStore) }),
  PromoteLearner: ({ toStore }, region) =>
    t('promote the learner of Region {region} on {store}', { region, store: store(toStore) }),
  RemovePeer: ({ fromStore }, region) =>
    t('remove the replica of Region {region} on {store}', { region, store: store(fromStore) }),
  ChangePeerV2Enter: changeWords,
  ChangePeerV2Leave: (_, region) =>
    t('let Region {region} leave the joint configuration', { region }),
  MergeRegion: ({ from: { id: source }, to: { id: target }, isPassive }) =>
    isPassive
      ? t('keep Region {target} unchanged until it has taken over Region {source}', {
          source,
          target,
        })
      : t('merge Region {source} into Region {target}', { source, target }),
  SplitRegion: ({ policy, keys }, region) =>
    policy === 'usekey' && keys.length > 0
      ? t('split Region {region} at {keys}', { region, keys: fewKeys(keys, keyText) })
      : t('split Region {region} in the middle', { region }),
};

type Change = Extract<OperatorStep, { readonly promote: readonly PeerAt[] }>;

/** Checks for more than one membership change. A single change uses the same step type, but no joint configuration. */
const isJointChange = ({ promote, demote }: Change): boolean => promote.length + demote.length > 1;

const storesOf = (peers: readonly PeerAt[]): string =>
  listed(peers.map(({ storeId }) => store(storeId)));

function changeWords(change: Change, region: RegionId): string {
  const promoted = storesOf(change.promote);
  const demoted = storesOf(change.demote);
  if (!isJointChange(change))
    return change.demote.length === 0
      ? t('promote {promoted} in Region {region}', { promoted, region })
      : t('demote {demoted} in Region {region}', { demoted, region });
  if (change.demote.length === 0)
    return t('move Region {region} to a joint configuration to promote {promoted}', {
      region,
      promoted,
    });
  if (change.promote.length === 0)
    return t('move Region {region} to a joint configuration to demote {demoted}', {
      region,
      demoted,
    });
  return t(
    'move Region {region} to a joint configuration to promote {promoted} and demote {demoted}',
    { region, promoted, demoted },
  );
}

function changeDoneWords(change: Change, region: RegionId): string {
  if (isJointChange(change)) return t('Region {region} entered a joint configuration', { region });
  return change.demote.length === 0
    ? t('Region {region} promoted {store}', { region, store: storesOf(change.promote) })
    : t('Region {region} demoted {store}', { region, store: storesOf(change.demote) });
}

const DONE: ByType<OperatorStep, string, [region: RegionId]> = {
  TransferLeader: ({ toStore }, region) =>
    t('{store} took over the leadership of Region {region}', { store: store(toStore), region }),
  AddLearner: ({ toStore }, region) =>
    t('{store} caught up as a learner of Region {region}', { store: store(toStore), region }),
  PromoteLearner: ({ toStore }, region) =>
    t('{store} became a voter of Region {region}', { store: store(toStore), region }),
  RemovePeer: ({ fromStore }, region) =>
    t('{store} no longer has a replica of Region {region}', { store: store(fromStore), region }),
  ChangePeerV2Enter: changeDoneWords,
  ChangePeerV2Leave: (_, region) => t('Region {region} left the joint configuration', { region }),
  MergeRegion: ({ from: { id: source }, to: { id: target }, isPassive }) =>
    isPassive
      ? t('Region {target} took over the keys of Region {source}', { source, target })
      : t('Region {source} was merged into Region {target}', { source, target }),
  SplitRegion: (_, region) => t('Region {region} was split', { region }),
};

/** Describes a finished step, as in `S4 caught up as a learner of Region 5`. */
export const stepDoneWords = (region: RegionId, step: OperatorStep): string =>
  byType(DONE, step, region);

const REASONS: ByType<OperatorReason, string, [actor: Actor]> = {
  asked: (_, actor) => t('{actor} asked', { actor: actorName(actor) }),
  leaders: ({ from, fromCount, to, toCount }) =>
    t(
      '{from} has {fromCount, plural, one {# leader} other {# leaders}} and {to} has {toCount, number}',
      { from: store(from), fromCount, to: store(to), toCount },
    ),
  size: ({ from, fromSize, to, toSize }) =>
    t(
      'the Regions on {from} count as {fromSize, plural, one {# byte} other {# bytes}} and those on {to} as {toSize, number}',
      { from: store(from), fromSize, to: store(to), toSize },
    ),
  flow: ({ flow, dimension, rate, from, fromRate, to, toRate }) => {
    if (dimension === 'queries')
      return t(
        'it is hot: it takes {rate, number} of the {fromRate, plural, one {# read} other {# reads}} that {from} serves a second, and {to} serves only {toRate, number}',
        { rate, fromRate, from: store(from), to: store(to), toRate },
      );
    return flow === 'write'
      ? t(
          'it is hot: it takes {rate, number} of the {fromRate, plural, one {# byte} other {# bytes}} that {from} writes a second, and {to} writes only {toRate, number}',
          { rate, fromRate, from: store(from), to: store(to), toRate },
        )
      : t(
          'it is hot: it takes {rate, number} of the {fromRate, plural, one {# byte} other {# bytes}} that {from} reads a second, and {to} reads only {toRate, number}',
          { rate, fromRate, from: store(from), to: store(to), toRate },
        );
  },
  'too-few': ({ have, want }) =>
    t('it has {have} of {want, plural, one {# replica} other {# replicas}}', { have, want }),
  'too-many': ({ have, want }) =>
    t('it has {have, plural, one {# replica} other {# replicas}} and needs only {want}', {
      have,
      want,
    }),
  'store-down': ({ store: id, silentMs }) =>
    t('{store} has been silent for {duration}', {
      store: store(id),
      duration: duration(silentMs * 1000),
    }),
  'store-offline': ({ store: id }) => t('{store} is being emptied', { store: store(id) }),
  location: ({ from, to }) =>
    t('{to} is farther from the other replicas than {from}', { to: store(to), from: store(from) }),
  'evict-leader': ({ store: id }) => t('{store} must not lead any Region', { store: store(id) }),
  'slow-store': ({ store: id }) => t('the disk of {store} is slow', { store: store(id) }),
  'grant-leader': ({ store: id }) =>
    t('{store} must lead every Region that it holds', { store: store(id) }),
  role: ({ store: id, role }) =>
    t(
      'a placement rule makes {store} a {role, select, leader {leader} follower {follower} other {learner}}',
      { store: store(id), role },
    ),
  'rule-bounds': ({ groups }) =>
    t('the rules or labels of {groups} begin or end there', { groups: listed(groups) }),
  small: ({ keys }) =>
    t(
      '{keys, plural, =0 {the source is empty} one {the source has only # key} other {the source has only # keys}}',
      { keys },
    ),
  joint: () => t('it is still in a joint configuration'),
  learner: ({ store: id }) => t('the learner on {store} has caught up', { store: store(id) }),
};

/** Explains why PD created an operator, as a full clause with the facts behind the decision. */
export const reasonWords = (reason: OperatorReason, actor: Actor = 'you'): string =>
  byType(REASONS, reason, actor);

/** Describes an operator's current step, as in `2 of 4: promote the learner of Region 5 on S4`. */
export function progressWords({ plan, step }: OperatorState): string {
  const next = plan.steps[step];
  return next === undefined
    ? t('done')
    : t('{step} of {steps}: {operation}', {
        step: step + 1,
        steps: plan.steps.length,
        operation: byType(STEPS, next, plan.regionId),
      });
}

const STATES: Readonly<Record<OperatorStatus, () => string>> = {
  CREATED: () => t('under way'),
  STARTED: () => t('under way'),
  SUCCESS: () => t('done'),
  CANCELED: () => t('canceled'),
  REPLACED: () => t('replaced'),
  EXPIRED: () => t('never started'),
  TIMEOUT: () => t('timed out'),
};

/** Names an operator's status, such as `under way` or `timed out`. */
export const stateWords = ({ status }: OperatorState): string => STATES[status]();

/** Returns `S1 rejected the order: …`, or null if no store rejected the operator. */
export const rejectionWords = ({ rejected }: OperatorState): string | null =>
  rejected === null
    ? null
    : t('{store} rejected the order: {reason}', {
        store: nodeName(rejected.store),
        reason: journalWords(rejected.reason),
      });

/** Describes a key range, such as `every Region` or `keys from b up to m`. */
export function encodedRangeWords({ startKey, endKey }: KeyRange): string {
  if (startKey === '')
    return endKey === '' ? t('every Region') : t('keys up to {to}', { to: keyText(endKey) });
  const from = keyText(startKey);
  return endKey === ''
    ? t('keys from {from}', { from })
    : t('keys from {from} up to {to}', { from, to: keyText(endKey) });
}

type StoreAwaitingSpace = ReturnType<typeof storesAwaitingSpace>[number];

/** Explains that PD has nowhere to move a store's replicas, and suggests adding a store. */
export const noSpaceWords = ({ store: { node, state }, regions }: StoreAwaitingSpace): string =>
  paragraph([
    state === 'Offline'
      ? t(
          'PD cannot empty {store}: every other running store already has a replica of {regions, plural, =1 {one} other {{regions}}} of its Regions.',
          { store: nodeName(node), regions },
        )
      : t(
          'PD cannot replace {store}: every other running store already has a replica of {regions, plural, =1 {one} other {{regions}}} of its Regions.',
          { store: nodeName(node), regions },
        ),
    advice('join', t('Add a store.')),
  ]);
