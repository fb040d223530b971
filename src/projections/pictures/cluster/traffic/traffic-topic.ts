// Adapts the cluster picture to generated traffic. Replicas show their request rates instead of their keys, and one
// client's card represents the whole load.

import { t } from '../../../../language/translate.ts';
import type { World } from '../../../state/world.ts';
import { measureTraffic } from '../../../topics/traffic/measure.ts';
import type { CardModel } from '../cards.ts';
import { remarksUnderLoad } from '../load-remarks.ts';
import type { PictureTopic } from '../topics/topic.ts';
import { trafficPicture } from '../traffic-picture.ts';
import { copiesWordings, servesWordings, workRemarks } from './traffic-words.ts';

/**
 * Returns alternative labels for a replica's rate in the last second. Its card shows the first one that fits. Work that
 * the replica did in a previous role is left out, so that a follower never appears to serve writes.
 */
function ratesOn(world: World, card: CardModel): string[] {
  const { store, region, status } = card;
  if (status === 'down') return [];
  if (!world.replicas[store]?.[region]?.initialized) return [card.instead, ''];
  const { served = 0, copied = 0 } = measureTraffic(world, 1).stores[store]?.replicas[region] ?? {};
  if (status === 'leader') return served === 0 && copied > 0 ? [] : servesWordings(served);
  const usesAnyReplica = Object.values(world.clients).some(({ load }) => load?.load.path === 'any');
  if (usesAnyReplica && served > 0) return servesWordings(served);
  return copied > 0 ? copiesWordings(copied) : [];
}

export const TRAFFIC: PictureTopic = {
  name: 'load',
  overview(world, usual) {
    const traffic = trafficPicture(world);
    const remarks = Object.entries(remarksUnderLoad(usual))
      .filter(([, remark]) => remark.kind !== 'new')
      .map(([region, remark]) => [
        region,
        remark.kind === 'hot' ? { ...remark, words: t('hot Region {region}', { region }) } : remark,
      ]);
    return {
      ...usual,
      traffic,
      heads: usual.heads.map((head) => {
        const store = traffic.stores[head.node];
        const current = world.traffic.current.stores[head.node];
        return store ? { ...head, work: workRemarks(store, traffic.cost > 0, current) } : head;
      }),
      clients: usual.clients.filter(({ node }) => node !== traffic.sender?.client),
      pd: usual.pd?.tone === 'plain' ? { ...usual.pd, doing: t('no moves under way') } : usual.pd,
      isAboutTransaction: false,
      remarks: Object.fromEntries(remarks),
    };
  },
  cards(world, _now, usual) {
    const cards = usual.cards.map((card) => ({ ...card, rates: ratesOn(world, card) }));
    return { ...usual, cards };
  },
};
