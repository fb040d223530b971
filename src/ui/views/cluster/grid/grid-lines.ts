// Computes the lines that only the grid draws: the one that joins each Region's replicas, the arrows of replica moves, and
// the lines from each client to the replicas and locks that it waits for.

import { cross, pairs } from 'd3';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { connects } from '../../../../projections/pictures/cluster/store-groups.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { centreOf } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { stepAnchor } from '../layout/actors-layout.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import { WAIT_TONES, type DrawnCluster, type PictureLine } from '../layout/lines.ts';
import { steppedPath, topOf } from '../layout/routes.ts';
import { cardSpace, ROW_INSET } from './card-space.ts';
import { laneBelow } from './grid-routes.ts';

/** In a narrower gutter, the arcs are too close to each other and to the cards to take clicks for their links. */
const CLICKABLE_GUTTER = 30;

/** The length of each end of a move's arrow, which is enough to show its head. */
const MOVE_END = 19;

const MOVE = { tone: 'replication', mark: 'move', isDashed: false } as const;

export const gridLines = (drawn: DrawnCluster): PictureLine[] => [
  ...waitLines(drawn),
  ...snapshotLines(drawn),
  ...moveLines(drawn),
  ...callLines(drawn),
  ...groupLines(drawn),
];

/**
 * Joins each Region's replicas: by the arcs on which its leader's heartbeats travel if there is room for them, and else by
 * a straight line. A line to a store that is down or over a cut link is dashed, and none crosses a partition.
 */
function groupLines({ overview, layout, routes }: DrawnCluster): PictureLine[] {
  const { plan, boxes, ranges, cards } = layout;
  const { sides = [plan.stores], faults } = overview;
  return ranges.flatMap(({ region, startKey }) => {
    const { x, disc, size, height, gutter } = cardSpace(plan, startKey);
    const [top, bottom] = size === 'disc' ? [disc.y, disc.y + disc.height] : [0, height];
    const end = ({ store }: CardModel, y: number) => ({
      x: x + centreOf(disc).x,
      y: boxIn(boxes, store).y + ROW_INSET + y,
    });
    const members = plan.stores.flatMap((store) =>
      cards.filter((it) => it.store === store && it.region === region && it.startKey === startKey),
    );
    const line = (a: CardModel, b: CardModel, lane: Lane | null): PictureLine | [] => {
      const isJoined = sides.some((side) => side.includes(a.store) && side.includes(b.store));
      const link = gutter >= CLICKABLE_GUTTER && { from: a.store, to: b.store };
      const isCut =
        gutter > 0 && faults.some((it) => it.tone === 'fault' && connects(it, a.store, b.store));
      const isDashed = isCut || a.status === 'down' || b.status === 'down';
      const id = `${startKey} ${a.store} ${b.store}`;
      return lane === null || !isJoined
        ? []
        : {
            id,
            lane,
            tone: isCut ? 'fault' : 'plain',
            mark: 'thread',
            isDashed,
            ...(link && { link }),
          };
    };
    const leaders = members.filter(({ status }) => status === 'leader');
    if (gutter === 0)
      return pairs(members).flatMap(([a, b]) => line(a, b, [end(a, bottom), end(b, top)]));
    return cross(leaders, members).flatMap(([a, b]) =>
      a === b ? [] : line(a, b, routes.between(a.store, b.store, region)),
    );
  });
}

/** The arrow from a snapshot's sender, which stays while the snapshot is installed. */
const snapshotLines = ({ layout: { cards }, routes }: DrawnCluster): PictureLine[] =>
  cards.flatMap(({ snapshotFrom: from, store, region }): PictureLine | [] => {
    const lane = from && routes.between(from, store, region, 'data');
    if (!from || !lane) return [];
    const words = t('Snapshot from {store}', { store: nodeName(from) });
    return { id: `snapshot/${store}/${region}`, lane, words, ...MOVE };
  });

/** The arrows of replica moves. They are dashed and run beside their columns, because the data does not come along them. */
function moveLines({ overview, layout: { plan, boxes } }: DrawnCluster): PictureLine[] {
  return plan.ranges.flatMap(({ region, startKey }): PictureLine | [] => {
    const move = overview.moves?.findLast((it) => it.region === region);
    if (!move || !boxes.has(move.from) || !boxes.has(move.to)) return [];
    const { x: left, width, height, size } = cardSpace(plan, startKey);
    const isCard = size !== 'disc' && size !== 'stripe';
    const x = Math.min(left + width + (size === 'disc' ? 2 : 5), plan.width - 3);
    const end = Math.max(x - MOVE_END, left + width / 2);
    // On a card, the ends lie in the upper corner, which has no text.
    const y = ROW_INSET + (isCard ? 10 : height / 2);
    const [from = 0, to = 0] = [move.from, move.to].map((it) => boxIn(boxes, it).y + y);
    const lane = [
      { x: end, y: from },
      { x, y: from },
      { x, y: to },
      { x: end, y: to },
    ];
    return { id: `move/${startKey}`, lane, ...MOVE, isDashed: true, isBold: true };
  });
}

/** The lines of ordinary calls. A client that is blocked has its `waitLines` instead. */
const callLines = ({ overview, routes }: DrawnCluster): PictureLine[] =>
  overview.clients.flatMap(({ node, awaits = [], waits, startTs }) =>
    awaits.flatMap(({ store, region }, i): PictureLine | [] => {
      const lane = routes.between(node, store, region);
      if (lane === null || waits.some((wait) => wait.node === store)) return [];
      const tone = startTs === null ? 'replication' : 'lock';
      return { id: `call/${node}/${i}`, lane, tone, mark: 'wait', isDashed: false };
    }),
  );

/** The lines from each client's steps to the stores that do not answer, and to the locks that it holds or waits for. */
function waitLines({ overview, layout, routes }: DrawnCluster): PictureLine[] {
  const { plan, boxes, ranges } = layout;
  return overview.clients.flatMap((client) =>
    client.waits.flatMap(({ kind, words, step, node, lock }, i): PictureLine | [] => {
      const from = stepAnchor(client, boxIn(boxes, client.node), step);
      const region = lock?.region ?? client.awaits?.find(({ store }) => store === node)?.region;
      const usual =
        routes.between(client.node, node, region ?? client.asked?.region ?? null) ??
        routes.link(client.node, node);
      if (usual === null) return [];
      const mark = kind === 'served' ? kind : 'wait';
      const look = { id: `${client.node} ${i}`, tone: WAIT_TONES[kind], mark, words } as const;
      const tile = lock && boxes.get(idOf.tile(node, boundOf('txn', lock.key)));
      const range = ranges.findLast((it) => it.region === lock?.region);
      if (tile === undefined || range === undefined) {
        const lane = [from, { x: from.x, y: laneBelow(plan, client.node) }, ...usual.slice(2)];
        return { ...look, lane, isDashed: kind === 'no-answer' };
      }
      // Offset the lock owner's and the waiter's lines, so that they run side by side.
      const side = kind === 'waits' ? 1 : -1;
      const x = cardSpace(plan, range.startKey).drop + 2 * side;
      const y = boxIn(boxes, node).y + side;
      const end = { x: topOf(tile).x + 10 * side, y: tile.y };
      const lane = [
        ...steppedPath(from, laneBelow(plan, client.node), { x, y }),
        { x: end.x, y },
        end,
      ];
      return { ...look, lane, isDashed: false };
    }),
  );
}
