// A large card: name, role, and up to three writes with an empty box for each one that the store lacks.

import { memo } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import type { Box } from '../../kit/geometry.ts';
import { textWidth } from '../../kit/text-width.ts';
import type { LearnCard, WriteBox } from './card-model.ts';
import { CardBox, LargeCard, type CardPart } from './large-card.tsx';
import { useCountdown } from '../ring/dial.tsx';

interface Props {
  readonly card: LearnCard;
  readonly box: Box;
  readonly part: CardPart;
  readonly tag: string | null;
  readonly onChoose: (node: string) => void;
}

/** The width of a timer, with its words and without. */
const ASKS_WIDTH = 138;
const DIAL_WIDTH = 30;
/** On a card this narrow, as on a phone, the timer has a line of its own. */
const isNarrow = (box: Box): boolean => box.width < 260;

const WIDE = { pad: 16, ring: 8, gap: 5, line: 36, word: 16 };
const NARROW = { pad: 12, ring: 5, gap: 4, line: 30, word: 16 };
/** Where five stores share a small stage. */
const COMPACT = { pad: 7, ring: 3, gap: 4, line: 23, word: 13 };

export const LearnStoreCard = memo(function LearnStoreCard(props: Props) {
  const { card, box, part, tag, onChoose } = props;
  const { name, word, look, writes } = card;
  const compact = box.height < 100;
  const nameWidth = textWidth(name, compact ? 18 : 24, true);
  const narrow = isNarrow(box);
  const { pad, ring, gap, line, word: wordSize } = compact ? COMPACT : narrow ? NARROW : WIDE;
  // The narrowest card has room for the newest two writes.
  const room = box.width < 130 ? 2 : 3;
  const width = (box.width - 2 * pad - gap * (room - 1)) / room;
  const height = compact ? 38 : narrow ? (box.height < 130 ? 42 : 52) : 60;
  const free = box.width - 2 * pad - nameWidth - 7;
  const asks = card.paused || compact ? null : card.asks;
  const asksWords = narrow || free > ASKS_WIDTH;
  const asksWidth = asks === null || narrow ? 0 : asksWords ? ASKS_WIDTH : DIAL_WIDTH;
  const heading = (
    <>
      <text className="learn-name" x={pad} y={line}>
        {name}
      </text>
      {textWidth(word, wordSize, true) + asksWidth < free && (
        <text className="learn-word" x={pad + nameWidth + 7} y={line}>
          {word}
        </text>
      )}
    </>
  );
  return (
    <LargeCard
      node={card.node}
      label={card.ariaLabel}
      box={box}
      looks={card.paused ? [look, 'paused'] : [look]}
      isHatched={look === 'down' || look === 'destroyed'}
      sizes={{ compact, narrow: box.width < 200 }}
      part={part}
      ring={{ gap: ring, radius: 11 }}
      onChoose={(node) => onChoose(node)}
      heading={heading}
    >
      <Log log={card.log} asks={asks} x={pad} width={box.width - 2 * pad} />
      {asks !== null && card.log === undefined && (
        <Asks {...asks} x={narrow ? pad : box.width - pad} words={asksWords} narrow={narrow} />
      )}
      {writes.slice(-room).map((write, i) => (
        <Write
          key={i}
          write={write}
          place={{ x: pad + i * (width + gap), y: box.height - pad - height, width, height }}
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
    </LargeCard>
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

function Write({ write, place }: { readonly write: WriteBox; readonly place: Box }) {
  const { key, value, has } = write;
  const { width, height } = place;
  const middle = width / 2;
  return (
    <CardBox place={place} has={has}>
      {has === 'no' ? (
        <text className="learn-lacks" x={middle} y={height / 2 + 5}>
          <Fitted before="no " text={key} size={height < 40 ? 12 : 14} room={width} />
        </text>
      ) : (
        <>
          <text className="learn-key" x={middle} y={height * 0.37}>
            <Fitted text={key} size={height < 50 ? 13 : 14} room={width - 2} code />
          </text>
          <text className="learn-value" x={middle} y={height * (height < 50 ? 0.84 : 0.79)}>
            <Fitted text={value} size={height < 40 ? 16 : width < 60 ? 18 : 21} room={width - 2} />
          </text>
        </>
      )}
    </CardBox>
  );
}

interface FittedProps {
  readonly before?: string;
  readonly text: string;
  /** The type size that the style sheet gives it, which is the largest. */
  readonly size: number;
  readonly room: number;
  readonly code?: boolean;
}

const SMALLEST_TYPE = 12;

/** A long key or value gets smaller type, and then loses its beginning, because similar keys differ at the end. */
function Fitted({ before = '', text, size, room, code = false }: FittedProps) {
  const widthOf = (words: string, type: number) =>
    code ? words.length * type * 0.6 : textWidth(before + words, type, true);
  if (widthOf(text, size) <= room) return before + text;
  const fontSize = Math.max(SMALLEST_TYPE, Math.floor((size * room) / widthOf(text, size)));
  let rest = text;
  const shown = () => (rest === text ? text : `…${rest}`);
  while (rest.length > 1 && widthOf(shown(), fontSize) > room + 2) rest = rest.slice(1);
  return <tspan style={{ fontSize }}>{before + shown()}</tspan>;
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
        cx={cx}
        cy={cy}
        r={r}
        pathLength={1}
        strokeDasharray="1 1"
        transform={`rotate(-90 ${cx} ${cy})`}
      />
    </g>
  );
}
