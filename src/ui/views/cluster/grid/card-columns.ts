// Relates a card to the columns that it spans, which are several if its replica has missed a split.

import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { Layout } from '../layout/layout.ts';
import { cardSpace, type CardSpace } from './card-space.ts';

/** The space of the column in which a card draws its log: that of its own Region, if it spans several columns. */
export function logSpaceOf({ plan, ranges }: Layout, { parts, region }: CardModel): CardSpace {
  const own = parts.findLast(({ range }) =>
    ranges.some((it) => it.startKey === range && it.region === region),
  );
  return cardSpace(plan, (own ?? parts[0])?.range ?? '');
}

/** Whether a card's first column already belongs to another Region. */
export const hasYetToSplit = ({ plan }: Layout, { startKey, region }: CardModel): boolean =>
  plan.ranges.some((it) => it.startKey === startKey && it.region !== region);
