// Lays out the row of cards for the steps of a run that broke a student's rule. Only cards that fit whole are shown.

const GAP = 8;
const NARROWEST = 172;
const WIDEST = 520;

/** A long sentence gets a wider card, so that it fits without making the strip taller. */
export const cardWidth = (letters: number): number =>
  Math.min(WIDEST, Math.max(NARROWEST, letters * 2.7 + 24));

/** Returns the first and last index of the cards to show. The range includes card `at` and starts as early as possible. */
export function cardsInSight(
  widths: readonly number[],
  space: number,
  at: number,
): readonly [first: number, last: number] {
  const fits = (first: number, last: number): boolean =>
    widths.slice(first, last + 1).reduce((sum, width) => sum + GAP + width, -GAP) <= space;
  let first = 0;
  while (first < at && !fits(first, at)) first += 1;
  let last = at;
  while (last + 1 < widths.length && fits(first, last + 1)) last += 1;
  return [first, last];
}
