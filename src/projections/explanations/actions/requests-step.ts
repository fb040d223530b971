// Suggests what to try next under Requests: whatever shows something that this cluster has not shown yet.

import { t } from '../../../language/translate.ts';
import type { World } from '../../state/world.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { hasManyRegions, storesOf } from '../../topics/cluster/selectors.ts';
import { requestsChoicesOf, type Requests } from '../../topics/requests/requests.ts';
import type { SuggestedStep } from './offer.ts';
import { offerOf } from './offers.ts';

export function requestsStep(
  world: World,
  { choice, rate, since }: Requests,
): SuggestedStep | null {
  if (!hasManyRegions(world)) return null;
  const storeCount = storesOf(world).length;
  const hasNoSpare = mapRegions(world).every(({ stores }) => stores.length === storeCount);
  // Another store would not help transfers that compete for one account.
  if (choice !== 'one-account' && hasNoSpare && offerOf(world, { type: 'store' }).ok)
    return { label: t('Add a store'), request: { type: 'store' } };
  if (!world.timeline.faults.some(({ at, command }) => command.type === 'kill' && at >= since))
    return { label: t('Kill a leader'), request: { type: 'kill' } };
  if (choice === 'one-account' || !requestsChoicesOf(world).includes('transfers')) return null;
  return choice === 'keys'
    ? { label: t('Try transfers'), request: { type: 'requests', choice: 'transfers', rate } }
    : { label: t('Try one account'), request: { type: 'requests', choice: 'one-account', rate } };
}
