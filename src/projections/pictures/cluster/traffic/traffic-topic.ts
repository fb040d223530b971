// Under traffic, a replica shows its rates in place of its keys, and one client's card stands for the load.

import { t } from '../../../../language/translate.ts';
import type { World } from '../../../state/world.ts';
import type { Card } from '../cards.ts';
import type { Remark } from '../parts.ts';
import type { Overview } from '../stores-overview.ts';
import type { Topic } from '../topics/topic.ts';
import { trafficPicture, type TrafficPicture } from '../traffic-picture.ts';
import { copiesWordings, perSecond, servesWordings, workRemarks } from './traffic-words.ts';

/** Whether a Region's remark is worth showing under traffic. “Hot” is shown only if the Region has most of the load. */
const isNews = ({ kind, share = 0 }: Remark, rows: number): boolean =>
  kind === 'hot' ? rows > 1 && share > 0.6 : kind !== 'new' && kind !== 'filling';

/** Returns the rate of each replica's stripe. All stripes share one scale, on which the busiest replica is full. */
function amountsOf({ stores }: TrafficPicture, { rows }: Overview): Record<string, Remark[]> {
  const all = Object.values(stores).flatMap(({ replicas }) => Object.values(replicas));
  const most = Math.max(1, ...all.map(({ served }) => served));
  const amount = (rate = 0): Remark => ({
    kind: 'rate',
    words: rate > 0 ? perSecond(rate) : '',
    tone: 'plain',
    share: rate / most,
  });
  return Object.fromEntries(
    Object.entries(stores).map(([store, { replicas }]) => [
      store,
      // A Region can have both a raw and a transactional row. Loads send raw requests, so the first row gets the rate.
      rows.map(({ region }, i) =>
        amount(rows[i - 1]?.region === region ? 0 : replicas[region]?.served),
      ),
    ]),
  );
}

/**
 * Returns the wordings of a replica's rate in the last second. Work that it did in a previous role is left out, so that
 * a follower never appears to serve writes.
 */
function ratesOn(world: World, { stores }: TrafficPicture, card: Card): string[] {
  const { store, region, status } = card;
  if (status === 'down') return [];
  if (!world.replicas[store]?.[region]?.initialized) return [card.instead, ''];
  const { served = 0, copied = 0 } = stores[store]?.replicas[region] ?? {};
  if (status === 'leader') return served === 0 && copied > 0 ? [] : servesWordings(served);
  const isAsked = Object.values(world.clients).some(({ load }) => load?.load.path === 'any');
  if (isAsked && served > 0) return servesWordings(served);
  return copied > 0 ? copiesWordings(copied) : [];
}

export const TRAFFIC: Topic = {
  name: 'load',
  overview(world, usual) {
    const traffic = trafficPicture(world);
    const remarks = Object.entries(usual.remarks)
      .filter(([, it]) => isNews(it, usual.rows.length))
      .map(([region, it]) => [
        region,
        it.kind === 'hot' ? { ...it, words: t('hot Region {region}', { region }) } : it,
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
      amounts: amountsOf(traffic, usual),
      remarks: Object.fromEntries(remarks),
      // Under traffic every Region is eventful. List none, so that the rows keep their places.
      eventful: [],
    };
  },
  rows(world, _now, usual) {
    const traffic = trafficPicture(world);
    const cards = usual.cards.map((card) => ({ ...card, rates: ratesOn(world, traffic, card) }));
    return { ...usual, cards };
  },
};
