// Builds PD's card in the cluster picture, which shows PD's most urgent activity.

import { t } from '../../../language/translate.ts';
import { storeNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import type { OperatorPlan } from '../../../tikv/pd/operator-types.ts';
import {
  isPdGroup,
  memberRole,
  pdLeader,
  pdMembers,
  pdNode,
} from '../../topics/cluster/pd-group.ts';
import { storesOf } from '../../topics/cluster/selectors.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import { evictedStores } from '../../topics/pd/evicted-stores.ts';
import { canElect, memberWords } from '../../topics/pd/pd-group-words.ts';
import { nameIn, nodeName, nodeNames } from '../../state/format.ts';
import { isRepair, movesOf, storesAwaitingSpace } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { saying, type ActorCaption, type PdCard, type PdMember, type Tone } from './parts.ts';

const REFUSAL_SHOWN_FOR: Micros = 3_000_000;

export function pdCard(world: World, now: Micros): PdCard {
  const node = pdNode(world);
  const members = isPdGroup(world) ? pdMembers(world).map((each) => memberOf(world, each)) : [];
  const [caption, tone] = activityOf(world, node, now);
  return { node, status: world.nodes[node]?.status ?? 'down', ...caption, tone, members };
}

function memberOf(world: World, node: NodeId): PdMember {
  const status = world.nodes[node]?.status ?? 'down';
  const role = memberRole(world, node);
  const isAlone = pdMembers(world).every((other) => other === node || !canTalk(world, node, other));
  const words =
    isAlone && status === 'up' && role !== 'leader' ? t('cut off') : memberWords(world, node);
  return { node, name: nameIn(world, node), status, role, words };
}

/** Describes PD's most urgent activity, and returns the text with its color. */
function activityOf(world: World, node: NodeId, now: Micros): [ActorCaption, Tone] {
  const { pd } = world;
  if (pdLeader(world) === null) {
    if (!isPdGroup(world)) return [saying(memberWords(world, node)), 'fault'];
    return canElect(world)
      ? [saying(t('no leader')), 'election']
      : [saying(t('no majority')), 'fault'];
  }
  if (pd.bootstrapped && !storesOf(world).some((store) => canTalk(world, node, store)))
    return [saying(t('cannot reach any store'), t('cut off')), 'fault'];
  // Skip the passive operator on a merge target, which only waits for the source Region.
  const [oldest, ...others] = Object.values(pd.operators).filter(
    ({ plan }) => !plan.steps.some((step) => step.type === 'MergeRegion' && step.isPassive),
  );
  if (oldest !== undefined) {
    const wordings = planWordings(oldest.plan);
    const [doing] = wordings;
    if (others.length > 0)
      wordings.unshift(t('{doing} (+{others} more)', { doing, others: others.length }));
    return [saying(...wordings), 'replication'];
  }
  if (pd.refused !== null && now - pd.refused.at < REFUSAL_SHOWN_FOR)
    return [saying(t('refused a command'), t('refused')), 'fault'];
  const stuck = storesAwaitingSpace(pd)[0]?.store.node;
  if (stuck !== undefined)
    return [
      saying(
        t('has no store for {store}’s replicas', { store: nodeName(stuck) }),
        t('needs a store'),
      ),
      'lock',
    ];
  const evicted = [...evictedStores(world)].map(storeNode);
  if (evicted.length > 0)
    return [
      saying(t('keeps leaders off {stores}', { stores: nodeNames(evicted) }), t('evicts leaders')),
      'lock',
    ];
  if (pd.given === 0) return [saying(t('no moves under way')), 'plain'];
  return [saying(t('last timestamp: {given, number}', { given: pd.given })), 'plain'];
}

function planWordings(plan: OperatorPlan): [string, ...string[]] {
  const region = plan.regionId;
  const last = plan.steps.at(-1);
  if (last?.type === 'MergeRegion')
    return [
      t('merges Region {region} into {target}', { region, target: last.to.id }),
      t('merges Regions'),
    ];
  if (last?.type === 'SplitRegion')
    return [t('splits Region {region}', { region }), t('splits a Region')];
  const { added, removed } = movesOf(plan);
  const from = nodeNames(removed);
  const to = nodeNames(added);
  if (added.length > 0 && removed.length > 0) {
    const doing = isRepair(plan)
      ? t('replaces {from} with {to} in Region {region}', { region, from, to })
      : t('moves Region {region} from {from} to {to}', { region, from, to });
    return [doing, t('moves {from} → {to}', { from, to }), `${from} → ${to}`];
  }
  if (added.length > 0)
    return [
      t('copies Region {region} to {to}', { region, to }),
      t('copies to {to}', { to }),
      `→ ${to}`,
    ];
  if (removed.length > 0)
    return [t('removes Region {region} from {from}', { region, from }), t('drops a replica')];
  if (last?.type !== 'TransferLeader')
    return [t('changes the voters of Region {region}', { region }), t('changes voters')];
  // If there are several candidates, don't name a target, because the current leader picks one.
  const hasChoice = (last.toStores?.length ?? 1) > 1;
  const store = nodeName(storeNode(hasChoice ? last.fromStore : last.toStore));
  const doing = hasChoice
    ? t('asks {store} to hand over Region {region}', { region, store })
    : t('wants {store} to lead Region {region}', { region, store });
  return [doing, t('moves a leader')];
}
