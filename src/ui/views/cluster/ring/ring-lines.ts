// Lays out the ring's lines from clients to stores. Like the code that draws clients, it loads after the first screen.

import { cross } from 'd3';
import { connects } from '../../../../projections/pictures/cluster/store-groups.ts';
import type { ClientCard } from '../../../../projections/pictures/cluster/parts.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { stepAnchor } from '../layout/actors-layout.ts';
import { boxIn, idOf, isNarrow } from '../layout/layout.ts';
import { WAIT_TONES, type DrawnCluster, type PictureLine } from '../layout/lines.ts';
import { steppedPath, curveThrough, topOf } from '../layout/routes.ts';

/** The stores that a client has a line to: the one it last contacted or, if that is cut off, the leaders on its own side. */
function storesJoinedTo({ node, asked }: ClientCard, { overview, layout }: DrawnCluster): NodeId[] {
  const { groups, groupedBy, ranges, stripes } = overview;
  const reachable = layout.plan.stores.filter(
    (store) =>
      !groups.some((it) => it.stores.includes(store) && it.actors?.includes(node) === false),
  );
  if (asked && asked.region === ranges[0]?.region && reachable.includes(asked.store))
    return [asked.store];
  const leaders = reachable.filter((store) => stripes[store]?.[0] === 'leader');
  // If the client's side of a partition has no leader, one line to any store there is enough to show which side it is on.
  return leaders.length === 0 && groupedBy === 'side' ? reachable.slice(0, 1) : leaders;
}

export const ringLines = (drawn: DrawnCluster): PictureLine[] => [
  ...waitLines(drawn),
  ...requestLines(drawn),
];

/** Returns a line from each client to its store. Lines that would be hard to follow are omitted. */
function requestLines(drawn: DrawnCluster): PictureLine[] {
  const { clients, faults, heads } = drawn.overview;
  const { plan, boxes } = drawn.layout;
  const ends = clients.flatMap((client) => cross([client], storesJoinedTo(client, drawn)));
  return ends.flatMap(([{ node: from, status, waits }, to]): PictureLine | [] => {
    const lane = drawn.routes.link(from, to);
    const isFaulty = faults.some((it) => connects(it, from, to));
    if (lane === null || status !== 'up' || waits.length > 0 || isFaulty) return [];
    const { y, height } = boxIn(boxes, from);
    const isBehindOthers = y + 2 * height < plan.laneY;
    const isWinding = lane.length > 2 && lane[1]?.y !== plan.laneY;
    if (isBehindOthers || isWinding) return [];
    const isDown = heads.some((head) => head.node === to && head.status === 'down');
    return {
      id: `${from}-${to}`,
      lane,
      link: { from, to },
      tone: 'plain',
      mark: isDown ? 'link-down' : 'link',
      isDashed: isDown,
    };
  });
}

/** Returns the lines from each client's steps to the stores or locks that they involve. */
function waitLines({ overview, layout, routes }: DrawnCluster): PictureLine[] {
  const { plan, boxes } = layout;
  return overview.clients.flatMap((actor) => {
    const { node: client, waits } = actor;
    const card = boxIn(boxes, client);
    return waits.flatMap(({ kind, words, step, node, lock }, i): PictureLine | [] => {
      const from = stepAnchor(actor, card, step);
      const tile = lock && boxes.get(idOf.tile(node, boundOf('txn', lock.key)));
      const link = routes.link(client, node);
      if (link === null) return [];
      // In a narrow picture, omit the line to a dead client's lock, because it would cross the other cards.
      if (kind === 'left' && isNarrow(plan.width)) return [];
      const look = { id: `${client} ${i}`, tone: WAIT_TONES[kind], mark: 'wait', words } as const;
      const store = boxIn(boxes, node);
      if (kind === 'served') {
        // Omit a line that would cross PD's card, because it would suggest that the read went through PD.
        if (card.y + 2 * card.height < plan.laneY) return [];
        // Use a different route to the ring's top store, because the usual link is too short to notice.
        const isOnTop = plan.stores.every((each) => boxIn(boxes, each).y >= store.y);
        const lane = isOnTop ? steppedPath(from, plan.laneY, topOf(store)) : link;
        return { ...look, mark: kind, lane, isDashed: false };
      }
      if (tile === undefined) return { ...look, lane: link, isDashed: true };
      // Offset the lock owner's and the waiter's lines, so that they end side by side.
      const side = kind === 'waits' ? 1 : -1;
      const end = { x: topOf(tile).x + 10 * side, y: tile.y };
      const curve = curveThrough(steppedPath(from, plan.laneY, { x: end.x, y: plan.laneY + 40 }));
      return { ...look, lane: [...curve, end], isDashed: false };
    });
  });
}
