// Chooses a time band's label and its place, so that no vertical line runs through it.

import { textWidth } from '../../../language/text-width.ts';
import type { Box } from '../../drawing/geometry.ts';

export interface BandLabel {
  readonly text: string;
  readonly x: number;
}

const INSET = 9;
const END_MARGIN = 4;

/** Returns the longest of `texts` that fits between the band's edges and `crossings`, as far left as it can be. */
export function bandLabel(
  { x, width }: Pick<Box, 'x' | 'width'>,
  texts: readonly string[],
  size: number,
  crossings: readonly number[],
): BandLabel {
  const inside = crossings.filter((at) => x < at && at < x + width);
  const starts = [x, ...inside.toSorted((a, b) => a - b)];
  for (const text of texts) {
    const needed = INSET + textWidth(text, size, true) + END_MARGIN;
    const start = starts.find((at, i) => at + needed <= (starts[i + 1] ?? x + width));
    if (start !== undefined) return { text, x: start + INSET };
  }
  return { text: '', x: x + INSET };
}
