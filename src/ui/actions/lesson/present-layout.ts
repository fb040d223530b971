// Computes the layout for presentation mode, so that it is legible from the back row. The drawing is 720 units high and
// at least 1280 wide, and is scaled as a whole to fit the screen, so nothing is cropped on a short screen or shrinks on a
// large one.

import { unbreakablePieces } from '../../../language/line-breaks.ts';
import type { SceneTextSpan } from '../../../scenes/scene-words.ts';
import type { Box } from '../../drawing/geometry.ts';
import { textWidth, wrapped } from '../../../language/text-width.ts';
import type { AnswerFeedback } from '../../state/lesson/answer-feedback.ts';
import type { Size } from '../../components/use-size.ts';

/**
 * The smallest font size on a slide 720 units high. Its capitals span 15 arc minutes when viewed from six screen
 * heights away.
 */
export const MIN_FONT_SIZE = 26;

const MARGIN = 48;
const TOP = 40;

/** The number of screen pixels per drawing unit. */
export const unitOf = (screen: Size): number => Math.min(screen.width / 1280, screen.height / 720);

/** The text box beside the cluster leaves space below it for the account totals. */
export const CLUSTER_WORDS: Box = { x: MARGIN, y: TOP, width: 372, height: 490 };

/** The text box used when the stores form a triangle, which fills the slide except for this corner. */
export const CORNER_WORDS: Box = { ...CLUSTER_WORDS, height: 330 };

/** Scales the key diagram's font size of 13 up to the minimum for a projector. */
const KEYS_SCALE = MIN_FONT_SIZE / 13;
const KEYS_TEXT_WIDTH = 420;

/** Lays out text on the left and the key diagram, in its own units, on the right. */
export function arrangeKeys(screen: Size) {
  const unit = unitOf(screen);
  const words: Box = { x: MARGIN, y: TOP, width: KEYS_TEXT_WIDTH, height: 720 - TOP - MARGIN };
  const left = (MARGIN + KEYS_TEXT_WIDTH + 8) * unit;
  const scale = KEYS_SCALE * unit;
  const width = Math.min(520, (screen.width - left) / scale - 8);
  return { words, place: { left }, picture: { width, height: screen.height / scale, scale } };
}

/** The scale of lesson figures. Their font size is 12, and they need nearly as many units of height as on a phone. */
const FIGURE_SCALE = 1.6;

/** Lays out text on the left and a figure, in its own units, on the right. */
export function arrangeFigure(screen: Size) {
  const { words, place } = arrangeKeys(screen);
  const { left } = place;
  const scale = FIGURE_SCALE * unitOf(screen);
  const size = { width: (screen.width - left) / scale - 4, height: screen.height / scale - 4 };
  return { words, place, picture: { ...size, scale } };
}

/** The text box above a lesson's table of steps. */
export const TABLE_WORDS: Box = { x: MARGIN, y: TOP, width: 1280 - 2 * MARGIN, height: 176 };
/** The largest scale at which two clients and two keys have room for their labels. */
const TABLE_SCALE = 1.35;
/** The height of the status line at the bottom of a slide. */
const FOOT = 36;

/** Lays out text above a lesson's table of steps, which is wide and short, so it would be tiny beside the text. */
export function arrangeTable(screen: Size) {
  const unit = unitOf(screen);
  const top = (TABLE_WORDS.y + TABLE_WORDS.height) * unit;
  const scale = TABLE_SCALE * unit;
  const height = (screen.height - top - FOOT * unit) / scale;
  const picture = { width: screen.width / scale, height, scale };
  return { words: TABLE_WORDS, place: { left: 0, top }, picture };
}

/** The widest that each kind of picture is drawn, in its own units, and its scale in a frame that holds no text. */
const ALONE = {
  keys: { width: 640, scale: KEYS_SCALE },
  figure: { width: 900, scale: FIGURE_SCALE },
  table: { width: Infinity, scale: FIGURE_SCALE },
};

/** Centers a picture in a frame whose text is shown elsewhere. */
export function arrangeAlone(screen: Size, kind: keyof typeof ALONE) {
  const scale = ALONE[kind].scale * unitOf(screen);
  const width = Math.min(ALONE[kind].width, screen.width / scale - 8);
  const picture = { width, height: screen.height / scale - 4, scale };
  return { words: CLUSTER_WORDS, place: { left: (screen.width - width * scale) / 2 }, picture };
}

/** The text shown at one time: a headline, with sentences or answers below it. */
export interface SlideText {
  /** The text of the only entry in `lines`, split into spans that keep their markup. */
  readonly stretches?: readonly SceneTextSpan[];
  readonly head: string | null;
  /** The verdict on the class's choice, between the headline and the lines. */
  readonly feedback?: AnswerFeedback | null;
  readonly lines: readonly string[];
  /** A question's answer options, which correspond to the first entries in `lines`. */
  readonly options?: readonly { readonly id: string; readonly isChosen: boolean }[];
}

/** The font sizes of the headline (`head`) and of the lines below it (`line`). */
export interface FontFit {
  readonly head: number;
  readonly line: number;
  /** False if the text does not fit even at the smallest font size. */
  readonly fits: boolean;
}

/** Pairs of headline and body font sizes, largest first. */
const SIZES = [
  [48, 35],
  [42, 32],
  [38, 30],
  [34, 28],
  [30, MIN_FONT_SIZE],
] as const;

export const LINE_HEIGHT = 1.26;
/** The gap below the headline and between two lines, as a fraction of a line. */
export const LINE_GAP = 0.4;

/** Returns the largest font sizes at which the text fits its box. */
export function fitFonts(
  { head, feedback, lines: body }: SlideText,
  { width, height }: Pick<Box, 'width' | 'height'>,
): FontFit {
  const lines = feedback ? [feedback.text, ...body] : body;
  for (const [headSize, lineSize] of SIZES) {
    const headRows = head === null ? 0 : wrapped(head, headSize * 1.04, width).length;
    const rows = lines.map((line) => wrapped(line, lineSize, width).length);
    const needed =
      headRows * headSize * LINE_HEIGHT +
      rows.reduce((sum, count) => sum + (count * LINE_HEIGHT + LINE_GAP) * lineSize, 0);
    const words = `${head ?? ''} ${lines.join(' ')}`.split(' ').flatMap(unbreakablePieces);
    const wordsFit = words.every((word) => textWidth(word, headSize, true) <= width);
    if (needed <= height && wordsFit) return { head: headSize, line: lineSize, fits: true };
  }
  return { head: 30, line: MIN_FONT_SIZE, fits: false };
}
