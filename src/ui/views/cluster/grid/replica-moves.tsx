// Marks the two ends of a replica's move: an outline where it was or will be, and words on the cards that are there.

import type { ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { boxIn } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { cardSpace, ROW_INSET } from './card-space.ts';

export function MoveEnds({
  overview,
  layout: { plan, boxes, ranges, cards },
}: DrawnCluster): ReactNode {
  return ranges.flatMap(({ region, startKey }) => {
    const move = overview.moves?.findLast((it) => it.region === region);
    if (!move) return [];
    const { x, width, height } = cardSpace(plan, startKey);
    return [move.from, move.to].map((store) => {
      if (
        cards.some((it) => it.store === store && it.parts.some(({ range }) => range === startKey))
      )
        return null;
      const box = { x, y: boxIn(boxes, store).y + ROW_INSET, width, height };
      const words = store === move.to ? t('will move here') : t('was here');
      return (
        <p key={store + startKey} className="move-end" style={styleOf(box)} title={words}>
          {fitting([words, ''], 14, width - 6)}
        </p>
      );
    });
  });
}

/** Says what a moving replica's old card and its new one have to do with each other. */
export function moveWordsOf({ moves }: Overview, { store, region }: CardModel): string | null {
  const move = moves?.findLast((it) => it.region === region);
  if (move?.from === store) return t('moving to {store}', { store: nodeName(move.to) });
  return move?.to === store ? t('replaces {store}', { store: nodeName(move.from) }) : null;
}
