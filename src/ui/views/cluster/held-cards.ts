// Under heavy load, every log changes in every frame, faster than anyone can read and at the cost of redrawing each card.
// So the cards are held, and renewed only now and then.

import { equalPlain } from '../../../base/plain.ts';
import type { RangeCards } from '../../../projections/pictures/cluster/cards.ts';
import type { Overview } from '../../../projections/pictures/cluster/overview.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';

/** Rates change once a second. Tiles are renewed about as often as a transfer's lock lasts, so that most locks show. */
export const HOLD_TIMES = { rates: SECOND, tiles: 400_000 } as const;

/** `room` stands for how much the cards can show. */
type CardHolder = (
  now: Micros,
  overview: Overview,
  room: unknown,
  read: () => RangeCards,
) => RangeCards;

/** Returns a function that reads the cards again only once per `time`, or if a range, a role or their room has changed. */
export function cardHolder(time: Micros): CardHolder {
  let held: { readonly outline: unknown; readonly cards: RangeCards } | null = null;
  return (now, { ranges, stripes }, room, read) => {
    const outline = [Math.floor(now / time), ranges, stripes, room];
    if (held === null || !equalPlain(held.outline, outline)) held = { outline, cards: read() };
    return held.cards;
  };
}
