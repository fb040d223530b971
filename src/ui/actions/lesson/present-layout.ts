// Where everything stands for people in the last row. The drawing is 720 units high and at least 1280 wide, and is scaled as
// a whole to what the screen leaves free: nothing is cut on a low screen, and nothing shrinks on a large one. Pure.

import { unbreakablePieces } from '../../../language/line-breaks.ts';
import type { Stretch } from '../../../scenes/scene-words.ts';
import type { Box } from '../../drawing/geometry.ts';
import { textWidth, wrapped } from '../../../language/text-width.ts';
import type { Size } from '../../components/use-size.ts';
import { routeLanes, type Place } from '../../drawing/lane-route.ts';

/** The smallest type, of a height of 720: its capitals are 15 arc minutes high from six picture heights away. */
export const SMALLEST_TYPE = 26;

/** The cards are drawn in the units of lessons, and enlarged. */
export const CARD_SCALE = 1.75;

const MARGIN = 48;
const TOP = 40;
const CARD_HEIGHT = 228;

/** By the number of stores: how wide a card is, how many columns there are, and how many cards stand in the upper row. */
const GRIDS = [
  { upTo: 2, card: 384, columns: 3, above: 0 },
  { upTo: 3, card: 384, columns: 3, above: 1 },
  { upTo: 5, card: 320, columns: 3, above: 2 },
  { upTo: 7, card: 264, columns: 4, above: 3 },
] as const;

const LAST_GRID = GRIDS[3];

export interface PresentLayout {
  /** Pixels of a unit. */
  readonly unit: number;
  /** Upper left, where heads do not hide it. */
  readonly words: Box;
  /** In the units of lessons. */
  readonly picture: Size & {
    readonly stores: readonly Place[];
    /** The box for a few words in the middle. It is null if lanes run through there. */
    readonly words: Box | null;
    readonly radius: number;
    readonly lanes: ReturnType<typeof routeLanes>;
  };
}

export const unitOf = (screen: Size): number => Math.min(screen.width / 1280, screen.height / 720);

/** Above the accounts and their clients. */
export const wordsAboveBank = (screen: Size): Box => ({
  x: MARGIN,
  y: TOP,
  width: screen.width / unitOf(screen) - 2 * MARGIN,
  height: 290,
});

/** A picture of keys has type of 13, which this scale makes the smallest that the wall allows. */
const KEYS_SCALE = SMALLEST_TYPE / 13;
const KEYS_WORDS = 420;

/** Words on the left, and beside them a picture of keys, in its own units. */
export function arrangeKeys(screen: Size) {
  const unit = unitOf(screen);
  const words: Box = { x: MARGIN, y: TOP, width: KEYS_WORDS, height: 720 - TOP - MARGIN };
  const left = (MARGIN + KEYS_WORDS + 8) * unit;
  const scale = KEYS_SCALE * unit;
  const width = Math.min(520, (screen.width - left) / scale - 8);
  return { words, left, picture: { width, height: screen.height / scale, scale } };
}

/** A figure has type of 12, and needs nearly as much height as a phone gives it. */
const FIGURE_SCALE = 1.6;

/** Words on the left, and beside them a figure, in its own units. */
export function arrangeFigure(screen: Size) {
  const { words, left } = arrangeKeys(screen);
  const scale = FIGURE_SCALE * unitOf(screen);
  const size = { width: (screen.width - left) / scale - 4, height: screen.height / scale - 4 };
  return { words, left, picture: { ...size, scale } };
}

/** The stores stand clockwise around the words and the middle. */
export function arrangePresent(screen: Size, names: readonly string[]): PresentLayout {
  const unit = unitOf(screen);
  const width = screen.width / unit;
  const height = screen.height / unit;
  const { card, columns, above } = GRIDS.find(({ upTo }) => names.length <= upTo) ?? LAST_GRID;
  const room = width - 2 * MARGIN - card;
  const low = height - MARGIN - CARD_HEIGHT;
  const below = names.length - above;
  const boxes = names.map((_, i) => {
    const x =
      i < above
        ? above === 1
          ? room / 2
          : (room * (columns - above + i)) / (columns - 1)
        : below === 1
          ? room / 2
          : room * (1 - (i - above) / (below - 1));
    return { x: MARGIN + x, y: i < above ? TOP : low, width: card, height: CARD_HEIGHT };
  });
  const stores = names.map((node, i) => ({ node, box: shrunk(boxes[i] ?? { ...NO_BOX }) }));
  const middle = (TOP + CARD_HEIGHT + low) / 2;
  return {
    unit,
    words: {
      x: MARGIN,
      y: TOP,
      width: above === 0 ? width - 2 * MARGIN : (boxes[0]?.x ?? width) - MARGIN - 24,
      height: (above === 0 ? middle - 40 : low - 20) - TOP,
    },
    picture: {
      width: width / CARD_SCALE,
      height: height / CARD_SCALE,
      stores,
      words:
        names.length > 3
          ? null
          : { x: width / 2 / CARD_SCALE - 105, y: middle / CARD_SCALE + 6, width: 210, height: 40 },
      radius: 10,
      lanes: routeLanes({ stores, all: stores, words: null }),
    },
  };
}

const NO_BOX: Box = { x: 0, y: 0, width: 0, height: 0 };

const shrunk = ({ x, y, width, height }: Box): Box => ({
  x: x / CARD_SCALE,
  y: y / CARD_SCALE,
  width: width / CARD_SCALE,
  height: height / CARD_SCALE,
});

/** What is said at one moment: a headline, and below it sentences or answers. */
export interface Saying {
  /** The only line again, with its marks. */
  readonly stretches?: readonly Stretch[];
  readonly head: string | null;
  readonly lines: readonly string[];
  /** The place of the line that the class chose. */
  readonly marked?: number;
}

export interface Fitted {
  readonly head: number;
  readonly line: number;
  /** False: even the smallest type needs more room. */
  readonly fits: boolean;
}

/** The sizes of headline and lines, from the largest. */
const SIZES = [
  [48, 35],
  [42, 32],
  [38, 30],
  [34, 28],
  [30, SMALLEST_TYPE],
] as const;

export const LINE_HEIGHT = 1.26;
/** Between the headline and what is below it, and between two lines, in parts of a line. */
export const LINE_GAP = 0.4;

/** The largest type in which this fits its box. */
export function fitted(
  { head, lines }: Saying,
  { width, height }: Pick<Box, 'width' | 'height'>,
): Fitted {
  for (const [headSize, lineSize] of SIZES) {
    const heads = head === null ? 0 : wrapped(head, headSize * 1.04, width).length;
    const rows = lines.map((line) => wrapped(line, lineSize, width).length);
    const needed =
      heads * headSize * LINE_HEIGHT +
      rows.reduce((sum, count) => sum + (count * LINE_HEIGHT + LINE_GAP) * lineSize, 0);
    const words = `${head ?? ''} ${lines.join(' ')}`.split(' ').flatMap(unbreakablePieces);
    const broad = words.every((word) => textWidth(word, headSize, true) <= width);
    if (needed <= height && broad) return { head: headSize, line: lineSize, fits: true };
  }
  return { head: 30, line: SMALLEST_TYPE, fits: false };
}
