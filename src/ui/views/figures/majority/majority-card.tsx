// Draws a store's card in the Majority figure, with a button to power the store off or isolate it.

import type { ReactNode } from 'react';
import { textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { StoreCard as Card } from '../../../../projections/pictures/figures/majority/majority-cards.ts';
import {
  shows,
  type MajorityFacts,
} from '../../../../projections/pictures/figures/majority/majority-facts.ts';
import {
  placeholderText,
  detailsOf,
  remarkOf,
  statusWord,
} from '../../../../projections/pictures/figures/majority/majority-words.ts';
import type { ReplicaStatus } from '../../../../projections/topics/raft/replica-status.ts';
import { nodeName, shown } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import type { DrawingProps, HandleRef } from '../kit/drawing.ts';
import { cardLook } from '../kit/name-card.tsx';
import { HtmlMarkable } from '../kit/primitives.tsx';

interface Props extends DrawingProps<MajorityFacts> {
  readonly card: Card;
  /** The card's width and font size. */
  readonly width: number;
  readonly size: number;
}

/** A card narrower than this has room only for its name and value. */
const SLIM = 72;

function lookOf({ status }: Card): ReplicaStatus {
  if (status === 'vacant' || status === 'tombstone') return 'empty';
  return status === 'learner' || status === 'empty' ? status : cardLook(status);
}

function Value({ facts, card: { copy, store }, width, size, isMarked }: Props): ReactNode {
  if (!shows(facts, 'values') || facts.key === null || !copy || copy.value === null) return null;
  const isOpen = copy.state === 'open';
  const value = shown(copy.value);
  const fontSize = Math.max(size, Math.min(2.6 * size, (0.6 * width) / textWidth(value, 1, true)));
  return (
    <HtmlMarkable
      refs={[isOpen ? 'mark:open' : `store:${store}`]}
      className="majority-value"
      data-marked={(isOpen && isMarked('mark:open')) || undefined}
    >
      <KeyTile
        name={shown(facts.key)}
        value={<span style={{ fontSize }}>{value}</span>}
        state={isOpen ? 'disk' : 'applied'}
      />
    </HtmlMarkable>
  );
}

const ACTIONS = {
  kill: { icon: 'kill', name: (store: string) => t('Switch off {store}', { store }) },
  restart: { icon: 'restart', name: (store: string) => t('Restart {store}', { store }) },
  isolate: { icon: 'cut', name: (store: string) => t('Cut off {store}', { store }) },
  heal: { icon: 'heal', name: (store: string) => t('Reconnect {store}', { store }) },
} as const;

function actionOf(card: Card, { place }: HandleRef): keyof typeof ACTIONS {
  if (place === 'link') return card.isCutOff ? 'heal' : 'isolate';
  return lookOf(card) === 'down' ? 'restart' : 'kill';
}

/** The whole card acts as the button, so that it is easy to tap even with seven cards in a row. */
function Switch({ card, control }: { card: Card; control: HandleRef }): ReactNode {
  const action = actionOf(card, control);
  if (!control.values.includes(action)) return null;
  const { icon, name } = ACTIONS[action];
  // Ignore a second click before the cluster responds and the card updates, or the command would be sent twice.
  const press = (): void => {
    if (control.value !== action) control.move(action);
  };
  return (
    <button type="button" aria-label={name(nodeName(card.store))} onClick={press}>
      <Icon name={icon} />
    </button>
  );
}

/** Text that does not fit on the card is omitted, because the card's style and the figure's text version also convey it. */
export function MajorityCard(props: Props): ReactNode {
  const { facts, card, width, size, isMarked, handles } = props;
  const ref = `store:${card.store}`;
  const status = statusWord(facts, card);
  const remark = width < SLIM ? null : remarkOf(facts, card);
  const placeholder = width < SLIM ? null : placeholderText(facts, card);
  const control = handles.find(({ of }) => of === card.store);
  return (
    <HtmlMarkable
      refs={[ref]}
      className="majority-card"
      style={{ gridColumn: facts.cards.indexOf(card) + 1 }}
      data-marked={isMarked(ref) || undefined}
      data-slim={width < 2 * SLIM || undefined}
    >
      <StoreCard
        look={lookOf(card)}
        name={nodeName(card.store)}
        words={textWidth(status, size, true) <= 0.8 * width - 2 && status}
        aria-hidden="true"
      >
        <div className="majority-body">
          {detailsOf(facts, card).map((line) => (
            <strong key={line} style={{ fontSize: width < 2 * SLIM ? size : 1.4 * size }}>
              {line}
            </strong>
          ))}
          <Value {...props} />
          {placeholder && <p>{placeholder}</p>}
          {remark && <p data-tone={remark.hue}>{remark.text}</p>}
        </div>
      </StoreCard>
      {control && <Switch card={card} control={control} />}
    </HtmlMarkable>
  );
}
