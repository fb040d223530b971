// Builds the narrator's headline for PD's operators, following one replica through the steps of its move.

import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type Micros, type StoreId } from '../../../tikv/ids.ts';
import type { OperatorStep } from '../../../tikv/pd/operator-types.ts';
import { snapshotNeedOf } from '../../state/activity.ts';
import { commas, nodeNames } from '../../state/format.ts';
import type { OperatorState } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { planWords, reasonWords } from '../../topics/pd/operator-words.ts';
import { narrating, type Claim, type Narration, type Wording } from './narration.ts';

export const operatorsOf = (world: World): OperatorState[] =>
  pdLeader(world) === null ? [] : Object.values(world.pd.operators);

const claimOf = ({ plan, step }: OperatorState): Claim => ({ type: 'operator', id: plan.id, step });

export function narrateMoves(operators: readonly OperatorState[]): Narration | null {
  const [first] = operators;
  if (first === undefined) return null;
  const { regionId, steps, reason } = first.plan;
  const changed = new Set(operators.map(({ plan }) => plan.regionId)).size;
  const narrateAs = narrating('moving', 'wait', operators.map(claimOf));
  return narrateAs(
    changed > 1
      ? t('PD is changing {number} Regions.', { number: commas(changed) })
      : t('PD is changing Region {region}.', { region: regionId }),
    t('It wants to {plan}, because {reason}.', {
      plan: planWords(regionId, steps),
      reason: reasonWords(reason),
    }),
  );
}

/**
 * Narrates the current step of the first replica move after `since`. Later moves are skipped because they look the
 * same. Returns null until the learner exists, so that the headline can give PD's reason first.
 */
export function moveStep(world: World, since: Micros): Narration | null {
  const [move] = [...world.pd.ended, ...operatorsOf(world)]
    .filter(
      ({ createdAt, plan }) =>
        createdAt >= since && plan.steps.some(({ type }) => type === 'AddLearner'),
    )
    .toSorted((a, b) => a.createdAt - b.createdAt || a.plan.id - b.plan.id);
  if (move?.endedAt !== null) return null;
  const { steps, regionId } = move.plan;
  const step = steps[move.step];
  const peers = world.regions[regionId]?.region.peers ?? [];
  if (move.step === 0 && step?.type === 'AddLearner' && peers.every(({ id }) => id !== step.peerId))
    return null;
  const words = step && stepWords(step, regionId);
  if (!step || !words) return null;
  const store = step.type === 'AddLearner' ? storeNode(step.toStore) : '';
  const need = snapshotNeedOf(world.snapshotNeeds, store, regionId);
  const claims = [claimOf(move)];
  if (need?.type === 'new' && need.at >= move.createdAt)
    claims.push({ type: 'behind', store, region: regionId, need });
  return narrating(
    'moving',
    'watch',
    claims,
  )(
    words.what,
    paragraph([
      t('Step {step} of {steps}.', { step: move.step + 1, steps: steps.length }),
      words.then,
    ]),
  );
}

const storeNames = (...stores: StoreId[]): string => nodeNames(stores.map(storeNode));

function stepWords(step: OperatorStep, region: number): Wording | null {
  switch (step.type) {
    case 'AddLearner':
      return {
        what: t('{store} gets a snapshot of Region {region}.', {
          store: storeNames(step.toStore),
          region,
        }),
        then: t(
          'A new replica has no log to build on. It starts as a learner, which has no vote, so no write waits for it.',
        ),
      };
    case 'TransferLeader':
      return {
        what: t('{store} hands over its leadership.', { store: storeNames(step.fromStore) }),
        then: t('Moving a leader copies no data: another replica takes over.'),
      };
    case 'PromoteLearner':
      return promotion([step.toStore], false);
    case 'ChangePeerV2Enter':
      if (step.promote.length === 0) return null;
      return promotion(
        step.promote.map(({ storeId }) => storeId),
        step.promote.length + step.demote.length > 1,
      );
    case 'ChangePeerV2Leave':
      return {
        what: t('The new voters take over.'),
        then: t('The Region leaves joint consensus, so the old majority is no longer needed.'),
      };
    case 'RemovePeer':
      return {
        what: t('The replica on {store} is removed.', { store: storeNames(step.fromStore) }),
        then: t('It goes only after the new one has the data.'),
      };
    case 'MergeRegion':
    case 'SplitRegion':
      return null;
  }
}

const promotion = (stores: readonly StoreId[], isJoint: boolean): Wording => ({
  what: t('{stores} {count, plural, one {gets} other {get}} a vote.', {
    stores: storeNames(...stores),
    count: stores.length,
  }),
  then: isJoint
    ? t('In joint consensus, a write needs a majority of both the old and the new voters.')
    : null,
});
