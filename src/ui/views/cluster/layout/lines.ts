// Computes the static lines that both shapes of the cluster picture have, the network links and the arrows that a text refers
// to, and places the labels of all lines.

import { cross, greatest, least, pairs, range } from 'd3';
import { connects } from '../../../../projections/pictures/cluster/store-groups.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Tone, WaitLine } from '../../../../projections/pictures/cluster/parts.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { overlaps, type Box } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import type { ShownStep } from '../../../state/selection/why-marks.ts';
import { boxIn, idOf, LABEL_HEIGHT, type Layout } from './layout.ts';
import { labelWidth, type Routes } from './routes.ts';

export interface PictureLine {
  readonly id: string;
  readonly lane: Lane;
  readonly tone: Tone;
  /** The line's name in the legend. */
  readonly mark:
    | 'thread'
    | 'link'
    | 'link-down'
    | 'cut'
    | 'wait'
    | 'served'
    | 'message'
    | 'move'
    | 'why';
  readonly isDashed: boolean;
  /** Whether the line must stand out among the cards and the other lines. */
  readonly isBold?: boolean;
  /** Whether the link carries no Raft messages, because neither end is the leader or one end has no replica. */
  readonly isIdle?: boolean;
  readonly words?: string;
  /** The box for the label, which is omitted if it would cover something. */
  readonly label?: Box;
  readonly link?: { readonly from: NodeId; readonly to: NodeId };
  /** The ends of the exchange that a step of Why tells. */
  readonly exchange?: Pick<Arrow, 'from' | 'to'>;
}

/** A message that has already arrived, and is drawn again because the text refers to it. */
export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly words: string;
  readonly tone: Tone;
}

export interface DrawnCluster {
  readonly overview: Overview;
  readonly layout: Layout;
  readonly routes: Routes;
}

export const WAIT_TONES: Readonly<Record<WaitLine['kind'], Tone>> = {
  'no-answer': 'lock',
  holds: 'lock',
  left: 'lock',
  waits: 'fault',
  served: 'commit',
};

/** `own` are the lines of the picture's shape. Earlier lines get their labels first, and are drawn on top. */
export function pictureLinesOf(
  drawn: DrawnCluster,
  step: ShownStep | null,
  arrows: readonly Arrow[],
  own: readonly PictureLine[],
): PictureLine[] {
  const { routes, layout } = drawn;
  const taken: Box[] = [];
  const lines = [
    ...stepLines(drawn, step),
    ...arrowLines(drawn, arrows),
    ...own,
    ...linkLines(drawn),
  ];
  const labeled = lines.map((line): PictureLine => {
    if (line.words === undefined) return line;
    const width = labelWidth(line.words, line.mark === 'message' || line.mark === 'move');
    const labelBoxAt = (part: number): Box => routes.labelAt(pointOn(line.lane, part), width);
    const clear = routes.clearParts(line.lane, width);
    // The grid has little free space, so a label that the text or a fault depends on may cover a card instead.
    const mayCover =
      layout.plan.shape === 'grid' && ['message', 'why', 'cut', 'link'].includes(line.mark);
    const free = (clear.length === 0 && mayCover ? coveringParts(drawn, line) : clear).filter(
      (part) => !taken.some((box) => overlaps(box, labelBoxAt(part))),
    );
    const best = least(free, (part) => Math.abs(part - 0.5));
    if (best === undefined) return line;
    taken.push(labelBoxAt(best));
    return { ...line, label: labelBoxAt(best) };
  });
  return labeled.toReversed();
}

/** Where a label goes that has no free space. A link's lies between two rows if it can, clear of the stores' names and remarks. */
function coveringParts({ overview, layout }: DrawnCluster, { lane, link }: PictureLine): number[] {
  const { plan, boxes } = layout;
  const gaps = pairs(link ? plan.stores : []).flatMap(([above, below]) => {
    const { y, height } = boxIn(boxes, above);
    const hasRemark = overview.heads.some(({ node, remark }) => node === above && remark);
    return hasRemark ? [] : (y + height + boxIn(boxes, below).y) / 2;
  });
  const inGaps = range(0.02, 1, 0.02).filter((part) =>
    gaps.some((y) => Math.abs(pointOn(lane, part).y - y) <= 3),
  );
  return inGaps.length > 0 ? inGaps : [0.5, 0.3, 0.7];
}

/** The ring draws every link between its stores. The grid has room for that only with a few, and else draws the faulty ones. */
function linkLines({ overview, layout: { plan }, routes }: DrawnCluster): PictureLine[] {
  const { faults, heads, groups, stripes } = overview;
  const isRing = plan.shape === 'ring';
  const line = (
    from: NodeId,
    to: NodeId,
    look: Omit<PictureLine, 'id' | 'lane'>,
  ): PictureLine | [] => {
    const lane = routes.link(from, to);
    return lane === null ? [] : { id: `${from}-${to}`, lane, link: { from, to }, ...look };
  };
  const faulty = faults.flatMap(({ from, to, tone, words }) =>
    line(from, to, {
      tone,
      mark: tone === 'fault' ? 'cut' : 'link',
      isDashed: tone === 'fault',
      words,
    }),
  );
  const drawsAll = isRing || (heads.length <= 5 && boxIn(plan.boxes, heads[0]?.node ?? '').x >= 20);
  const linked = heads.filter(({ node }) => drawsAll && plan.stores.includes(node));
  const leaders = plan.stores.filter((store) => stripes[store]?.[0] === 'leader');
  const healthy = cross(linked, linked).flatMap(([a, b]) => {
    const isDrawn = faults.some((it) => connects(it, a.node, b.node));
    const areInDifferentGroups = groups.some(
      ({ stores }) => stores.includes(a.node) !== stores.includes(b.node),
    );
    if (linked.indexOf(a) >= linked.indexOf(b) || isDrawn || areInDifferentGroups) return [];
    const isDashed = a.status === 'down' || b.status === 'down';
    const isBetweenFollowers =
      leaders.length > 0 && !leaders.includes(a.node) && !leaders.includes(b.node);
    const isIdle =
      !isRing ||
      (isBetweenFollowers && linked.length > 3 && !plan.tear) ||
      a.replicas === 0 ||
      b.replicas === 0;
    const mark = isDashed ? 'link-down' : 'link';
    return line(a.node, b.node, { tone: 'plain', mark, isDashed, isIdle });
  });
  return [...faulty, ...healthy];
}

/** The path of an exchange that a text refers to. In the grid, it is that of the widest column's messages. */
function exchangeLane({ routes, layout }: DrawnCluster, from: NodeId, to: NodeId): Lane | null {
  const widest = greatest(
    layout.ranges,
    (it) => boxIn(layout.boxes, idOf.column(it.startKey)).width,
  );
  return routes.between(from, to, widest?.region ?? null);
}

/** The arrows are stacked vertically, so that they read in order. */
const arrowLines = (drawn: DrawnCluster, arrows: readonly Arrow[]): PictureLine[] =>
  arrows.flatMap(({ from, to, words, tone }, i): PictureLine | [] => {
    const offset = (i - (arrows.length - 1) / 2) * (LABEL_HEIGHT + 8);
    const lane = exchangeLane(drawn, from, to)?.map(({ x, y }) => ({ x, y: y + offset }));
    if (lane === undefined) return [];
    return { id: `arrow/${i}`, lane, words, tone, mark: 'message', isDashed: false };
  });

function stepLines(drawn: DrawnCluster, step: ShownStep | null): PictureLine[] {
  if (!step?.exchange) return [];
  const { from, to, words, isRefused, isAnswered } = step.exchange;
  const lane = exchangeLane(drawn, from, to);
  if (lane === null) return [];
  const tone = isRefused ? 'fault' : 'replication';
  const look = { tone, mark: 'why', isDashed: !isAnswered } as const;
  return [{ id: 'why', lane, exchange: { from, to }, words: `${step.number} · ${words}`, ...look }];
}
