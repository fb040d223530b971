// Computes the paths between the nodes of the ring. In a partition, they run through the gap between the two stacks.

import { equalPlain } from '../../../../base/plain.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { centreOf, overlaps, type Point } from '../../../drawing/geometry.ts';
import { laneBetween, type Lane } from '../../../drawing/lane-route.ts';
import { boxIn, type Layout } from '../layout/layout.ts';
import { bottomOf, routesAlong, steppedPath, topOf, type Routes } from '../layout/routes.ts';
import { footerOf } from './ring-cards.ts';

export function ringRoutes({ plan }: Layout): Routes {
  const { boxes, stores, caption, laneY, tear } = plan;
  const isStore = (node: NodeId): boolean => stores.includes(node);
  const anchorOf = (node: NodeId): Point => (isStore(node) ? topOf : bottomOf)(boxIn(boxes, node));

  /** With two stacks, the first leg of the path to `other`: from `node` into the gap between the stacks. */
  function toTear(node: NodeId, other: NodeId): Lane {
    const middle = plan.width / 2;
    const center = centreOf(boxIn(boxes, isStore(node) ? node : other));
    const side = Math.sign(center.x - middle);
    const x = middle + (side * (tear?.width ?? 0)) / 4;
    if (!isStore(node)) return steppedPath(anchorOf(node), laneY, { x, y: laneY });
    return [
      { x: center.x - (side * boxIn(boxes, node).width) / 2, y: center.y },
      { x, y: center.y },
    ];
  }

  function link(from: NodeId, to: NodeId): Lane | null {
    const a = boxes.get(from);
    const b = boxes.get(to);
    if (a === undefined || b === undefined) return null;
    const alongLane = steppedPath(anchorOf(from), laneY, anchorOf(to));
    if (!isStore(from) && !isStore(to)) return alongLane;
    if (tear) {
      const path = [...toTear(from, to), ...toTear(to, from).toReversed()];
      return path.filter((point, i) => !equalPlain(point, path[i - 1]));
    }
    const others = stores.filter((store) => store !== from && store !== to);
    const obstacles = others.map((store) => boxIn(boxes, store));
    const lane = laneBetween(a, b, obstacles);
    if (lane.length === 2 || isStore(from) === isStore(to)) return lane;
    // Route a client's request above the stores and then straight down, if no other store is in the way.
    const { x, y } = anchorOf(isStore(from) ? from : to);
    const drop = { x: x - 4, y: 0, width: 8, height: y };
    return obstacles.some((box) => overlaps(box, drop)) ? lane : alongLane;
  }

  const occupied = [...boxes].map(([id, box]) =>
    isStore(id) ? { ...box, y: box.y - caption, height: box.height + caption } : box,
  );
  return routesAlong(plan, { link, between: link }, [...occupied, footerOf(plan)]);
}
