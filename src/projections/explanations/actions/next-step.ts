// Chooses the next action to suggest beside the narrator's headline: one that continues the current scenario, repairs
// the cluster, or leads to an important event that the user has not seen yet.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import { newestItem, type ActivityItem } from '../../state/activity.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { hasLoad, leaderOf, operation } from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import type { Narration } from '../narrator/narration.ts';
import type { STAGED_ACTIONS, SuggestedStep } from './offer.ts';
import { offerOf } from './offers.ts';
import { firstRepair } from './repair.ts';
import { trafficStep } from './traffic-step.ts';
import { requestsOf } from '../../topics/requests/requests.ts';
import { requestsStep } from './requests-step.ts';
import { tuneStep } from './tune-step.ts';

export function nextStep(world: World, narration: Narration): SuggestedStep | null {
  const { kind, pace, claims } = narration;
  const afterTuning = tuneStep(world, narration);
  if (afterTuning !== null) return afterTuning;
  const diagnosis = claims.find((claim) => 'limit' in claim);
  if (diagnosis && world.traffic.lastLoad)
    return trafficStep(world, world.traffic.lastLoad, diagnosis);
  const { list } = world.deeds;
  const last = list.at(-1);
  const wasIssued = (type: Command['type']): boolean =>
    list.some(({ action, command }) => action === last?.action && command.type === type);
  const isTie = wasIssued('kill') && wasIssued('campaign');
  // Do not suggest a repair while a deliberate tied election or partition is still playing out, because that would
  // spoil it.
  if (pace !== 'rest')
    return isTie || (wasIssued('partition') && wasIssued('request')) ? null : firstRepair(world);
  const lastOp = operation(world, last?.op ?? -1);
  if (lastOp?.outcome?.status === 'failed' && lastOp.outcome.why.type === 'stale-reads-off')
    return {
      label: t('Switch on and read'),
      request: { type: 'request', client: lastOp.client, request: lastOp.request },
    };
  const staged = (type: (typeof STAGED_ACTIONS)[number]): SuggestedStep | null => {
    const offer = offerOf(world, { type });
    return offer.ok ? { label: offer.hint, request: { type } } : null;
  };
  const isUnseen = (type: ActivityItem['type']): boolean =>
    newestItem(world.history, type) === undefined;
  const urgent = staged('reader') ?? (isTie ? staged('snapshot') : null) ?? firstRepair(world);
  const requests = requestsOf(world);
  if (urgent === null && requests !== null) return requestsStep(world, requests);
  if (urgent !== null || hasLoad(world)) return urgent;
  if (kind === 'joined') return replicaMove(world);
  // Do not suggest a fault while a transaction is open, because it would distract from that transaction.
  if (world.transactions.list.some(({ phase }) => phase === 'open')) return null;
  const hasTied = !isUnseen('tie') && list.some(({ command }) => command.type === 'campaign');
  if (kind === 'calm' || kind === 'back' || kind === 'discarded')
    return hasTied ? null : staged('tie');
  if (kind !== 'written' && kind !== 'finished') return null;
  if (lastOp?.request.type === 'move') return staged('abandon');
  return isUnseen('discarded') ? staged('cut') : null;
}

/** Suggests moving a replica to an empty store. It prefers a follower, which takes the fewest steps to move. */
function replicaMove(world: World): SuggestedStep | null {
  const regions = mapRegions(world);
  const stores = Object.values(world.pd.stores).filter(({ state }) => state === 'Up');
  const to = stores.findLast(({ node }) => regions.every((each) => !each.stores.includes(node)));
  const [first] = regions;
  const leader = leaderOf(world, first?.id ?? 0);
  const holders = stores.filter(({ node }) => first?.voters.includes(node));
  const from = holders.find(({ node }) => node !== leader?.store) ?? holders[0];
  if (to === undefined || from === undefined || leader === null) return null;
  return {
    label: t('Move a replica to {store}', { store: nodeName(to.node) }),
    command: {
      type: 'pd',
      request: { type: 'transfer-peer', region: leader.region, from: from.id, to: to.id },
    },
  };
}
