// Decides how much a replica's card shows in a column of the grid, and where: its role, its log and its keys, from left to
// right. All the cards of a column get the same space, so that each log index is at the same place on every replica.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Capacity } from '../../../../projections/pictures/cluster/cards.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { boxIn, clamp, idOf, isNarrow, NOWHERE, type PicturePlan } from '../layout/layout.ts';
import { LOW_TILE, SMALL_TILE, TILE_GAP } from '../layout/tiles-layout.ts';

/**
 * - `line`: the role, the log and the tiles, side by side
 * - `stacked`: the same, with the log above the tiles
 * - `marks`: the disc, the log as marks, and one line of text, with tiles below if the row is tall
 * - `disc`: only the disc
 * - `stripe`: no card, but a stripe on a canvas
 */
export type CardSize = 'line' | 'stacked' | 'marks' | 'disc' | 'stripe';

/** The least column width for each size. */
export const LEAST_WIDTH = { disc: 29, marks: 84, keysOnly: 100, wide: 240, line: 700 };
/** The space between a row's edge and its cards. */
export const ROW_INSET = 2;
/** A card that is at least this tall has its role written below its disc. */
const TALL = 74;
/** A card that is at least this tall has room for its log above its tiles. */
const STACKABLE = 68;
const MARK_WIDTH = 13;
const INLET = 14;
const TAG_HEIGHT = 17;
/** A tile gets no lower than this to make room for a tag. */
export const LOWEST_TILE = 20;
/** A log cell that is at least this tall has two lines. */
export const TWO_LINE_CELL = 32;

/** The boxes are relative to the card's corner. */
export interface CardSpace extends Size {
  readonly size: CardSize;
  /** The card's left edge in the picture. */
  readonly x: number;
  /** The free width left of the card, in which its replicas' messages travel. */
  readonly gutter: number;
  /** The x coordinate at which clients' lines come down to the column's cards, in the picture. */
  readonly drop: number;
  /** What shows the role: the disc, a line of its own, or else the note. */
  readonly roleIn: 'disc' | 'line' | 'note';
  /** The area around the disc, which has the role's color. */
  readonly head: Size;
  readonly disc: Box;
  readonly log: Box;
  readonly cellWidth: number;
  readonly isLogNamed: boolean;
  /** Where the card's notes go. A `tag` lies along the card's edge, and a `caption` shows the role if there is no note. */
  readonly note: Box & { readonly kind: 'below' | 'tag' | 'caption' };
  readonly data: Box;
  readonly perLine: number;
  readonly lines: number;
}

type Inside = Pick<
  CardSpace,
  'head' | 'disc' | 'log' | 'cellWidth' | 'isLogNamed' | 'note' | 'data'
> &
  Partial<Pick<CardSpace, 'roleIn'>>;

const discIn = (width: number, y: number, size: number): Box => ({
  x: (width - size) / 2,
  y,
  width: size,
  height: size,
});

/** A tag takes the line of a log's marks, or else the card's last line. It crosses the card's edge only if no tile would fit above it. */
function tagIn(
  { x, width }: Pick<Box, 'x' | 'width'>,
  height: number,
  tilesY: number,
  hasMarks: boolean,
): Inside['note'] {
  const low = Math.max(tilesY + LOWEST_TILE, height - 1 - TAG_HEIGHT);
  return { kind: 'tag', x, y: hasMarks ? tilesY - TAG_HEIGHT : low, width, height: TAG_HEIGHT };
}

const hasTiles = ({ topic }: PicturePlan): boolean => topic !== 'stores' && topic !== 'load';

function discOnly({ width, height }: Size): Inside {
  const size = Math.min(width, height - 4, 30);
  return {
    head: { width, height },
    disc: discIn(width, (height - size) / 2, size),
    log: NOWHERE,
    cellWidth: MARK_WIDTH,
    isLogNamed: false,
    note: { ...NOWHERE, kind: 'caption' },
    data: NOWHERE,
  };
}

/** A small disc beside tiles that take the rest of the card, apart from a line of `marks` above them if that has a height. */
function withTiles({ width, height }: Size, discSize: number, marks: number): Inside {
  const head = { width: discSize + 4, height };
  const body = { x: head.width + 2, width: width - head.width - 4 };
  const y = marks > 0 ? marks + 8 : 3;
  return {
    head,
    disc: discIn(head.width, (height - discSize) / 2, discSize),
    log: marks > 0 ? { ...body, y: 4, height: marks } : NOWHERE,
    cellWidth: 10,
    isLogNamed: false,
    note: tagIn(body, height, y, marks > 0),
    data: { ...body, y, height: height - y - 3 },
  };
}

/**
 * Under traffic the whole card has its role's color, and timers are too fast to follow, so its rate gets the disc's room.
 * The disc shrinks to the line on which messages travel.
 */
function withRate({ width, height }: Size): Inside {
  const body = { x: 7, width: width - 14 };
  // Only a tall card has a line each for its role, its log and its rate. Marks in a low one would bury the load.
  const isTall = height >= 60;
  const y = height / 2 - 5;
  return {
    roleIn: isTall ? 'line' : 'note',
    head: { width, height: isTall ? y : 0 },
    disc: { x: width - 14, y: 0, width: 0, height },
    log: isTall ? { ...body, y: y + 1, height: 10 } : NOWHERE,
    cellWidth: MARK_WIDTH,
    isLogNamed: false,
    note: { ...body, kind: 'caption', y: y + (isTall ? 14 : -3), height: 16 },
    data: NOWHERE,
  };
}

function withMarks(plan: PicturePlan, { width, height }: Size): Inside {
  if (plan.topic === 'load') return withRate({ width, height });
  if (plan.isKeysOnly) return withTiles({ width, height }, width < 130 ? 14 : 22, 0);
  const hasData = hasTiles(plan) && height >= 82;
  // On a phone, even two Regions get only marks, so a low card gives its line of text to one tile.
  if (hasTiles(plan) && !hasData && isNarrow(plan.width) && width >= 120 && height >= 44)
    return withTiles({ width, height }, 26, 7);
  const band = hasData ? 42 : Math.min(height, 60);
  const top = hasData ? 0 : (height - band) / 2;
  const size = Math.min(band - 6, width < 130 ? 22 : 28);
  const head = { width: size + (width < 130 ? 6 : 12), height: hasData ? band : height };
  const x = head.width + 4;
  const marks = band < 38 ? 8 : 13;
  const y = top + (band - marks - 19) / 2;
  return {
    head,
    disc: discIn(head.width, top + (band - size) / 2, size),
    log: { x, y: y + 1, width: width - x - 5, height: marks },
    cellWidth: width < 130 ? 10 : MARK_WIDTH,
    isLogNamed: false,
    note: { kind: 'caption', x, y: y + marks + 3, width: width - x - 3, height: 16 },
    data: hasData ? { x: 5, y: band + 4, width: width - 10, height: height - band - 9 } : NOWHERE,
  };
}

function tallHead({ topic, width }: PicturePlan, height: number): Pick<Inside, 'head' | 'disc'> {
  const head = { width: topic === 'locks' || isNarrow(width) ? 68 : 82, height };
  const size = Math.min(height - 30, height > 120 ? 56 : 50);
  return { head, disc: discIn(head.width, (height - size - 21) / 2, size) };
}

function stacked(plan: PicturePlan, { width, height }: Size): Inside {
  const { head, disc } = tallHead(plan, height);
  const body = { x: head.width + 7, width: width - head.width - 14 };
  // On a phone, the log shrinks to marks before the tiles get too low for a finger.
  const isLogNamed = !plan.favorsKeys && (!isNarrow(plan.width) || height >= 88);
  const isTall = isLogNamed && height >= 116;
  const margin = isLogNamed && height >= 82 ? 7 : 5;
  const logHeight = plan.topic === 'sizes' ? 0 : isTall ? 40 : isLogNamed ? 18 + margin : 9;
  const y = logHeight === 0 ? 6 : logHeight + 2 * margin - 1;
  return {
    head,
    disc,
    log: logHeight === 0 ? NOWHERE : { ...body, y: margin, height: logHeight },
    cellWidth: isTall ? 68 : isLogNamed ? 86 : MARK_WIDTH,
    isLogNamed,
    note: tagIn(body, height, y, logHeight > 0 && !isLogNamed),
    data: { ...body, y, height: height - y - 6 },
  };
}

/** Returns the width of the tiles in a line. The log gets the rest. */
function dataWidth(plan: PicturePlan, free: number, height: number): number {
  if (!hasTiles(plan)) return plan.topic === 'stores' ? Math.min(170, free * 0.4) : 0;
  if (plan.topic === 'sizes') return free;
  if (plan.detail === 'plain' || plan.topic === 'locks') return free - Math.min(150, free * 0.2);
  const tileWidth = tileWidthOf(plan, height);
  const share = plan.favorsKeys ? 0.55 : 0.42;
  // A new cluster has three keys, which all get a tile if that leaves the log three named cells.
  const fewest = free - 3 * tileWidth >= 224 ? 3 : 1;
  return clamp(fewest, Math.floor((free * share) / tileWidth), 5) * tileWidth;
}

function inLine(plan: PicturePlan, { width, height }: Size): Inside {
  const isTall = height >= TALL;
  const size = Math.min(height - 2, 46);
  const low = { width: size + 12, height };
  const { head, disc } = isTall
    ? tallHead(plan, height)
    : { head: low, disc: discIn(low.width, (height - size) / 2, size) };
  // A low card writes its role beside its disc, if the log and the tiles can spare the width.
  const caption = isTall || width < 380 ? 0 : width < 600 ? 78 : 104;
  const x = head.width + caption + 7;
  const free = width - x - 7;
  const dataHeight = isTall ? height - 18 : height - 8;
  const data = dataWidth(plan, free, dataHeight);
  const logWidth = Math.max(0, free - data - (data > 0 ? 20 : 0));
  // In a very low card, a tag would cover named cells.
  const hasRoomForNote = caption > 0 || height >= 56;
  const isLogNamed =
    plan.detail !== 'plain' && plan.topic !== 'load' && logWidth >= 136 && hasRoomForNote;
  const named = isTall ? clamp(34, height - 48, 58) : Math.min(50, height - (caption > 0 ? 6 : 18));
  // Without a caption, a low card puts its note below the marks, as a narrow card does.
  const sharesHeight = !isLogNamed && !isTall && caption === 0 && logWidth >= 56;
  const logHeight = isLogNamed
    ? named
    : sharesHeight
      ? clamp(8, height - 30, 13)
      : Math.min(18, height - 12);
  // A low card without a caption keeps a line below its log for the note.
  const y = Math.max(2, (height - logHeight - (!isTall && caption === 0 ? 17 : 0)) / 2);
  const log = { x, y, width: logWidth, height: logHeight };
  const below = {
    kind: 'below',
    x,
    y: log.y + logHeight + 3,
    width: logWidth,
    height: 18,
  } as const;
  const beside = { kind: 'caption', x: head.width + 5, y: 0, width: caption, height } as const;
  const shared = {
    ...below,
    kind: 'caption',
    y: below.y - 1,
    width: logWidth + 6,
    height: 15,
  } as const;
  const dataY = (height - dataHeight) / 2;
  const tag = tagIn({ x, width: free }, height, dataY, false);
  return {
    head,
    disc,
    log,
    cellWidth: isLogNamed ? (logHeight >= TWO_LINE_CELL ? 66 : 86) : MARK_WIDTH + 3,
    isLogNamed,
    note: caption > 0 ? beside : sharesHeight ? shared : isTall && logWidth >= 160 ? below : tag,
    data: { x: width - 7 - data, y: dataY, width: data, height: dataHeight },
  };
}

/** The least width of a tile, including its gap. */
function tileWidthOf({ topic, favorsKeys, detail }: PicturePlan, height: number): number {
  if (topic === 'sizes') return SMALL_TILE.width;
  // A low tile shows its name and value side by side, and a transaction's tile has a lock to describe.
  return height < LOW_TILE ? 104 : favorsKeys && detail !== 'plain' ? 124 : 92;
}

function sizeOf(plan: PicturePlan, width: number, height: number): CardSize {
  if (width < LEAST_WIDTH.disc) return 'stripe';
  if (width < LEAST_WIDTH.marks) return 'disc';
  if (width < LEAST_WIDTH.wide) return 'marks';
  if (!hasTiles(plan)) return width < 360 ? 'marks' : 'line';
  return width < LEAST_WIDTH.line && height >= STACKABLE ? 'stacked' : 'line';
}

const NARROW_TILE = 64;
/** How many tiles a card tries to show, and the least height at which a narrow tile still has room for its text. */
const WANTED_TILES = { stacked: { count: 2, height: LOW_TILE }, line: { count: 4, height: 60 } };

/** The number of tiles in a line. They are narrow if that shows as many as are wanted, unless they have locks to describe. */
function tilesPerLine(plan: PicturePlan, size: CardSize, data: Size): number {
  if (data.width === 0 || !hasTiles(plan)) return 0;
  const fit = (width: number): number => Math.max(1, Math.floor((data.width + TILE_GAP) / width));
  // Beside a transaction's keys the others shrink, so a line of them holds as many tiles as usual.
  const hasBystanders = plan.topic === undefined && data.width >= 240;
  const usual = fit(
    tileWidthOf(hasBystanders ? { ...plan, favorsKeys: false } : plan, data.height),
  );
  if (plan.topic === 'sizes') return usual;
  if (size !== 'line' && size !== 'stacked') return fit(NARROW_TILE);
  const { count, height } = WANTED_TILES[size];
  const mayNarrow = !plan.favorsKeys && data.height >= height && fit(NARROW_TILE) >= count;
  return mayNarrow ? Math.max(usual, count) : usual;
}

const INSIDES = { line: inLine, stacked, marks: withMarks };

export function cardSpace(plan: PicturePlan, startKey: Bytes): CardSpace {
  const column = boxIn(plan.boxes, idOf.column(startKey));
  const height = boxIn(plan.boxes, plan.stores[0] ?? '').height - 2 * ROW_INSET;
  const size = sizeOf(plan, column.width, height);
  const isWide = size === 'line' || size === 'stacked';
  // The gutter grows with the column, so that nothing jumps during a glide.
  const gutter = isWide
    ? clamp(isNarrow(plan.width) ? 10 : 18, (column.width - 296) * 0.25, 148)
    : 0;
  // Under traffic, requests enter from the left, where the column's name begins and the stores' queues are.
  const inlet = plan.topic === 'load' && (isWide || size === 'marks') ? INLET : 0;
  const x = column.x + gutter + inlet;
  const margin = isWide ? 12 : size === 'marks' && !plan.isKeysOnly && inlet === 0 ? 8 : 3;
  const width = column.x + column.width - x - margin;
  const inside =
    size === 'disc' || size === 'stripe'
      ? discOnly({ width, height })
      : INSIDES[size](plan, { width, height });
  const { data } = inside;
  const lineHeight = plan.topic === 'sizes' ? SMALL_TILE.height : plan.favorsKeys ? 68 : 45;
  return {
    roleIn: 'disc',
    ...inside,
    size,
    x,
    gutter,
    drop: inlet > 0 ? column.x + 2 : x + width + margin / 2,
    width,
    height,
    perLine: tilesPerLine(plan, size, data),
    lines: Math.max(1, Math.floor((data.height + TILE_GAP) / lineHeight)),
  };
}

export function capacityIn(plan: PicturePlan, startKey: Bytes): Capacity | null {
  const { size, log, cellWidth, perLine, lines } = cardSpace(plan, startKey);
  if (size === 'stripe') return null;
  const tiles = perLine * lines;
  const cells = Math.min(24, Math.floor(log.width / cellWidth));
  if (plan.topic === 'sizes') return { tiles, cells, perCut: lines };
  // A lesson about locks has up to three keys, and none may be left out.
  return { tiles: plan.topic === 'locks' && tiles > 0 ? Math.max(3, tiles) : tiles, cells };
}
