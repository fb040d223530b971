// Draws Raft's commit rule: each voter's last persisted index as known to the leader, in descending order, with the
// deciding one marked. A joint configuration has one row for the old voters and one for the new.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { StoreCard } from '../../drawing/store-card.tsx';
import type { QuorumModel } from './quorum-model.ts';

const SIDES = { old: () => t('Old voters'), new: () => t('New voters') } as const;

export const QuorumRow = ({ model }: { model: QuorumModel }): ReactNode => (
  <div className="quorum">
    <p>{t('The newest entry on each disk, as far as the leader knows')}</p>
    {model.sets.map(({ side, boxes, rule }) => [
      side !== 'only' && <strong key="side">{SIDES[side]()}</strong>,
      <div key="row" className="quorum-row">
        {boxes.map(({ name, look, index, decides }) => (
          <StoreCard
            key={name}
            look={look}
            name={name}
            words={String(index)}
            data-decides={decides || undefined}
          />
        ))}
      </div>,
      <p key="rule">{rule}</p>,
    ])}
    {model.both !== null && <strong>{model.both}</strong>}
  </div>
);
