// Who leads a Region, in a few words for a label.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import type { StableWorld } from '../../state/world.ts';
import { IMPAIRMENTS } from './alarm-words.ts';
import { regionStatus } from './region-status.ts';

export function leadWords(world: StableWorld, region: RegionId): string {
  const status = regionStatus(world, region);
  switch (status.kind) {
    case 'led':
    case 'rivals':
      return t('{store} leads', { store: nodeName(status.leader.store) });
    case 'impaired':
      return IMPAIRMENTS[status.impairment](nodeName(status.leader.store));
    case 'forced':
      return t('{store} is forced to lead', { store: nodeName(status.leader.store) });
    case 'no-majority':
      return t('no majority');
    case 'electing':
      return t('electing a leader');
    case 'starting':
    case 'absent':
    case 'leaderless':
      return t('no leader');
  }
  return assertNever(status);
}
