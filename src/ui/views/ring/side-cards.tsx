// The small cards of clients and of PD.

import { memo, type PropsWithChildren } from 'react';
import { t } from '../../../language/translate.ts';
import type { Box } from '../../drawing/geometry.ts';
import { button } from '../../drawing/press.ts';
import { clippedTo, clippedToLetters, codeWidth, textWidth } from '../../../language/text-width.ts';
import { CLIENT_HEIGHT } from './arrangements.ts';
import type { ClientCardModel, PdCardModel } from './ring-model.ts';

interface SideProps<Card> {
  readonly card: Card;
  readonly box: Box;
  readonly selected: boolean;
  readonly onChoose: (node: string, keep: boolean) => void;
}

interface ClientProps extends SideProps<ClientCardModel> {
  /** It can be given requests here. Its card then says in a word what came of the last one. */
  readonly takesRequests?: boolean;
}

/** A lower card has only one line. */
const isChip = ({ height }: Box): boolean => height < 56;
const padOf = ({ width }: Box): number => (width < 80 ? 6 : width < 136 ? 10 : 14);

const arrowAt = (x: number, y: number): string => `M${x} ${y}h12m-5 -5l5 5l-5 5`;

export const ClientCard = memo(function ClientCard(props: ClientProps) {
  const { card, box, takesRequests = false } = props;
  const pad = padOf(box);
  const hasThreeLines = !takesRequests && !isChip(box);
  const line = isChip(box) ? box.height / 2 + 5 : hasThreeLines ? 21 : 26;
  const afterName = pad + 27 + textWidth(card.node, 14, true);
  const room = box.width - afterName - pad / 2;
  const cut = card.cut !== null && (textWidth(card.cut, 12, true) <= room ? card.cut : t('cut'));
  return (
    <SideFrame {...props} isFaulty={card.cut !== null || card.status !== 'up'}>
      {card.answer !== null && <title>{card.answer}</title>}
      <path className="side-mark" d={`M${pad + 6} ${line - 11}l6 6-6 6-6-6z`} />
      <text className="side-name" x={pad + (pad < 10 ? 16 : 20)} y={line}>
        {card.node}
      </text>
      {cut !== false && room > 20 && (
        <text className="card-small answer-failed" x={afterName} y={line}>
          {cut}
        </text>
      )}
      {cut === false && isChip(box) && <ChipWords {...props} x={afterName} y={line} />}
      {cut === false && !isChip(box) && (
        <text className="side-word" x={afterName} y={line}>
          {t('client')}
        </text>
      )}
      {!isChip(box) && (hasThreeLines ? <LongRequest {...props} /> : <ShortRequest {...props} />)}
      {box.height >= CLIENT_HEIGHT.full && (
        <g className="client-foot" transform={`translate(0 ${CLIENT_HEIGHT.brief})`}>
          <path className="client-line" d={`M0 0H${box.width}`} />
          <path className="client-arrow" d={arrowAt(pad, 19)} />
          <text className="client-offer" x={pad + 22} y={23.5}>
            {t('Write or read')}
          </text>
        </g>
      )}
    </SideFrame>
  );
});

/** One line offers a request, unless the last one still needs attention. */
function ChipWords(props: ClientProps & { readonly x: number; readonly y: number }) {
  const { card, box, takesRequests, x, y } = props;
  const room = box.width - x - 8;
  const offer = t('Write or read');
  const isAtRest = card.tone === 'quiet' || (card.tone === 'ok' && !card.isRead);
  if (takesRequests === true && isAtRest && textWidth(offer, 13) + 24 <= room)
    return (
      <g className="client-foot">
        <text className="client-offer" x={x} y={y}>
          {offer}
        </text>
        <path className="client-arrow" d={arrowAt(box.width - 26, y - 5)} />
      </g>
    );
  const words = [card.answer, card.state ?? card.asks ?? t('client')].find(
    (each) => each !== null && textWidth(each, 12, true) <= room,
  );
  return (
    <text className={`card-small answer-${card.tone}`} x={x} y={y}>
      {card.tone === 'ok' && !card.isRead && room > 32 ? card.state : words}
    </text>
  );
}

function ShortRequest({ card, box }: ClientProps) {
  const pad = padOf(box);
  const room = box.width - 2 * pad;
  const state = clippedTo(card.state ?? '', 13, room * 0.55, true);
  const letters = (room - textWidth(state, 13, true) - 6) / codeWidth('x', 13);
  return (
    <>
      <text className={card.asks === null ? 'side-word' : 'side-code'} x={pad} y={50}>
        {card.asks === null
          ? t('no request yet')
          : clippedToLetters(card.asks, Math.floor(letters))}
      </text>
      <text className={`client-state answer-${card.tone}`} x={box.width - pad} y={50}>
        {state}
      </text>
    </>
  );
}

function LongRequest({ card, box }: ClientProps) {
  const pad = padOf(box);
  const room = box.width - pad - 6;
  return (
    <>
      <text className={card.asks === null ? 'card-small' : 'side-code'} x={pad} y={38}>
        {clippedToLetters(card.asks ?? t('idle'), Math.floor(room / codeWidth('x', 13)))}
      </text>
      <text className={`card-small answer-${card.tone}`} x={pad} y={55}>
        {clippedTo(card.answer ?? '', 12, room, true)}
      </text>
    </>
  );
}

export const PdCard = memo(function PdCard(props: SideProps<PdCardModel>) {
  const { card, box } = props;
  const pad = padOf(box);
  const line = isChip(box) ? box.height / 2 + 5 : box.height / 2 - 7;
  const isOut = card.status !== 'up';
  const fault = isOut && isChip(box) ? card.line : card.cut;
  const word = fault ?? t('planner');
  const x = pad + 47;
  return (
    <SideFrame {...props} isFaulty={isOut || card.cut !== null}>
      <rect className="side-mark" x={pad + 1} y={line - 10.5} width="11" height="11" rx="1.5" />
      <text className="side-name" x={pad + 20} y={line}>
        {t('PD')}
      </text>
      {x + textWidth(word, 13) <= box.width - 4 && (
        <text className={fault === null ? 'side-word' : 'side-word answer-failed'} x={x} y={line}>
          {word}
        </text>
      )}
      {!isChip(box) && (
        <text className={isOut ? 'side-line answer-failed' : 'side-line'} x={pad} y={line + 24}>
          {clippedTo(card.line, 13, box.width - pad - 4)}
        </text>
      )}
    </SideFrame>
  );
});

type FrameProps = SideProps<ClientCardModel | PdCardModel> & { readonly isFaulty: boolean };

function SideFrame(props: PropsWithChildren<FrameProps>) {
  const { card, box, selected, isFaulty, onChoose, children } = props;
  const { width, height } = box;
  return (
    <g
      className="side-card"
      transform={`translate(${box.x} ${box.y})`}
      aria-label={card.ariaLabel}
      aria-pressed={selected}
      data-node={card.node}
      {...button(({ shiftKey }) => onChoose(card.node, shiftKey))}
    >
      <rect className="card-focus" x={-4} y={-4} width={width + 8} height={height + 8} rx={10} />
      <rect className="side-ground" width={width} height={height} rx="6" />
      {isFaulty && <rect className="side-cut" width={width} height={height} rx="6" />}
      {children}
    </g>
  );
}
