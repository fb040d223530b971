// Draws the voter lists and message lines below the Majority figure's cards, aligned with the cards' columns.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { exchangeSentence } from '../../../../projections/pictures/figures/majority/majority-exchange.ts';
import type { MajorityFacts } from '../../../../projections/pictures/figures/majority/majority-facts.ts';
import type { Outline } from '../../../../projections/pictures/figures/majority/majority-outlines.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';
import type { DrawingProps } from '../kit/drawing.ts';
import { HtmlMarkable } from '../kit/primitives.tsx';

type Props = DrawingProps<MajorityFacts>;

/** Voter lists that disagree are shown as rows, because overlapping outlines would be hard to compare store by store. */
export function VoterList({ facts, isMarked, list }: Props & { list: Outline }): ReactNode {
  const ref = `mark:${list.mark}`;
  return (
    <HtmlMarkable
      refs={[ref]}
      className="majority-list"
      aria-hidden="true"
      data-tone={list.hue}
      data-marked={isMarked(ref) || undefined}
    >
      <p>{list.label}</p>
      {facts.cards.map(({ store }) =>
        list.stores.includes(store) ? (
          <b key={store}>{nodeName(store)}</b>
        ) : (
          <span key={store}>{t('not a voter')}</span>
        ),
      )}
    </HtmlMarkable>
  );
}

/** A line runs from the sender's card to each receiver's, and ends in a cross if there is no response. */
export function ExchangeLines({ facts: { cards, exchange } }: Props): ReactNode {
  if (exchange === null) return null;
  const [from = -1, ...ends] = [exchange.from, ...exchange.to].map((store) =>
    cards.findIndex((card) => card.store === store),
  );
  if (from < 0 || ends.includes(-1)) return null;
  const isSnapshot = exchange.kind === 'snapshot';
  const percent = (columns: number): string => `${(100 * columns) / cards.length}%`;
  return (
    <div
      className="majority-exchange"
      aria-hidden="true"
      data-tone={isSnapshot ? 'replication' : 'election'}
    >
      {ends.map((to) => (
        <i
          key={to}
          style={{ left: percent(Math.min(from, to) + 0.5), width: percent(Math.abs(to - from)) }}
        >
          <b style={{ left: to < from ? 0 : '100%' }} data-tone={isSnapshot ? undefined : 'fault'}>
            {!isSnapshot && <Icon name="close" />}
          </b>
        </i>
      ))}
      <p>{exchangeSentence(exchange)}</p>
    </div>
  );
}
