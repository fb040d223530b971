// Draws a replica in the grid. It reads from left to right as Raft works: its role, its log, and its data.

import { memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitted, fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { asksForVotes } from '../../../../projections/topics/raft/replica-status.ts';
import { Icon } from '../../../components/icon.tsx';
import { Padlock } from '../../../drawing/key-tile.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { CardTiles, cellOf, type CardProps } from '../parts/card-parts.tsx';
import { styleOf } from '../parts/place.ts';
import { Rim } from '../parts/rim.tsx';
import type { CardSpace } from './card-space.ts';
import { ReplicaLog } from './replica-log.tsx';
import { ReplicaNote, roleWordings } from './replica-note.tsx';

interface Props extends CardProps {
  /** The space of the card's first column. */
  readonly space: CardSpace;
  /** The space of the column that has its log, which differs only for a card that spans several. */
  readonly logSpace: CardSpace;
  /** Where the other stores have already split this card, in the picture's coordinates. */
  readonly borders: readonly number[];
  /** Whether its first column already belongs to another Region. */
  readonly hasYetToSplit: boolean;
  readonly note: CardSpace['note'];
  readonly moveWords: string | null;
  readonly isSelected: boolean;
  readonly selectedIndex: number | null;
}

export const ReplicaCard = memo(function ReplicaCard(props: Props): ReactNode {
  const { card, box, space, logSpace, places } = props;
  const { log, data, size } = logSpace;
  const shift = logSpace.x - box.x;
  const hasCard = space.size !== 'disc';
  const hasArrow =
    size === 'line' && log.width > 0 && data.width > 0 && card.amount?.kind !== 'vote';
  const instead = fitting([...awaitedWordings(card), card.instead], 14, data.width);
  const summary = size === 'marks' && card.amount ? '' : (card.amount?.words ?? instead);
  return (
    <StoreCard
      {...cellOf(props)}
      style={styleOf(box)}
      aria-selected={props.isSelected}
      aria-colspan={card.parts.length}
      data-size={hasCard || card.parts.length === 1 ? space.size : 'marks'}
      data-crowded
      data-moving={props.moveWords !== null || undefined}
    >
      <div className="replica-inside">
        <Role {...props} space={discSpace(props)} />
        {log.width > 0 && card.log.length > 0 && (
          <ReplicaLog
            card={card}
            box={{ ...log, x: log.x + shift }}
            cellWidth={logSpace.cellWidth}
            isNamed={logSpace.isLogNamed}
            selectedIndex={props.selectedIndex}
            labelsCommit={card.status === 'leader' && logSpace.isLogNamed && log.y >= 18}
          />
        )}
        {hasArrow && (
          <span className="replica-arrow" style={{ left: shift + data.x - 18 }}>
            <Icon name="right" />
          </span>
        )}
        {places.length === 0 && data.width > 0 && (
          <p
            className="replica-empty"
            style={styleOf({ ...data, x: data.x + shift })}
            data-amount={card.amount?.kind}
          >
            {summary}
          </p>
        )}
        {props.borders.map((x) => (
          <i key={x} className="replica-border" style={{ left: x - box.x }} />
        ))}
        {hasCard && <ReplicaNote {...props} space={{ ...space, note: props.note }} />}
      </div>
      <CardTiles {...props} />
    </StoreCard>
  );
}, equalPlain);

/** A move's arrow begins at the old replica, so the new one says who sends its data. */
const awaitedWordings = ({ awaits }: CardProps['card']): string[] =>
  awaits === null
    ? []
    : [
        t('no data yet: waiting for {store}’s snapshot', { store: nodeName(awaits) }),
        t('waiting for {store}’s snapshot', { store: nodeName(awaits) }),
      ];

/** A card that has not split yet has its disc in its own Region's column, in line with that Region's other replicas. */
const discSpace = ({ space, logSpace, hasYetToSplit }: Props): CardSpace =>
  hasYetToSplit ? logSpace : space;

/** The disc, whose rim is the election timer. It shows the term if there is room, and otherwise a sign for the role. */
function Role({ card, box, space, isPlain, hasTimer, hasNumbers }: Props): ReactNode {
  const { store, region, status, term, behind, lockedKeys } = card;
  const { roleIn, head, disc, size } = space;
  const showsTerm = !isPlain && status !== 'empty' && size !== 'marks' && size !== 'disc';
  const sign = status === 'leader' ? '★' : asksForVotes(status) ? '?' : '';
  const hasWord =
    size !== 'disc' && size !== 'marks' && head.height - disc.height >= 28 && head.width > 64;
  const word = fitted(roleWordings(card), [12, 14], head.width - (roleIn === 'disc' ? 4 : 14));
  if (roleIn === 'note') return null;
  if (roleIn === 'line')
    return (
      <span className="role-line" style={{ top: head.height - 20, fontSize: word.size }}>
        {word.text}
      </span>
    );
  return (
    <div className="replica-role" style={{ ...head, left: space.x - box.x }}>
      <span
        className="role-disc"
        style={styleOf(disc)}
        title={t('The rim is the election timer. Each heartbeat refills it.')}
      >
        {hasTimer && (
          <Rim store={store} region={region} size={disc.width} showsLease={hasNumbers} />
        )}
        {showsTerm && disc.width >= 44 && <small>{t('term')}</small>}
        <b data-term={showsTerm || undefined}>{showsTerm ? term : sign}</b>
        {size === 'disc' && lockedKeys.length > 0 && <Padlock />}
        {size === 'disc' && behind > 0 && <em data-tone="lock">−{Math.min(99, behind)}</em>}
      </span>
      {hasWord && (
        <span className="role-word" style={{ top: disc.y + disc.height + 3, fontSize: word.size }}>
          {word.text}
        </span>
      )}
    </div>
  );
}
