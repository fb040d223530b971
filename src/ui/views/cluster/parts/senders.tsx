// Draws the card that the clients of Requests share. Each client is a button on it, so it can be selected or killed.

import type { ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { ClientCard, SendersCard } from '../../../../projections/pictures/cluster/parts.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { isOneLine, SENDERS } from '../layout/actors-layout.ts';
import { boxIn, idOf, type Boxes } from '../layout/layout.ts';
import { styleOf } from './place.ts';
import { useSelectedNode } from './store-frames.tsx';

interface Props {
  readonly card: SendersCard;
  readonly clients: readonly ClientCard[];
  readonly boxes: Boxes;
}

export function Senders({ card, clients, boxes }: Props): ReactNode {
  const { doing, shorter, locked, retries } = card;
  const selected = useSelectedNode();
  const box = boxIn(boxes, idOf.senders);
  const last = boxIn(boxes, clients.at(-1)?.node ?? '');
  const start = last.x + last.width - box.x;
  const room = box.width - start;
  const isInline = isOneLine(box);
  const hasLocks = locked !== null && room >= SENDERS.locks + (isInline ? SENDERS.caption : 0);
  const captionRoom = room - 4 - (hasLocks && isInline ? SENDERS.locks : 0);
  return (
    <StoreCard look="up" isNode className="actor senders" style={styleOf(box)} title={doing}>
      {clients.map(({ node, doing: does }) => (
        <button
          key={node}
          type="button"
          className="actor-member"
          style={styleOf(boxIn(boxes, node), box)}
          aria-label={t('Client {name}: {does}', { name: node, does })}
          aria-pressed={selected === node}
          data-node={node}
          data-names={`client:${node}`}
        >
          {node}
        </button>
      ))}
      <p style={{ marginInlineStart: start }} data-inline={isInline || undefined}>
        <span>{fitting([doing, ...shorter, ''], 15, captionRoom)}</span>
        {hasLocks && (
          <span className="senders-locks" data-tone={(retries ?? locked) > 0 ? 'lock' : 'plain'}>
            {retries === null
              ? t('{locked, plural, =0 {no locks} one {# key locked} other {# keys locked}}', {
                  locked,
                })
              : t('{retries, plural, one {# retry/s} other {# retries/s}}', { retries })}
          </span>
        )}
      </p>
    </StoreCard>
  );
}
