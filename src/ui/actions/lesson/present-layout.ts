// Where everything stands for people in the last row. The drawing is 720 units high and at least 1280 wide, and is scaled as
// a whole to what the screen leaves free: nothing is cut on a low screen, and nothing shrinks on a large one. Pure.

import { unbreakablePieces } from '../../../language/line-breaks.ts';
import type { Stretch } from '../../../scenes/scene-words.ts';
import type { Box } from '../../drawing/geometry.ts';
import { textWidth, wrapped } from '../../../language/text-width.ts';
import type { Size } from '../../components/use-size.ts';

/** The smallest type of a sentence, of a height of 720: its capitals are 15 arc minutes high from six picture heights away. */
export const SMALLEST_TYPE = 26;

const MARGIN = 48;
const TOP = 40;

export const unitOf = (screen: Size): number => Math.min(screen.width / 1280, screen.height / 720);

/** The words beside the cluster leave room below them for the totals of its accounts. */
export const CLUSTER_WORDS: Box = { x: MARGIN, y: TOP, width: 372, height: 490 };

/** A triangle of stores spans the wall, and leaves this corner to the words. */
export const CORNER_WORDS: Box = { ...CLUSTER_WORDS, height: 330 };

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

/** What is said at one moment: a headline, and below it sentences or answers. */
export interface Saying {
  /** The only line again, with its marks. */
  readonly stretches?: readonly Stretch[];
  readonly head: string | null;
  readonly lines: readonly string[];
  /** A question's answers, which are its first lines. */
  readonly options?: readonly { readonly id: string; readonly isChosen: boolean }[];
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
