// Places the odds chart's labels. Each takes its first free candidate position, or is left out if there is none.

import { textWidth } from '../../../language/text-width.ts';
import type { ChartPoint, TextMark } from '../../chart/marks.ts';

export interface OddsLabelBox {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export type OddsLabelLine = Pick<TextMark, 'text' | 'size' | 'fill' | 'isBold'>;
export type OddsLabelAnchor = ChartPoint & { readonly anchor: NonNullable<TextMark['anchor']> };

export const LINE_HEIGHT = 1.35;
const GAP = 3;
/** The fraction of a label's width that lies to the left of its anchor. */
const SHARE_LEFT = { start: 0, middle: 0.5, end: 1 };

function boxOf({ text, size, isBold, x, y, anchor = 'start' }: TextMark): OddsLabelBox {
  const width = textWidth(text, size, isBold);
  const left = x - width * SHARE_LEFT[anchor];
  return { left, right: left + width, top: y - size / 2, bottom: y + size / 2 };
}

const overlaps = (a: OddsLabelBox, b: OddsLabelBox): boolean =>
  a.left < b.right + GAP &&
  b.left < a.right + GAP &&
  a.top < b.bottom + GAP &&
  b.top < a.bottom + GAP;

export class LabelPlacer {
  /** The bounds that every label must stay within. */
  readonly #bounds: OddsLabelBox;
  readonly #taken: OddsLabelBox[] = [];

  constructor(bounds: OddsLabelBox) {
    this.#bounds = bounds;
  }

  /** Reserves the rectangle between these corners, so that later labels avoid it. */
  avoid(from: ChartPoint, to: ChartPoint): void {
    this.#taken.push({
      left: Math.min(from.x, to.x),
      right: Math.max(from.x, to.x),
      top: Math.min(from.y, to.y),
      bottom: Math.max(from.y, to.y),
    });
  }

  /** Places a label at the first free position in `places`. Each position anchors the label's first line. */
  place(lines: readonly OddsLabelLine[], places: readonly OddsLabelAnchor[]): TextMark[] {
    const candidates = places.map((place) =>
      lines.map((line, i): TextMark => ({
        kind: 'text',
        ...line,
        ...place,
        y: place.y + i * line.size * LINE_HEIGHT,
      })),
    );
    const marks = candidates.find((each) => each.every((mark) => this.#isFree(boxOf(mark)))) ?? [];
    this.#taken.push(...marks.map(boxOf));
    return marks;
  }

  #isFree(box: OddsLabelBox): boolean {
    const { left, right, top, bottom } = this.#bounds;
    const isInside =
      box.left >= left && box.right <= right && box.top >= top && box.bottom <= bottom;
    return isInside && !this.#taken.some((other) => overlaps(box, other));
  }
}

/** The candidate positions to the right and to the left of a point. */
export const beside = ({ x, y }: ChartPoint, gap = 12): OddsLabelAnchor[] => [
  { x: x + gap, y, anchor: 'start' },
  { x: x - gap, y, anchor: 'end' },
];
