// What a replica's card has in both the grid and the ring: its place in the table that screen readers get, and its keys.

import type { ComponentProps, ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel, DrawnRange } from '../../../../projections/pictures/cluster/cards.ts';
import { longName, nodeName, series, shown } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import type { StoreCard } from '../../../drawing/store-card.tsx';
import { boxIn, idOf, NOWHERE, tileIds } from '../layout/layout.ts';
import type { CardStyle, ShapeProps } from './picture-shape.ts';
import { ReplicaKey } from './replica-key.tsx';

export interface CardProps extends CardStyle {
  readonly card: CardModel;
  readonly box: Box;
  /** The boxes of the card's tiles, relative to its corner. */
  readonly places: readonly Box[];
}

export function cardPropsOf({ layout: { boxes }, look }: ShapeProps, card: CardModel): CardProps {
  const box = boxIn(boxes, idOf.card(card));
  // Absolute positions start inside the card's border.
  const inside = (tile: Box): Box => ({ ...tile, x: tile.x - box.x - 1, y: tile.y - box.y - 1 });
  return { ...look, card, box, places: tileIds(card).map((id) => inside(boxIn(boxes, id))) };
}

export const lockedWords = (keys: readonly Bytes[]): string =>
  t('locked: {keys}', { keys: series(keys.slice(0, 4).map(shown)) });

const voteWords = ({ votes }: CardModel): string[] =>
  votes.flatMap(({ store, answer }) =>
    answer === 'own' || answer === 'coming'
      ? []
      : t('{store} said {isYes, select, true {yes} other {no}}', {
          store: nodeName(store),
          isYes: answer === 'granted',
        }),
  );

/** The props that make a card a cell of the ARIA grid. Its name has every fact that the card draws at any size. */
export function cellOf({
  card,
  isPlain,
}: CardProps): ComponentProps<typeof StoreCard> & Record<`data-${string}`, unknown> {
  const { store, region, status, role, notes, numbers, lockedKeys, amount, rates } = card;
  const facts = [
    t('{store}, Region {region}', { store: longName(store), region }),
    role,
    ...notes,
    ...voteWords(card),
    ...card.gap.slice(-1),
    ...(isPlain ? [] : numbers),
    ...(lockedKeys.length > 0 ? [lockedWords(lockedKeys)] : []),
    amount?.words ?? rates?.[0] ?? '',
  ];
  return {
    look: status,
    className: 'replica-card',
    role: 'gridcell',
    tabIndex: -1,
    'aria-label': series(facts.filter(Boolean)),
    'data-cell': `${store} ${region}`,
    'data-frozen': card.isFrozen || undefined,
  };
}

export function CardTiles(props: CardProps): ReactNode {
  const { card, places } = props;
  const tiles = card.parts.flatMap((part) => part.tiles);
  return (
    <>
      {tiles.map((tile, i) => (
        <ReplicaKey
          // Leave the key space out of the React key, so that a tile stays mounted when it switches between raw and
          // transactional. The suffix distinguishes two keys with the same name.
          key={`${tile.key}/${tiles.findIndex(({ key }) => key === tile.key) < i}`}
          tile={tile}
          box={places[i] ?? NOWHERE}
          isSmall={props.hasSmallTiles}
          isSelected={tile.bound === props.selectedKey}
        />
      ))}
      {tiles.map(
        ({ bound, isAfterSplit }, i) =>
          (isAfterSplit || bound === props.aimedKey) && (
            <i key={bound} className="replica-cut" style={{ left: (places[i]?.x ?? 0) - 4 }} />
          ),
      )}
      {card.received !== null && (
        <i className="replica-received" style={{ scale: `${card.received} 1` }} />
      )}
    </>
  );
}

export function moreWords({ more: count, isComplete }: DrawnRange): string | null {
  if (!isComplete) return t('some keys not kept');
  return count === 0 ? null : t('{count, plural, one {# more key} other {# more keys}}', { count });
}
