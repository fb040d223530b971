// Renders a replica as a card with its role, its log, its keys, and its election timer along the edge.

import { memo, type ComponentProps, type ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { asksForVotes } from '../../../../projections/topics/raft/replica-status.ts';
import { longName, series } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { NUMBERED_LOG, type CardSpace } from '../layout/cards-layout.ts';
import { NOWHERE } from '../layout/layout.ts';
import { ReplicaLog } from './replica-log.tsx';
import { styleOf } from './place.ts';
import { ReplicaKey } from './replica-key.tsx';
import { Timer } from './timer.tsx';

const PADLOCK_WIDTH = 20;

/** The options shared by all cards. */
export interface CardStyle {
  /** Whether a locked key's tile names the transaction that holds the lock. */
  readonly namesOwners: boolean;
  readonly hasNumbers: boolean;
  readonly hasTimer: boolean;
  readonly hasLogMarks: boolean;
  /** The selected key, and the key that a hovered “Split here” action targets. Both are encoded. */
  readonly selectedKey: Bytes | null;
  readonly aimedKey: Bytes | null;
}

export interface CardProps extends CardStyle {
  readonly card: CardModel;
  readonly box: Box;
  readonly space: CardSpace;
  /** The boxes of the card's tiles, relative to its corner. */
  readonly places: readonly Box[];
  readonly column: number;
  /** In the ring layout, how much of the header's width the store's name takes up. */
  readonly indent: number;
  readonly isSelected: boolean;
  /** Whether to outline a new card, which replaces the transition if the user prefers reduced motion. */
  readonly isOutlined: boolean;
}

/** The props that make any card a cell of the ARIA grid. */
export function cellOf(
  props: CardProps,
  amount?: string,
): ComponentProps<typeof StoreCard> & Record<`data-${string}`, unknown> {
  const { store, region, status, role, notes, parts, isFrozen, namesRegion } = props.card;
  const name = t('{store}, Region {region}', { store: longName(store), region });
  const words = namesRegion ? notes : [role, ...notes];
  return {
    look: status,
    className: 'replica-card',
    role: 'gridcell',
    tabIndex: -1,
    'aria-label': series([name, ...words].concat(amount || [])),
    'aria-colindex': props.column,
    'aria-rowspan': parts.length,
    'aria-selected': props.isSelected,
    'data-cell': `${store} ${region}`,
    'data-frozen': isFrozen || undefined,
    'data-outlined': props.isOutlined || undefined,
  };
}

export const ReplicaCard = memo(function ReplicaCard(props: CardProps): ReactNode {
  const { card, box, places, space, indent } = props;
  const { store, status, role, notes, log, parts, received, amount } = card;
  const tiles = parts.flatMap((part) => part.tiles);
  const size = box.width < 120 ? 13 : space.head >= 40 && !props.hasNumbers ? 16 : 14;
  const headWidth = box.width - 2 * space.padding - 4 - indent;
  const timerWidth = props.hasNumbers && status !== 'down' && headWidth > 240 ? 90 : 0;
  const wordings = [4, 3, 2, 1].map((count) => [role, ...notes.slice(0, count)].join(' · '));
  // The color already identifies a follower or candidate, so a note can replace the role.
  const noteOnly = status === 'follower' || asksForVotes(status) ? notes.slice(0, 1) : [];
  // “On disk” is only a caption for the keys, so it is left out rather than clipped.
  const shortest = status === 'down' ? [role, ''] : [role];
  const headerText = fitting(
    [...wordings, ...noteOnly, ...shortest],
    size - 1,
    headWidth - timerWidth,
  );
  const fontSize = textWidth(headerText, size, true) <= headWidth ? size : size - 1;
  const free = headWidth - textWidth(headerText, size, true);
  const fitsLogMarks = props.hasLogMarks && 44 + 11 * log.length <= free;
  const headerEnd = space.padding + indent + headWidth - free;
  const isCrowded =
    space.head < 40 && places.some(({ x, width }) => x + width - PADLOCK_WIDTH < headerEnd);
  const hasGap = card.gap !== null && space.log >= NUMBERED_LOG && box.width >= 220;
  return (
    <StoreCard
      {...cellOf(props, amount?.words)}
      style={{ ...styleOf(box), padding: `0 ${space.padding}px`, fontSize }}
      data-narrow={box.width < 220 || undefined}
      data-crowded={isCrowded || undefined}
      data-thin={box.height < 40 || box.width < 40 || undefined}
    >
      <div className="replica-head" style={{ height: space.head, marginInlineStart: indent }}>
        <span className="ellipsis">{headerText}</span>
        {props.hasTimer && <Timer card={card} showsAlways={props.hasNumbers} room={free - 8} />}
        {space.log === 0 && fitsLogMarks && log.length > 0 && (
          <ReplicaLog store={store} cells={log} height={0} />
        )}
      </div>
      {tiles.map((tile, i) => (
        <ReplicaKey
          // Leave the key space out of the React key, so that a tile stays mounted when it switches between raw and
          // transactional. The suffix distinguishes two keys with the same name.
          key={`${tile.key}/${tiles.findIndex(({ key }) => key === tile.key) < i}`}
          tile={tile}
          box={places[i] ?? NOWHERE}
          isSmall={space.perCut > 0}
          namesOwner={props.namesOwners}
          isSelected={tile.bound === props.selectedKey}
          isAfterSplit={tile.isAfterSplit || tile.bound === props.aimedKey}
        />
      ))}
      {parts.slice(1).map(({ row }, i) => (
        <i
          key={row}
          className="replica-border"
          style={{ top: (box.height * (i + 1)) / parts.length }}
        />
      ))}
      {tiles.length === 0 && (
        <p className="replica-empty ellipsis" data-amount={amount?.kind}>
          {amount?.words ?? card.instead}
        </p>
      )}
      {hasGap ? (
        <p className="log-gap" data-names={`log:${store}`}>
          {card.gap}
        </p>
      ) : (
        space.log > 0 &&
        log.length > 0 && <ReplicaLog store={store} cells={log} height={space.log} />
      )}
      {received !== null && <i className="replica-received" style={{ scale: `${received} 1` }} />}
    </StoreCard>
  );
}, equalPlain);
