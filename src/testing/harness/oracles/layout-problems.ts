// Lists whatever overlaps, leaves its place or is out of line in a layout of the cluster picture.

import { grown, isWithin, overlaps, type Box } from '../../../ui/drawing/geometry.ts';
import { logSpaceOf } from '../../../ui/views/cluster/grid/card-columns.ts';
import { COLUMN_HEAD } from '../../../ui/views/cluster/grid/grid-layout.ts';
import { gridLines } from '../../../ui/views/cluster/grid/grid-lines.ts';
import { notePlace } from '../../../ui/views/cluster/grid/note-place.ts';
import { idOf, tileIds } from '../../../ui/views/cluster/layout/layout.ts';
import { pictureLinesOf, type DrawnCluster } from '../../../ui/views/cluster/layout/lines.ts';
import { ringLines } from '../../../ui/views/cluster/ring/ring-lines.ts';

type Named = readonly [name: string, box: Box | undefined];

/**
 * The least width and height of something that users click. A tile may be lower, because its row is. A card
 * that is lower than `withNote` has no room for both a tile and a note.
 */
const LEAST = { node: 24, tile: 20, withNote: 38 };
/** Neighbors share an edge, which rounding may move by this much. */
const ROUNDING = 0.01;

/** Checks that each box exists, lies in `outer`, is large enough and covers none of the others. */
function problemsIn(outer: Box, named: readonly Named[], least = 0): string[] {
  return named.flatMap(([name, box], i) => {
    if (box === undefined) return `${name} has no box`;
    const inner = grown(box, -ROUNDING);
    const covered = named.slice(0, i).find(([, other]) => other && overlaps(inner, other));
    return [
      ...(isWithin(box, grown(outer, 1)) ? [] : [`${name} leaves its place`]),
      ...(Math.min(box.width, box.height) >= least ? [] : [`${name} is too small`]),
      ...(covered ? [`${name} covers ${covered[0]}`] : []),
    ];
  });
}

const namedIn = ({ layout }: DrawnCluster, ids: readonly string[]): Named[] =>
  ids.map((id) => [id, layout.boxes.get(id)]);

const wholeOf = ({ layout: { plan } }: DrawnCluster): Box => ({ ...plan, x: 0, y: 0 });

/** The clients and PD that have a card. Under traffic, a phone leaves out the idle ones. */
function actorsOf({ overview, layout }: DrawnCluster): string[] {
  const { clients, pd, traffic } = overview;
  const ids = [
    ...clients.map(({ node }) => node),
    ...(pd === null ? [] : [idOf.pd]),
    ...(layout.boxes.has(idOf.control) ? [idOf.control] : []),
  ];
  if (traffic === undefined) return ids;
  return [...ids.filter((id) => layout.boxes.has(id)), ...[traffic.sender?.client ?? []].flat()];
}

function nodeProblems(drawn: DrawnCluster): string[] {
  const { overview, layout } = drawn;
  const { plan, boxes } = layout;
  const pd = boxes.get(idOf.pd);
  const members = overview.pd?.members.map(({ node }) => node) ?? [];
  const captions = [...boxes.keys()].filter((id) => /^group\//.test(id));
  const first = boxes.get(idOf.column(plan.ranges[0]?.startKey ?? ''));
  const heads: Named[] = first
    ? [['the columns’ heads', { ...first, width: plan.width - first.x, height: COLUMN_HEAD }]]
    : [];
  const nodes = namedIn(drawn, [...overview.heads.map(({ node }) => node), ...actorsOf(drawn)]);
  return [
    ...problemsIn(wholeOf(drawn), nodes, LEAST.node),
    ...problemsIn(wholeOf(drawn), [...nodes, ...heads, ...namedIn(drawn, captions)]),
    ...(pd ? problemsIn(pd, namedIn(drawn, members), LEAST.node) : []),
  ];
}

/** Checks the cards of each store, and the tiles of each card. */
export function cardProblems(drawn: DrawnCluster): string[] {
  const { plan, boxes, cards } = drawn.layout;
  const rows = plan.stores.flatMap((store) => {
    const row = boxes.get(store)!;
    const room = { ...row, x: row.x + plan.storeHead, width: row.width - plan.storeHead };
    const own = cards.filter((card) => card.store === store);
    return problemsIn(room, namedIn(drawn, own.map(idOf.card)), LEAST.node);
  });
  const tiles = cards.flatMap((card) =>
    problemsIn(boxes.get(idOf.card(card))!, namedIn(drawn, tileIds(card)), LEAST.tile),
  );
  return [...rows, ...tiles, ...(plan.shape === 'grid' ? gridProblems(drawn) : [])];
}

function gridProblems(drawn: DrawnCluster): string[] {
  const { layout } = drawn;
  const { plan, boxes, cards } = layout;
  const row = boxes.get(plan.stores[0]!)!;
  const columns = plan.ranges.map(({ startKey }) => boxes.get(idOf.column(startKey))!);
  const edges = [row.x + plan.storeHead, ...columns.map(({ x, width }) => x + width)];
  const starts = [...columns.map(({ x }) => x), row.x + row.width];
  const gaps = starts.flatMap((x, i) =>
    Math.abs(x - edges[i]!) < ROUNDING ? [] : `column ${i} does not begin where the last one ends`,
  );
  const insides = cards.flatMap((card) => {
    const id = idOf.card(card);
    const box = boxes.get(id)!;
    const { x, roleIn, disc, log, cellWidth } = logSpaceOf(layout, card);
    const cells = { ...log, x: x + log.x, y: box.y + log.y, width: card.log.length * cellWidth };
    const own = card.parts.map(({ range }) => boxes.get(idOf.column(range))!);
    const right = own.at(-1)!.x + own.at(-1)!.width;
    const parts: Named[] = [
      ...(roleIn === 'disc'
        ? [[`the disc of ${id}`, { ...disc, x: x + disc.x, y: box.y + disc.y }] as const]
        : []),
      ...(log.width > 0 && cells.width > 0 ? [[`the log of ${id}`, cells] as const] : []),
      ...namedIn(drawn, tileIds(card)),
    ];
    return [
      ...problemsIn({ ...own[0]!, width: right - own[0]!.x }, [[id, box]]),
      ...problemsIn(box, parts),
    ];
  });
  return [...gaps, ...insides, ...logProblems(drawn), ...noteProblems(drawn)];
}

/** Checks that a note stays in its own row, clear of its card's tiles and named cells. */
function noteProblems(drawn: DrawnCluster): string[] {
  const { layout } = drawn;
  return layout.cards.flatMap((card) => {
    const id = idOf.card(card);
    const box = layout.boxes.get(id)!;
    const place = notePlace(layout, card);
    if (card.notes.length === 0 || place.width === 0 || box.height < LEAST.withNote) return [];
    const note: Named = [`the note of ${id}`, { ...place, x: box.x + place.x, y: box.y + place.y }];
    const { x, log, cellWidth, isLogNamed } = logSpaceOf(layout, card);
    const held = card.log.findLastIndex(({ state }) => state !== 'missing') + 1;
    const cells = { ...log, x: x + log.x, y: box.y + log.y, width: held * cellWidth };
    const others = namedIn(drawn, tileIds(card));
    if (isLogNamed && held > 0) others.push([`the log of ${id}`, cells]);
    const row = layout.boxes.get(card.store)!;
    return [[note], ...others.map((other) => [other, note])].flatMap((some) =>
      problemsIn(row, some),
    );
  });
}

/** Checks that each index is at the same x on all of a Region's replicas, and that its entry travels along it. */
function logProblems({ layout, routes }: DrawnCluster): string[] {
  return layout.ranges.flatMap(({ region, startKey }) => {
    const group = layout.cards.filter(
      (card) => card.region === region && card.parts.some(({ range }) => range === startKey),
    );
    const cells = group.flatMap((card) => {
      const { x, log, cellWidth } = logSpaceOf(layout, card);
      const top = layout.boxes.get(idOf.card(card))!.y + log.y;
      return card.log.map(({ index }, i) => ({
        store: card.store,
        index,
        x: x + log.x + (i + 0.5) * cellWidth,
        edges: [top, top + log.height],
      }));
    });
    return cells.flatMap((to) => {
      const from = cells.find(({ index }) => index === to.index)!;
      if (from === to) return [];
      const name = `entry ${to.index} of Region ${region} on ${to.store}`;
      if (from.x !== to.x) return `${name} is not in line with ${from.store}’s`;
      const lane = routes.between(from.store, to.store, region, to.index) ?? [];
      const touches = ({ x, edges }: typeof to, i: number): boolean =>
        Math.abs(lane[i]!.x - x) < ROUNDING &&
        edges.some((y) => Math.abs(lane[i]!.y - y) < ROUNDING);
      const isStraight = lane.length === 2 && touches(from, 0) && touches(to, 1);
      return isStraight ? [] : `${name} does not travel straight from cell to cell`;
    });
  });
}

/** In the grid, the label of a link may cover a card, because there is no other room. */
function labelProblems(drawn: DrawnCluster): string[] {
  const { plan, cards } = drawn.layout;
  const isGrid = plan.shape === 'grid';
  const lines = pictureLinesOf(drawn, null, [], (isGrid ? gridLines : ringLines)(drawn));
  const labeled = lines.filter(({ label }) => label !== undefined);
  const named = (some: typeof lines): Named[] =>
    some.map(({ id, label }) => [`label ${id}`, label]);
  const clear = labeled.filter(({ link }) => !isGrid || link === undefined);
  return [
    ...problemsIn(wholeOf(drawn), named(labeled)),
    ...named(clear).flatMap((label) =>
      namedIn(drawn, cards.map(idOf.card)).flatMap((card) =>
        problemsIn(wholeOf(drawn), [card, label]),
      ),
    ),
  ];
}

export const layoutProblems = (drawn: DrawnCluster): string[] => [
  ...new Set([...nodeProblems(drawn), ...cardProblems(drawn), ...labelProblems(drawn)]),
];
