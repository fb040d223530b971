// Under heavy load, every log changes in every frame, faster than anyone can read and at the cost of redrawing each card.
// So the logs are held, and renewed together with the rates, once in each virtual second.

import { equalPlain } from '../../../base/plain.ts';
import type { RangeCards } from '../../../projections/pictures/cluster/cards.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';

/** What must be unchanged for the old logs to still belong to the cards. */
const outlineOf = ({ ranges, cards }: RangeCards): unknown => [
  ranges.map(({ region, indexes }) => [region, indexes.length]),
  cards.map(({ store, region, status, term }) => [store, region, status, term]),
];

/** Returns a function that gives the cards at `now` the logs that they first had in the same second. */
export function logHolder(): (fresh: RangeCards, now: Micros) => RangeCards {
  let held: RangeCards | null = null;
  let heldIn = 0;
  return (fresh, now) => {
    const second = Math.floor(now / SECOND);
    if (held === null || second !== heldIn || !equalPlain(outlineOf(held), outlineOf(fresh))) {
      held = fresh;
      heldIn = second;
      return fresh;
    }
    const { ranges, cards } = held;
    return {
      ...fresh,
      ranges: fresh.ranges.map((range, i) => {
        const { commit, indexes } = ranges[i] ?? range;
        return { ...range, commit, indexes };
      }),
      cards: fresh.cards.map((card, i) => {
        const { log, commit, behind } = cards[i] ?? card;
        return { ...card, log, commit, behind };
      }),
    };
  };
}
