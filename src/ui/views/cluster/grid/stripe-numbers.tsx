// Numbers the Regions that are drawn as stripes, so that a reader can find the one that a sentence names. The numbers
// alternate between two lines, which gives each the width of two stripes.

import type { ReactNode } from 'react';
import { textWidth } from '../../../../language/text-width.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { overlaps, type Box } from '../../../drawing/geometry.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import { styleOf } from '../parts/place.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';
import { COLUMN_HEAD } from './grid-layout.ts';

const LINE = 12;

export interface StripeNumber {
  readonly region: RegionId;
  readonly box: Box;
}

/** Places the stripes' numbers. There are none unless all fit, but one that would reach into a card's head is left out. */
export function stripeNumbersOf({
  layout: { plan, boxes, ranges },
  options,
}: ShapeProps): StripeNumber[] {
  if (options.hidesRegion) return [];
  const drawn = new Set(ranges.map(({ startKey }) => startKey));
  const numbers: StripeNumber[] = [];
  for (const [i, { region, startKey }] of plan.ranges.entries()) {
    if (drawn.has(startKey)) continue;
    const column = boxIn(boxes, idOf.column(startKey));
    const width = textWidth(`${region}`, LINE);
    // Region numbers follow no order, so a few of them would not help to find the rest.
    if (width + 4 > 2 * column.width) return [];
    const x = Math.min(column.x + (column.width - width) / 2, plan.width - width);
    const y = column.y + COLUMN_HEAD - LINE * (2 - (i % 2));
    numbers.push({ region, box: { x, y, width, height: LINE } });
  }
  const heads = ranges.map(({ startKey }) => boxIn(boxes, idOf.column(startKey)));
  return numbers.filter(({ box }) => !heads.some((head) => overlaps(box, head)));
}

export const StripeNumbers = ({
  numbers,
}: {
  readonly numbers: readonly StripeNumber[];
}): ReactNode =>
  numbers.map(({ region, box }) => (
    <span key={box.x} className="stripe-number" style={styleOf(box)} aria-hidden="true">
      {region}
    </span>
  ));
