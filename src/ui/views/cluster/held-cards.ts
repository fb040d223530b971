// Under heavy load, every log changes in every frame, faster than anyone can read and at the cost of redrawing each card.
// So the cards are held, and renewed together with the rates, once in each virtual second.

import { equalPlain } from '../../../base/plain.ts';
import type { RangeCards } from '../../../projections/pictures/cluster/cards.ts';
import type { Overview } from '../../../projections/pictures/cluster/overview.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';

/** `room` stands for how much the cards can show. */
type CardHolder = (
  now: Micros,
  overview: Overview,
  room: unknown,
  read: () => RangeCards,
) => RangeCards;

/** Returns a function that reads the cards again only in a new second, or if a range, a role or their room has changed. */
export function cardHolder(): CardHolder {
  let held: { readonly outline: unknown; readonly cards: RangeCards } | null = null;
  return (now, { ranges, stripes }, room, read) => {
    const outline = [Math.floor(now / SECOND), ranges, stripes, room];
    if (held === null || !equalPlain(held.outline, outline)) held = { outline, cards: read() };
    return held.cards;
  };
}
