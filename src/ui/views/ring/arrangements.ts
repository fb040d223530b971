// The ways in which the cards of a cluster can share an area, best first. Stores stand in rows that form a ring, clockwise
// from the top. Clients and PD stand in the upper corners, or in a band above the stores.

import { grown, overlaps, within, type Box } from '../../drawing/geometry.ts';
import type { Place } from '../../drawing/lane-route.ts';
import type { Size } from '../../components/use-size.ts';

export interface ClusterNodes {
  readonly stores: readonly string[];
  readonly clients: readonly string[];
  /** A lone PD, or else the members of a group. */
  readonly pd: string | null;
  readonly members?: readonly string[];
}

export interface LayoutWishes {
  /** The size of a store's card where there is room. */
  readonly card: Size;
  /** Clients can be given requests here, so their cards have a row for that. */
  readonly hasClientFoot?: boolean;
  readonly isPhone?: boolean;
  /** A sentence stands among the cards. */
  readonly hasWords?: boolean;
}

export interface Arrangement {
  readonly stores: readonly Place[];
  readonly clients: readonly Place[];
  readonly pd: Place | null;
  readonly members: readonly Place[];
}

export const everyPlace = ({ stores, clients, pd, members }: Arrangement): Place[] => [
  ...stores,
  ...clients,
  ...members,
  ...(pd === null ? [] : [pd]),
];

/** The height of a client's card without its row for requests, and with it. */
export const CLIENT_HEIGHT = { brief: 66, full: 104 } as const;

/** Two lanes pass through a gap of this width. */
const GAP = 16;
const SIDE_GAP = 10;
const SMALLEST: Size = { width: 84, height: 40 };
/** A head and two lines. */
const WORDS_BAND = 76;

interface SideSizes {
  readonly client: Size;
  readonly pd: Size;
  readonly member: Size;
  /** How much of an arrangement's merit remains with cards of this size. */
  readonly merit: number;
}

const sized = (width: number, height: number): Size => ({ width, height });

function sideSizes(nodes: ClusterNodes, width: number, wishes: LayoutWishes): SideSizes[] {
  const { hasClientFoot = false, isPhone = false } = wishes;
  const height = isPhone ? 44 : 34;
  const members = nodes.members?.length ?? 0;
  const chips = (pd: number, member: number, widest: number): SideSizes => {
    const taken = nodes.pd === null ? members * (member + 4) + 6 : pd + SIDE_GAP;
    const each = (width - taken + SIDE_GAP) / Math.max(1, nodes.clients.length) - SIDE_GAP;
    const client = Math.max(44, Math.min(widest, Math.floor(each)));
    return {
      client: sized(client, height),
      pd: sized(pd, height),
      member: sized(member, isPhone ? 44 : 26),
      merit: 0.62 + Math.min(client, 132) / 1400 + pd / 10_000,
    };
  };
  const small = [chips(112, 104, 186), chips(112, 104, 132), chips(56, 46, 132)];
  if (isPhone && hasClientFoot) return small;
  const pd = sized(144, CLIENT_HEIGHT.brief);
  const member = sized(128, 28);
  const briefMerit = hasClientFoot && nodes.clients.length > 0 ? 0.86 : 1;
  const full = { client: sized(172, CLIENT_HEIGHT.full), pd, member, merit: 1 };
  const narrow = {
    client: sized(140, CLIENT_HEIGHT.full),
    pd: sized(128, CLIENT_HEIGHT.brief),
    member,
    merit: 0.97,
  };
  return [
    ...(hasClientFoot ? [full, narrow] : []),
    { client: sized(172, CLIENT_HEIGHT.brief), pd, member, merit: briefMerit },
    {
      client: sized(128, 62),
      pd: sized(112, 56),
      member: sized(112, 26),
      merit: briefMerit * 0.95,
    },
    ...small,
  ];
}

/** How many stores stand in each row. Every row between the first and the last has one at each side. */
function rowPatterns(count: number): number[][] {
  if (count <= 2) return [[count]];
  const patterns: number[][] = [];
  for (let between = 0; count - 2 * between >= 2 && between <= 3; between++) {
    const outer = count - 2 * between;
    const sides = Array.from({ length: between }, () => 2);
    patterns.push([Math.floor(outer / 2), ...sides, Math.ceil(outer / 2)]);
  }
  return patterns;
}

/** The largest card that leaves room for lanes. The gaps give way first, and then the card. */
function cardIn(room: Size, rows: readonly number[], wished: Size, isPhone: boolean): Size {
  const columns = Math.max(1, ...rows);
  const across = (room.width - GAP * (columns - 1)) / columns;
  const roomy = room.width / (columns + 0.67 * (columns - 1));
  const width = Math.min(wished.width, Math.max(roomy, Math.min(220, across)));
  const down = (gap: number) => (room.height - gap * (rows.length - 1)) / rows.length;
  const tallest = Math.min(wished.height, Math.max(isPhone ? 98 : 128, 0.44 * width));
  const height = Math.max(
    room.height / (rows.length + 1.35 * (rows.length - 1)),
    Math.min(112, down(52)),
    Math.min(76, down(GAP)),
  );
  return sized(Math.floor(width), Math.floor(Math.min(tallest, height)));
}

/** The part of the room that the stores take, so that a large window keeps a ring. */
function spreadOf(room: Size, rows: readonly number[], card: Size): Size {
  const isSmall = rows.length <= 2 && Math.max(...rows) <= 2;
  const width = Math.max(card.width * (isSmall ? 2.7 : 4.4), isSmall ? 700 : 0);
  const height = rows.length === 1 ? card.height + 240 : card.height * (1.55 * rows.length + 1);
  return sized(Math.min(room.width, width), Math.min(room.height, Math.max(height, 380)));
}

function ringOf(nodes: readonly string[], rows: readonly number[], frame: Box, card: Size) {
  const reach = frame.width - card.width;
  const boxes = rows.map((count, row) => {
    const isInner = rows.length > 2 && count === 2 && (row === 0 || row === rows.length - 1);
    const span = isInner ? Math.min(reach, Math.max(card.width + 56, reach * 0.56)) : reach;
    const down = rows.length === 1 ? 1 : row / (rows.length - 1);
    return Array.from({ length: count }, (_, i) => ({
      x: Math.round(frame.x + reach / 2 + (count === 1 ? 0 : span * (i / (count - 1) - 0.5))),
      y: Math.round(frame.y + (frame.height - card.height) * down),
      ...card,
    }));
  });
  const [top = [], ...below] = boxes;
  const between = below.slice(0, -1);
  const clockwise = [
    ...top,
    ...between.flatMap((row) => row.slice(1)),
    ...(below.at(-1) ?? []).toReversed(),
    ...between.flatMap((row) => row.slice(0, 1)).toReversed(),
  ];
  return clockwise.map((box, i): Place => ({ node: nodes[i] ?? '', box }));
}

/** Clients begin at the left and PD at the right, side by side in a band or else one below the other. */
function sidesOf(nodes: ClusterNodes, frame: Box, sizes: SideSizes, isBand: boolean) {
  const { client, pd, member } = sizes;
  const right = frame.x + frame.width;
  const members = nodes.members ?? [];
  // Three members leave room for the lanes between them.
  const space = members.length === 3 && member.width > 100 ? 20 : 4;
  return {
    clients: nodes.clients.map((node, i) => ({
      node,
      box: {
        x: frame.x + (isBand ? i * (client.width + SIDE_GAP) : 0),
        y: frame.y + (isBand ? 0 : i * (client.height + SIDE_GAP)),
        ...client,
      },
    })),
    members: members.map((node, i) => ({
      node,
      box: {
        x: right - member.width - (isBand ? (members.length - 1 - i) * (member.width + space) : 0),
        y: frame.y + (isBand ? 0 : i * (member.height + space)),
        ...member,
      },
    })),
    pd:
      nodes.pd === null
        ? null
        : { node: nodes.pd, box: { x: right - pd.width, y: frame.y, ...pd } },
  };
}

/** A tall area leaves more room for the clients' lanes below the band. */
function bandHeight(nodes: ClusterNodes, { client, pd, member }: SideSizes, area: Box): number {
  const tallest = Math.max(
    nodes.clients.length > 0 ? client.height : 0,
    nodes.pd === null ? 0 : pd.height,
    (nodes.members?.length ?? 0) > 0 ? member.height : 0,
  );
  const gap = Math.round(Math.max(20, Math.min(64, (area.height - 260) * 0.14)));
  return tallest === 0 ? 0 : tallest + gap;
}

function isApart(arrangement: Arrangement, area: Box): boolean {
  const places = everyPlace(arrangement);
  const gapOf = (place: Place) => (arrangement.stores.includes(place) ? GAP - 2 : 2);
  return places.every(
    (place, i) =>
      within(place.box, grown(area, 1)) &&
      places.slice(i + 1).every((other) => !overlaps(grown(place.box, gapOf(place)), other.box)),
  );
}

interface Choice {
  readonly rows: readonly number[];
  readonly sizes: SideSizes;
  /** What stands above the stores: nothing, a band of clients and PD, or that band and a sentence. */
  readonly above: 'nothing' | 'band' | 'words';
}

export interface Rated extends Arrangement {
  readonly merit: number;
}

function arranged(nodes: ClusterNodes, area: Box, wishes: LayoutWishes, choice: Choice): Rated {
  const { rows, sizes, above } = choice;
  const isMany = nodes.stores.length > 3;
  const wished = isMany
    ? sized(Math.min(wishes.card.width, 260), Math.min(wishes.card.height, 128))
    : wishes.card;
  const band =
    (above === 'nothing' ? 0 : bandHeight(nodes, sizes, area)) +
    (above === 'words' ? WORDS_BAND : 0);
  const room = sized(area.width, area.height - band);
  const fitting = cardIn(room, rows, wished, wishes.isPhone === true);
  const card = sized(
    Math.max(SMALLEST.width, fitting.width),
    Math.max(SMALLEST.height, fitting.height),
  );
  const spread = spreadOf(room, rows, card);
  const x = Math.round(area.x + (area.width - spread.width) / 2);
  const y = Math.round(area.y + (room.height - spread.height) / 2);
  const isCrowded = above !== 'nothing' && nodes.clients.length + (nodes.members?.length ?? 0) > 1;
  const sideFrame = isCrowded ? { ...area, y } : { x, y, ...spread };
  const arrangement = {
    stores: ringOf(nodes.stores, rows, { x, y: y + band, ...spread }, card),
    ...sidesOf(nodes, sideFrame, sizes, above !== 'nothing'),
  };
  const rowGap = (spread.height - rows.length * card.height) / Math.max(1, rows.length - 1);
  const merits = [
    Math.sqrt(card.width / wished.width),
    card.height / wished.height,
    sizes.merit,
    // A card this narrow has no room for four keys.
    card.width < 170 && card.width < wished.width ? 0.8 : 1,
    // A card this low has hardly room for any.
    card.height < 56 ? 0.6 : 1,
    // The lane between the ends of a longer row has to go around.
    0.86 ** Math.max(0, Math.max(...rows) - 2),
    rows.length > 1 && rowGap < 36 ? 0.85 : 1,
    above === 'nothing' ? 1 : 0.98,
    isApart(arrangement, area) ? 1 : 0.001,
  ];
  return { ...arrangement, merit: merits.reduce((product, merit) => product * merit) };
}

export function arrangements(nodes: ClusterNodes, area: Box, wishes: LayoutWishes): Rated[] {
  const aboves = ['nothing', 'band', ...(wishes.hasWords ? (['words'] as const) : [])] as const;
  const hasSides = nodes.clients.length + (nodes.members?.length ?? 0) > 0 || nodes.pd !== null;
  const allSizes = sideSizes(nodes, area.width, wishes).slice(0, hasSides ? undefined : 1);
  return rowPatterns(nodes.stores.length)
    .flatMap((rows) =>
      allSizes.flatMap((sizes) =>
        aboves.map((above) => arranged(nodes, area, wishes, { rows, sizes, above })),
      ),
    )
    .toSorted((a, b) => b.merit - a.merit);
}
