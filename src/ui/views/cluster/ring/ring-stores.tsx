// Draws the ring's stores, each as one large card with its name, its role, its keys, and its election timer along the edge.

import { memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { asksForVotes } from '../../../../projections/topics/raft/replica-status.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { boxIn, isNarrow } from '../layout/layout.ts';
import { cardPropsOf, CardTiles, cellOf, moreWords, type CardProps } from '../parts/card-parts.tsx';
import { styleOf } from '../parts/place.ts';
import { hasIcon } from '../parts/remark.tsx';
import { StoreFrames } from '../parts/store-frames.tsx';
import { StoreHead, useStoreLabels } from '../parts/store-head.tsx';
import { Timer } from '../parts/timer.tsx';
import type { PictureShape, ShapeProps } from '../parts/picture-shape.ts';
import { footerOf, layOutRing, ringCardSpace, type RingCardSpace } from './ring-cards.ts';
import { BORDER } from './ring-layout.ts';
import { ringRoutes } from './ring-routes.ts';

const PADLOCK_WIDTH = 20;

function RingStores(props: ShapeProps): ReactNode {
  const { overview, layout } = props;
  const { plan, boxes, cards, ranges } = layout;
  const space = ringCardSpace(plan);
  const labels = useStoreLabels(props, boxIn(boxes, plan.stores[0] ?? '').width - 56);
  const more = ranges[0] && moreWords(ranges[0]);
  return (
    <>
      {overview.groupedBy === 'side' && props.RingSides && <props.RingSides {...props} />}
      <StoreFrames {...props} />
      <div className="cluster-table" role="grid" aria-label={t('Replicas, by store and Region')}>
        {labels.map((label) => {
          const { node, remark, step } = label;
          const store = boxIn(boxes, node);
          const card = cards.find((it) => it.store === node);
          const remarkWidth =
            remark === null ? 0 : textWidth(remark.words, 14, true) + (hasIcon(remark) ? 38 : 20);
          const width = Math.min(store.width - 8, 46 + remarkWidth + (step === null ? 0 : 26));
          // A touch target must be taller than the card's header, so it extends above the card.
          const height = isNarrow(plan.width) ? 44 : space.head;
          const box = { x: store.x, y: store.y + BORDER + 1 + space.head - height, width, height };
          return (
            <div key={node} role="row">
              <div role="rowheader">
                <StoreHead
                  {...label}
                  style={{ ...styleOf(box), paddingTop: height - space.head }}
                  isOn={card?.status ?? ''}
                />
              </div>
              {card && (
                <RingCard
                  {...cardPropsOf(props, card)}
                  space={space}
                  indent={width - BORDER - space.padding}
                />
              )}
            </div>
          );
        })}
      </div>
      {more && (
        <p className="ring-more ellipsis" style={styleOf(footerOf(plan))}>
          {more}
        </p>
      )}
    </>
  );
}

interface RingCardProps extends CardProps {
  readonly space: RingCardSpace;
  /** How much of the header's width the store's name takes up. */
  readonly indent: number;
}

const RingCard = memo(function RingCard(props: RingCardProps): ReactNode {
  const { card, box, places, space, indent } = props;
  const { status, role, notes } = card;
  const size = box.width < 120 ? 13 : space.head >= 40 ? 16 : 14;
  const headWidth = box.width - 2 * space.padding - 4 - indent;
  const wordings = [2, 1].map((count) => [role, ...notes.slice(0, count)].join(' · '));
  // The color already identifies a follower or candidate, so a note can replace the role.
  const noteOnly = status === 'follower' || asksForVotes(status) ? notes.slice(0, 1) : [];
  // “On disk” is only a caption for the keys, so it is left out rather than clipped.
  const shortest = status === 'down' ? [role, ''] : [role];
  const words = fitting([...wordings, ...noteOnly, ...shortest], size - 1, headWidth);
  const fontSize = textWidth(words, size, true) <= headWidth ? size : size - 1;
  const free = headWidth - textWidth(words, size, true);
  const headerEnd = space.padding + indent + headWidth - free;
  const isCrowded =
    space.head < 40 && places.some(({ x, width }) => x + width - PADLOCK_WIDTH < headerEnd);
  return (
    <StoreCard
      {...cellOf(props)}
      style={{ ...styleOf(box), padding: `0 ${space.padding}px`, fontSize }}
      data-crowded={isCrowded || box.width < 220 || undefined}
    >
      <div className="replica-head" style={{ height: space.head, marginInlineStart: indent }}>
        <span className="ellipsis">{words}</span>
        {props.hasTimer && <Timer card={card} room={free - 8} hasBar />}
      </div>
      <CardTiles {...props} />
      {places.length === 0 && <p className="replica-empty ellipsis">{card.instead}</p>}
    </StoreCard>
  );
}, equalPlain);

export const RING: PictureShape = {
  capacityOf: (plan) => ({ tiles: ringCardSpace(plan).tiles, cells: 0 }),
  layOut: layOutRing,
  routesOf: ringRoutes,
  Stores: RingStores,
};
