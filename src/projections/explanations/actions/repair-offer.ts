// Plans the one-click action that restores every slow disk and every slow or unreliable link.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import { newLink, type World } from '../../state/world.ts';
import { unavailable, type ActionOffer, simplePlan } from './offer.ts';

export function repairOffer(world: World): ActionOffer {
  const disks = Object.values(world.nodes)
    .filter(({ diskFault }) => diskFault.type === 'slow')
    .map(({ id: node }): Command => ({ type: 'disk', node, fault: { type: 'none' } }));
  const links = Object.values(world.links)
    .filter(({ changed }) => changed)
    .map(({ from, to }): Command => {
      const { latency, jitter } = newLink(world, from, to);
      const reliable = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
      return { type: 'link', from, to, latency, jitter, ...reliable };
    });
  const commands = [...disks, ...links];
  if (commands.length === 0) return unavailable(t('No disk or link is slow.'));
  return simplePlan(t('Makes every slow disk and link normal again.'), commands);
}
