// Computes the static lines in the cluster picture: each Raft group's thread (the line joining its replicas), the network
// links, and what clients are waiting for.

import { cross, least, pairs } from 'd3';
import type { OpenRow } from '../../../../projections/pictures/cluster/cards.ts';
import { connects } from '../../../../projections/pictures/cluster/columns.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { overlaps, type Box } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import type { ShownStep } from '../../../state/selection/why-marks.ts';
import type { Layout } from './cards-layout.ts';
import { LABEL_HEIGHT } from './layout.ts';
import { labelWidth, type Routes } from './routes.ts';

export interface PictureLine {
  readonly id: string;
  readonly lane: Lane;
  readonly tone: Tone;
  /** The line's name in the legend. */
  readonly mark: 'thread' | 'link' | 'link-down' | 'cut' | 'wait' | 'served' | 'message' | 'why';
  readonly isDashed: boolean;
  /** Whether the link carries no Raft messages, because neither end is the leader or one end has no replica. */
  readonly isIdle?: boolean;
  readonly words?: string;
  /** The box for the label, which is omitted if it would cover something. */
  readonly label?: Box;
  readonly link?: { readonly from: NodeId; readonly to: NodeId };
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
  readonly rows: readonly OpenRow[];
  readonly layout: Layout;
  readonly routes: Routes;
}

export function pictureLinesOf(
  drawn: DrawnCluster,
  step: ShownStep | null,
  arrows: readonly Arrow[] = [],
  extras: Record<
    'waitLines' | 'moveLines' | 'requestLines',
    (drawn: DrawnCluster) => PictureLine[]
  > | null = null,
): PictureLine[] {
  const { routes } = drawn;
  const taken: Box[] = [];
  const lines = [
    ...stepLines(drawn, step),
    ...arrowLines(drawn, arrows),
    ...(extras?.waitLines(drawn) ?? []),
    ...(extras?.moveLines(drawn) ?? []),
    ...linkLines(drawn),
    ...(extras?.requestLines(drawn) ?? []),
  ];
  const labeled = lines.map((line): PictureLine => {
    if (line.words === undefined) return line;
    const width = labelWidth(line.words, line.mark === 'message');
    const labelBoxAt = (part: number): Box => routes.labelAt(pointOn(line.lane, part), width);
    const freeFractions = routes
      .clearParts(line.lane, width)
      .filter((part) => !taken.some((box) => overlaps(box, labelBoxAt(part))));
    const best = least(freeFractions, (part) => Math.abs(part - 0.5));
    if (best === undefined) return line;
    taken.push(labelBoxAt(best));
    return { ...line, label: labelBoxAt(best) };
  });
  return [...threads(drawn), ...labeled.toReversed()];
}

/** The lines that join each Region's replicas: solid between running replicas that no partition separates, else dashed. */
function threads({ overview, rows, layout: { plan, cards }, routes }: DrawnCluster): PictureLine[] {
  if (plan.shape === 'ring') return [];
  const { sides = [plan.stores] } = overview;
  return [...new Set(rows.map(({ region }) => region))].flatMap((region) => {
    const members = (stores: readonly NodeId[], mustRun: boolean): NodeId[] =>
      stores.filter((store) =>
        cards.some(
          (it) => it.region === region && it.store === store && !(mustRun && it.status === 'down'),
        ),
      );
    const join = (stores: readonly NodeId[], isDashed: boolean): PictureLine[] =>
      pairs(stores).flatMap(([from, to]): PictureLine | [] => {
        const lane = routes.between(from, to, region);
        const id = `${region} ${from} ${to} ${isDashed}`;
        return lane === null ? [] : { id, lane, tone: 'plain', mark: 'thread', isDashed };
      });
    const all = members(plan.stores, false);
    const running = sides.map((side) => members(side, true));
    const isConnected = running.some((side) => side.length === all.length);
    return [
      ...(isConnected ? [] : join(all, true)),
      ...running.flatMap((side) => join(side, false)),
    ];
  });
}

/** A single Region's picture draws every link between its stores. The whole cluster's picture draws only faulty links. */
function linkLines({ overview, layout: { plan }, routes }: DrawnCluster): PictureLine[] {
  const { faults, heads, scope, groups, groupedBy, stripes } = overview;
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
  const drawsAll =
    plan.shape === 'ring' || (scope !== 'cluster' && groupedBy === 'nothing' && heads.length <= 3);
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
      (isBetweenFollowers && linked.length > 3 && !plan.tear) ||
      a.replicas === 0 ||
      b.replicas === 0;
    const mark = isDashed ? 'link-down' : 'link';
    return line(a.node, b.node, { tone: 'plain', mark, isDashed, isIdle });
  });
  return [...faulty, ...healthy];
}

/** The arrows are stacked vertically, so that they read in order. */
const arrowLines = ({ routes }: DrawnCluster, arrows: readonly Arrow[]): PictureLine[] =>
  arrows.flatMap(({ from, to, words, tone }, i): PictureLine | [] => {
    const offset = (i - (arrows.length - 1) / 2) * (LABEL_HEIGHT + 8);
    const lane = routes.link(from, to)?.map(({ x, y }) => ({ x, y: y + offset }));
    if (lane === undefined) return [];
    return { id: `arrow/${i}`, lane, words, tone, mark: 'message', isDashed: false };
  });

function stepLines({ routes }: DrawnCluster, step: ShownStep | null): PictureLine[] {
  if (!step?.exchange) return [];
  const { from, to, words, isRefused, isAnswered } = step.exchange;
  const lane = routes.link(from, to);
  if (lane === null) return [];
  const tone = isRefused ? 'fault' : 'replication';
  const look = { tone, mark: 'why', isDashed: !isAnswered } as const;
  return [{ id: 'why', lane, words: `${step.number} · ${words}`, ...look }];
}
