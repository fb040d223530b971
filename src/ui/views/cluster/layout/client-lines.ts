// Lays out the lines from clients to stores. Like the code that draws clients, it loads after the first screen.

import { cross } from 'd3';
import { connects } from '../../../../projections/pictures/cluster/columns.ts';
import type { ClientCard, Tone, WaitLine } from '../../../../projections/pictures/cluster/parts.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { placeSteps } from './actors-layout.ts';
import { boxIn, idOf, isNarrow } from './layout.ts';
import type { DrawnCluster, PictureLine } from './lines.ts';
import { steppedPath, curveThrough, topOf } from './routes.ts';

/** The stores that a client has a line to: the one it last contacted or, if that is cut off, the leaders on its own side. */
function storesJoinedTo({ node, asked }: ClientCard, { overview, layout }: DrawnCluster): NodeId[] {
  const { groups, groupedBy, rows, stripes } = overview;
  const reachable = layout.plan.stores.filter(
    (store) =>
      !groups.some((it) => it.stores.includes(store) && it.actors?.includes(node) === false),
  );
  if (asked && asked.region === rows[0]?.region && reachable.includes(asked.store))
    return [asked.store];
  const leaders = reachable.filter((store) => stripes[store]?.[0] === 'leader');
  // If the client's side of a partition has no leader, one line to any store there is enough to show which side it is on.
  return leaders.length === 0 && groupedBy === 'side' ? reachable.slice(0, 1) : leaders;
}

/** In the ring layout, returns a line from each client to its store. Lines that would be hard to follow are omitted. */
export function requestLines(drawn: DrawnCluster): PictureLine[] {
  const { clients, faults, heads } = drawn.overview;
  const { plan, boxes } = drawn.layout;
  if (plan.shape !== 'ring') return [];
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

const WAIT_TONES: Readonly<Record<WaitLine['kind'], Tone>> = {
  'no-answer': 'lock',
  holds: 'lock',
  left: 'lock',
  waits: 'fault',
  served: 'commit',
};

/** Returns the lines from each client's steps to the stores or locks that they involve. */
export function waitLines({ overview, layout, routes }: DrawnCluster): PictureLine[] {
  const { plan, boxes } = layout;
  return overview.clients.flatMap(({ node: client, steps, waits }) => {
    const card = boxIn(boxes, client);
    const placed = placeSteps(steps, card.width);
    return waits.flatMap(({ kind, words, step, node, lock }, i): PictureLine | [] => {
      const chip = placed.find(({ index }) => index === step) ?? { x: 0, width: card.width };
      const from = { x: card.x + chip.x + chip.width / 2, y: card.y + card.height };
      const tile = lock && boxes.get(idOf.tile(node, boundOf('txn', lock.key)));
      const link = routes.link(client, node);
      const endpoint = link?.at(-1);
      if (link === null || endpoint === undefined) return [];
      // In a narrow picture, omit the line to a dead client's lock, because it would cross the row labels.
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
      if (tile === undefined) {
        const lane = plan.shape === 'ring' ? link : steppedPath(from, plan.laneY, endpoint);
        return { ...look, lane, isDashed: true };
      }
      // Offset the lock owner's and the waiter's lines, so that they end side by side.
      const side = kind === 'waits' ? 1 : -1;
      const end = { x: topOf(tile).x + 10 * side, y: tile.y };
      // A line to a lower row runs down the store's edge, where it crosses no other key.
      const isBelow = tile.y > store.y + plan.storeHead + plan.card.height;
      const x = isBelow ? store.x + store.width - 2 + 2 * side : end.x;
      const curve = curveThrough(steppedPath(from, plan.laneY, { x, y: plan.laneY + 40 }));
      const [, ...last] = steppedPath({ x, y: 0 }, tile.y - (isBelow ? 35 - 2 * side : 0), end);
      return { ...look, lane: [...curve, ...last], isDashed: false };
    });
  });
}
