// The stores of the figure Election side by side, before a lesson has said anything about timers.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { HtmlThing } from '../kit/sheet.tsx';
import type { ElectionProps } from './election-bars.ts';
import { namedOf } from './election-layout.ts';

export function StoreRow(props: ElectionProps): ReactNode {
  const { facts, room, narrow, isMarked } = props;
  const fontSize = Math.max(12, Math.min(22, room.width / facts.stores.length / 11));
  return (
    <div className="election-stores" style={{ ...room, fontSize }} aria-hidden="true">
      {facts.stores.map((elector) => {
        const { name, status, look, refs } = namedOf(elector, props);
        return (
          <HtmlThing key={name} refs={refs} data-marked={refs.some(isMarked) || undefined}>
            <StoreCard
              look={
                look === 'leader' || look === 'candidate' || look === 'down' ? look : 'follower'
              }
              name={name}
              words={status}
            >
              <p>{narrow ? t('a copy') : t('a copy of the data')}</p>
            </StoreCard>
          </HtmlThing>
        );
      })}
    </div>
  );
}
