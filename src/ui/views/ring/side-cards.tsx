// Clients and the placement driver: small cards in the corners of the ring.

import { memo, type PropsWithChildren } from 'react';
import type { Box } from '../../kit/geometry.ts';
import { button } from '../../kit/press.ts';
import { clipped } from '../../kit/words.ts';
import { textWidth } from '../../kit/text-width.ts';
import type { ClientCardModel, PdCardModel } from './ring-model.ts';

interface SideProps<Card> {
  readonly card: Card;
  readonly box: Box;
  readonly selected: boolean;
  readonly onChoose: (node: string) => void;
}

export const ClientCard = memo(function ClientCard(props: SideProps<ClientCardModel>) {
  const { card, box } = props;
  const tall = box.height >= 56;
  const lines = [
    {
      text: card.asks ?? 'idle',
      className: card.asks === null ? 'card-small' : 'side-code',
    },
    { text: card.answer ?? '', className: `card-small answer-${card.tone}` },
  ];
  return (
    <SideFrame {...props}>
      <path className="side-mark" d="M13 10l6 6-6 6-6-6z" />
      <text className="side-name" x="26" y="21">
        {card.node}
      </text>
      {card.cut !== null && (
        <rect className="side-cut" width={box.width} height={box.height} rx="6" />
      )}
      {(tall || card.cut !== null) && (
        <text className={`card-small ${card.cut === null ? '' : 'answer-failed'}`} x="46" y="21">
          {card.cut === null ? 'client' : cutLabel(card.cut, box.width - 50)}
        </text>
      )}
      {(tall ? lines : lines.slice(card.answer === null ? 0 : 1)).map((line, i) => (
        <text key={i} className={line.className} x="10" y={38 + i * 17}>
          {fitted(line.text, box.width - 18, line.className === 'side-code')}
        </text>
      ))}
    </SideFrame>
  );
});

export const PdCard = memo(function PdCard(props: SideProps<PdCardModel>) {
  const { card, box } = props;
  return (
    <SideFrame {...props}>
      <rect className="side-mark" x="9" y="9" width="11" height="11" rx="1.5" />
      <text className="side-name" x="26" y="20">
        PD
      </text>
      {box.height >= 44 && (
        <text className="card-small" x="9" y="37">
          {fitted(card.line, box.width - 16)}
        </text>
      )}
    </SideFrame>
  );
});

const cutLabel = (cut: string, room: number): string =>
  textWidth(cut, 12, true) <= room ? cut : 'cut';

/** The text, shortened until it fits. */
function fitted(text: string, room: number, code = false): string {
  if (code) return clipped(text, Math.max(3, Math.floor(room / CODE_WIDTH)));
  let most = text.length;
  while (most > 3 && textWidth(clipped(text, most), 12) > room) most--;
  return clipped(text, most);
}

/** All letters of code are as wide. */
const CODE_WIDTH = 7.25;

function SideFrame(props: PropsWithChildren<SideProps<ClientCardModel | PdCardModel>>) {
  const { card, box, selected, onChoose, children } = props;
  const ring = { x: -5, y: -5, width: box.width + 10, height: box.height + 10, rx: 9 };
  return (
    <g
      className="side-card"
      transform={`translate(${box.x} ${box.y})`}
      aria-label={card.ariaLabel}
      aria-pressed={selected}
      data-node={card.node}
      {...button(() => onChoose(card.node))}
    >
      <rect className="card-focus" {...ring} />
      {selected && <rect className="card-selected" {...ring} />}
      <rect className="card-halo" width={box.width} height={box.height} rx="6" />
      <rect className="side-ground" width={box.width} height={box.height} rx="6" />
      {children}
    </g>
  );
}
