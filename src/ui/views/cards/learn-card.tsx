// A large card: name, role, and up to three writes with an empty box for each one that the store lacks.

import { memo } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import type { Box } from '../../kit/geometry.ts';
import { button } from '../../kit/press.ts';
import { textWidth } from '../../kit/text-width.ts';
import type { LearnCard, WriteBox } from './card-model.ts';
import { useCountdown } from '../ring/dial.tsx';

/** How the card stands to the question: its answer, right, or to be clicked. */
export type CardPart = 'option' | 'chosen' | 'right' | null;

interface Props {
  readonly card: LearnCard;
  readonly box: Box;
  readonly part: CardPart;
  readonly tag: string | null;
  readonly onChoose: (node: string) => void;
}

/** Of a timer, with its words and without. */
const ASKS_WIDTH = 138;
const DIAL_WIDTH = 30;
/** Of a card on a phone: its timer has a line of its own. */
const isNarrow = (box: Box): boolean => box.width < 260;

export const LearnStoreCard = memo(function LearnStoreCard(props: Props) {
  const { card, box, part, tag, onChoose } = props;
  const { name, word, look, writes } = card;
  const down = look === 'down' || look === 'destroyed';
  const nameWidth = textWidth(name, 24, true);
  const narrow = isNarrow(box);
  const pad = narrow ? 12 : 16;
  const ring = narrow ? 5 : 8;
  const gap = narrow ? 4 : 5;
  const width = (box.width - 2 * pad - gap * 2) / 3;
  const height = narrow ? (box.height < 130 ? 42 : 52) : 60;
  const line = narrow ? 30 : 36;
  const free = box.width - 2 * pad - nameWidth - 7;
  const asks = card.paused ? null : card.asks;
  const asksWords = narrow || free > ASKS_WIDTH;
  const asksWidth = asks === null || narrow ? 0 : asksWords ? ASKS_WIDTH : DIAL_WIDTH;
  return (
    <g
      className={`learn-card learn-${look} ${card.paused ? 'learn-paused' : ''}`}
      transform={`translate(${box.x} ${box.y})`}
      aria-label={card.ariaLabel}
      data-node={card.node}
      data-part={part ?? undefined}
      {...button(() => onChoose(card.node))}
    >
      <rect
        className="learn-ring"
        x={-ring}
        y={-ring}
        width={box.width + 2 * ring}
        height={box.height + 2 * ring}
        rx={11}
      />
      <rect className="learn-ground" width={box.width} height={box.height} rx={6} />
      {down && (
        <>
          <rect className="card-hatch" width={box.width} height={box.height} rx={6} />
          <rect
            className="learn-plate"
            x={9}
            y={9}
            width={box.width - 18}
            height={box.height - 18}
          />
        </>
      )}
      <text className="learn-name" x={pad} y={line}>
        {name}
      </text>
      {textWidth(word, 16, true) + asksWidth < free && (
        <text className="learn-word" x={pad + nameWidth + 7} y={line}>
          {word}
        </text>
      )}
      <Log log={card.log} asks={asks} x={pad} width={box.width - 2 * pad} />
      {asks !== null && card.log === undefined && (
        <Asks {...asks} x={narrow ? pad : box.width - pad} words={asksWords} narrow={narrow} />
      )}
      {writes.map((write, i) => (
        <Write
          key={i}
          write={write}
          x={pad + i * (width + gap)}
          y={box.height - pad - height}
          width={width}
          height={height}
        />
      ))}
      {tag !== null && part !== null && (
        <g
          className={`learn-tag learn-tag-${part}`}
          transform={narrow ? 'translate(12 -22)' : 'translate(16 -47)'}
        >
          <rect
            width={textWidth(tag, 14, true) + (part === 'right' ? 50 : 30)}
            height={28}
            rx={14}
          />
          {part === 'right' && <path className="learn-tick" d="M15 14.5l4 4 7.5 -9" />}
          <text x={part === 'right' ? 35 : 15} y={19}>
            {tag}
          </text>
        </g>
      )}
    </g>
  );
});

interface LogProps extends Pick<Box, 'x' | 'width'> {
  readonly log: LearnCard['log'];
  readonly asks: LearnCard['asks'];
}

/** The term with the timer beside it, then a row for each entry: its index, its term, and what it does where that fits. */
function Log({ log, asks, x, width }: LogProps) {
  if (log === undefined) return null;
  return (
    <g className="learn-log" transform={`translate(${x} 0)`}>
      <text className="learn-word" y={49}>
        term {log.term}
      </text>
      {asks !== null && (
        <g transform="translate(0 14)">
          <Asks {...asks} x={width} words={width > ASKS_WIDTH + 50} narrow={false} />
        </g>
      )}
      {log.rows.map(({ index, term, what, has }, i) => (
        <g
          key={index}
          className={`learn-write learn-has-${has}`}
          data-index={index}
          transform={`translate(0 ${58 + i * 22})`}
        >
          <rect width={width} height={19} rx={3} />
          <text x={5} y={15}>
            <tspan fontWeight={700}>#{index}</tspan> term {term}
          </text>
          {textWidth(`#${index} term ${term} ${what}`, 15, true) < width - 10 && (
            <text className="learn-what" x={width - 5} y={15}>
              {what}
            </text>
          )}
        </g>
      ))}
    </g>
  );
}

interface WriteProps extends Box {
  readonly write: WriteBox;
}

function Write({ write, x, y, width, height }: WriteProps) {
  const { key, value, has } = write;
  const middle = width / 2;
  return (
    <g className={`learn-write learn-has-${has}`} transform={`translate(${x} ${y})`}>
      <rect width={width} height={height} rx={3} />
      {has !== 'no' && (
        <>
          <text className="learn-key" x={middle} y={height * 0.37}>
            {key}
          </text>
          <text className="learn-value" x={middle} y={height * (height < 50 ? 0.84 : 0.79)}>
            {value}
          </text>
          <path className="learn-foot" d={`M0 ${height}H${width}`} />
        </>
      )}
      {has === 'no' && (
        <text className="learn-lacks" x={middle} y={height / 2 + 5}>
          no {key}
        </text>
      )}
    </g>
  );
}

interface AsksProps {
  readonly from: Micros;
  readonly to: Micros;
  readonly x: number;
  readonly words: boolean;
  /** Below the name. */
  readonly narrow: boolean;
}

/** `asks in 0.20 s` where there is room, and a ring that empties. */
function Asks({ from, to, x, words: hasWords, narrow }: AsksProps) {
  const { arc, text } = useCountdown(from, to, 'asks in ');
  const [at, line, cx] = narrow ? [x + 26, 54, x + 10] : [x - 34, 35, x - 13];
  const cy = line - 5;
  const r = narrow ? 8 : 11;
  return (
    <g aria-hidden="true" data-mark="timer">
      {hasWords && (
        <text
          ref={text}
          className="learn-asks"
          x={at}
          y={line}
          textAnchor={narrow ? 'start' : 'end'}
        />
      )}
      <circle className="dial-track" cx={cx} cy={cy} r={r} strokeWidth={3.5} />
      <circle
        ref={arc}
        className="learn-dial"
        {...{ cx, cy, r }}
        pathLength={1}
        strokeDasharray="1 1"
        transform={`rotate(-90 ${cx} ${cy})`}
      />
    </g>
  );
}
