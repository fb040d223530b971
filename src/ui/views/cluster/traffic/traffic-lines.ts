// Computes the lines that are drawn differently under traffic: the clients' links drop straight to the stores, and the
// line joining a short row's replicas runs behind its cards.

import { connects } from '../../../../projections/pictures/cluster/columns.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import { pictureLinesOf, type DrawnCluster, type PictureLine } from '../layout/lines.ts';
import { topOf, type Routes } from '../layout/routes.ts';
import { PILL_LANE } from './traffic-layout.ts';

export const trafficLines: typeof pictureLinesOf = (usual, ...rest) => {
  const drawn = { ...usual, routes: trafficRoutes(usual) };
  return [...senderLinks(drawn), ...pictureLinesOf(drawn, ...rest)];
};

/** Returns the routes for static lines under traffic. Messages keep the usual routes, which avoid the rate labels. */
function trafficRoutes({ overview, rows, layout, routes: usual }: DrawnCluster): Routes {
  const { plan, boxes } = layout;
  const sender = overview.traffic?.sender?.client;
  const isStore = (node: NodeId): boolean => plan.stores.includes(node);
  return {
    ...usual,
    link(from, to) {
      const [client, store] = isStore(from) ? [to, from] : [from, to];
      if (client !== sender || !isStore(store)) return usual.link(from, to);
      const { y, height } = boxIn(boxes, client);
      const end = topOf(boxIn(boxes, store));
      const lane = [{ x: end.x, y: y + height }, end];
      return from === client ? lane : lane.toReversed();
    },
    between(from, to, region) {
      const lane = usual.between(from, to, region);
      const row = rows.findLast((each) => each.region === region);
      if (!lane?.[0] || !row || !isStore(from) || !isStore(to)) return lane;
      const { y: top, height } = boxIn(plan.boxes, idOf.row(row.startKey));
      const gap = top + height - plan.cardTop(from, row.startKey) - plan.card.height;
      if (Math.round(gap) >= PILL_LANE) return lane;
      const y = lane[0].y - plan.card.height / 2;
      const edge = (store: NodeId, other: NodeId): number => {
        const { x, width } = boxIn(boxes, store);
        return x < boxIn(boxes, other).x ? x + width - plan.card.inset : x + plan.card.inset;
      };
      return [
        { x: edge(from, to), y },
        { x: edge(to, from), y },
      ];
    },
  };
}

/** The links from the client that sends the load to the stores. Idle ones are dashed, and faulty ones are left out. */
function senderLinks({ overview, layout, routes }: DrawnCluster): PictureLine[] {
  const { traffic, faults, groups, groupedBy } = overview;
  const from = traffic?.sender?.client;
  if (from === undefined) return [];
  return layout.plan.stores.flatMap((to): PictureLine | [] => {
    const lane = routes.link(from, to);
    const isApart =
      groupedBy === 'side' &&
      groups.some(({ stores, actors }) => stores.includes(to) && !actors?.includes(from));
    if (lane === null || isApart || faults.some((it) => connects(it, from, to))) return [];
    const { served = 0, waiting = 0, refused = 0 } = traffic?.stores[to] ?? {};
    const isDashed = served + waiting + refused === 0;
    const tone = isDashed ? 'plain' : 'replication';
    return { id: `${from}-${to}`, lane, link: { from, to }, tone, mark: 'link', isDashed };
  });
}
