// Adapts the cluster picture to generated traffic. Replicas show their request rates instead of their keys, and one
// client's card represents the whole load.

import { t } from '../../../../language/translate.ts';
import type { World } from '../../../state/world.ts';
import { measureTraffic } from '../../../topics/traffic/measure.ts';
import type { CardModel } from '../cards.ts';
import type { Remark } from '../parts.ts';
import type { Overview } from '../stores-overview.ts';
import type { PictureTopic } from '../topics/topic.ts';
import { trafficPicture, type TrafficPicture } from '../traffic-picture.ts';
import { copiesWordings, perSecond, servesWordings, workRemarks } from './traffic-words.ts';

/** Whether to show a Region's status label while traffic runs. “Hot” is shown only if the Region has most of the load. */
const isWorthShowing = ({ kind, share = 0 }: Remark, rows: number): boolean =>
  kind === 'hot' ? rows > 1 && share > 0.6 : kind !== 'new' && kind !== 'filling';

/** A label and a meter for each replica's request rate, by store. The busiest replica's meter is full. */
function amountsOf({ stores }: TrafficPicture, { rows }: Overview): Record<string, Remark[]> {
  const all = Object.values(stores).flatMap(({ replicas }) => Object.values(replicas));
  const max = Math.max(1, ...all.map(({ served }) => served));
  const amount = (rate = 0): Remark => ({
    kind: 'rate',
    words: rate > 0 ? perSecond(rate) : '',
    tone: 'plain',
    share: rate / max,
  });
  return Object.fromEntries(
    Object.entries(stores).map(([store, { replicas }]) => [
      store,
      // A Region can have a raw and a transactional row. Workloads send raw requests, so the rate goes on the first.
      rows.map(({ region }, i) =>
        amount(rows[i - 1]?.region === region ? 0 : replicas[region]?.served),
      ),
    ]),
  );
}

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
    const remarks = Object.entries(usual.remarks)
      .filter(([, remark]) => isWorthShowing(remark, usual.rows.length))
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
      amounts: amountsOf(traffic, usual),
      remarks: Object.fromEntries(remarks),
      // The picture expands the rows of Regions in which something is happening. While traffic runs, that is true of
      // all Regions, so list none to keep the layout stable.
      eventful: [],
    };
  },
  rows(world, _now, usual) {
    const cards = usual.cards.map((card) => ({ ...card, rates: ratesOn(world, card) }));
    return { ...usual, cards };
  },
};
