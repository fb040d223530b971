// What travels between clients and accounts, along their threads: a diamond with the transaction’s letter, what it does, and
// how long it still takes. Behind a commit the thread is committed already.

import { flightById } from '../../../projections/state/flights.ts';
import { useMemo, useRef } from 'react';
import { button } from '../../kit/press.ts';
import { textWidth } from '../../kit/text-width.ts';
import { stopwatch } from '../../kit/words.ts';
import { chooseMessage, touch } from '../../controls/faults/touch.ts';
import { pathOf } from '../ring/lanes-view.tsx';
import type { Lane } from '../../kit/lane-route.ts';
import { laneLength, progressOf, remainsOf, spotOn } from '../../kit/message-path.ts';
import { useFrameAndLayout, useLive } from '../../session/live.ts';
import type { ActionTone } from '../../../projections/words/txn-request-words.ts';
import type { BankMessage } from './bank-flights.ts';
import type { BankLayout } from './bank-layout.ts';
import type { ThreadsProps } from './bank-threads.tsx';

export function BankMessages({
  messages,
  layout,
  width,
  height,
}: Omit<ThreadsProps, 'model'> & { readonly messages: readonly BankMessage[] }) {
  return (
    <svg className="bank-messages" viewBox={`0 0 ${width} ${height}`}>
      {messages.map((message) => (
        <Message
          key={message.id}
          message={message}
          layout={layout}
          alone={messages.every((each) => each === message || each.account !== message.account)}
        />
      ))}
    </svg>
  );
}

const INKS: Readonly<Record<ActionTone, string>> = {
  muted: 'var(--muted)',
  lo: 'var(--lo-text)',
  co: 'var(--co-text)',
  fa: 'var(--fa-text)',
};

/** What it changes it has changed behind it. */
const LEAVES: readonly ActionTone[] = ['co', 'fa'];

interface MessageProps {
  readonly message: BankMessage;
  readonly layout: BankLayout;
  /** No other one travels to or from this account. */
  readonly alone: boolean;
}

function Message({ message, layout, alone }: MessageProps) {
  const { id, isAnswer, tone, letter, word, doomed } = message;
  const live = useLive();
  const { source } = live;
  const mark = useRef<SVGGElement>(null);
  const fate = useRef<SVGTSpanElement>(null);
  const trail = useRef<SVGPathElement>(null);
  const words = useRef<SVGGElement>(null);
  const way = layout.threads[message.teller]?.[message.account];
  const lane = useMemo((): Lane => inner(way ?? [], isAnswer), [way, isAnswer]);
  const beside = layout.look === 'phone';
  // Between two cards of a phone there is one line.
  const isLow = layout.low || (beside && Math.abs((way?.at(-1)?.y ?? 0) - (way?.[0]?.y ?? 0)) < 48);
  // A thread that runs across would strike its words out.
  const drop = layout.low ? -12 : isLow ? 4 : -2;
  const isRight = (way?.[0]?.x ?? 0) > layout.under.x + layout.under.width / 2;
  // Words stay between the cards.
  const least = textWidth(word.length > 11 ? word : '100 ms to go', 12, true) / 2 + 3;
  useFrameAndLayout((now) => {
    const flight = flightById(source.world, id);
    const part = flight === undefined ? null : progressOf(flight, now);
    if (mark.current === null) return;
    mark.current.style.display = part === null ? 'none' : '';
    if (trail.current !== null) trail.current.style.display = part === null ? 'none' : '';
    if (part === null || flight === undefined) return;
    const { x, y } = spotOn(lane, part);
    mark.current.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
    trail.current?.setAttribute('stroke-dasharray', `${part} 1`);
    if (!beside) words.current?.setAttribute('transform', `translate(${keptIn(way, x, least)} 0)`);
    if (fate.current !== null)
      fate.current.textContent =
        flight.heldAt === null ? `${stopwatch(remainsOf(flight, now))} to go` : 'held';
  });
  if (lane.length < 2) return null;
  const heading = spotOn(lane, 0.99).heading;
  const hollow = isAnswer || doomed;
  return (
    <>
      {!isAnswer && LEAVES.includes(tone) && (
        <path
          ref={trail}
          className="thread-trail"
          d={pathOf(lane)}
          pathLength="1"
          stroke={`var(--${tone})`}
        />
      )}
      <g
        ref={mark}
        className="bank-message"
        data-message={id}
        style={{ display: 'none' }}
        aria-label={`${word}, on its way`}
        {...button(({ shiftKey }) => {
          if (!touch(live, { type: 'message', id }, shiftKey)) chooseMessage(live, id);
        })}
      >
        <circle className="message-focus" r="18" />
        <path className="bank-message-halo" d="M0 -12.5L12.5 0L0 12.5L-12.5 0Z" />
        <path
          className="bank-message-head"
          d="M7 -7L20 0L7 7Z"
          fill={INKS[tone]}
          transform={`rotate(${heading})`}
        />
        <path
          className="bank-message-body"
          d="M0 -12.5L12.5 0L0 12.5L-12.5 0Z"
          fill={hollow ? 'var(--paper)' : INKS[tone]}
          stroke={hollow ? INKS[tone] : 'none'}
          strokeDasharray={doomed ? '3 2.6' : undefined}
        />
        <text className="bank-message-letter" y="4.5" fill={hollow ? INKS[tone] : 'var(--paper)'}>
          {letter}
        </text>
        <g
          ref={words}
          textAnchor={beside ? (isRight ? 'end' : 'start') : 'middle'}
          transform={beside ? `translate(${isRight ? -24 : 24} ${drop})` : undefined}
        >
          <text>
            <tspan className="bank-message-word" fill={INKS[tone]} x="0" y={beside ? 0 : -21}>
              {word}
            </tspan>
            {!layout.low && (alone || !isLow) && (
              <tspan
                ref={fate}
                className="bank-message-fate"
                {...(isLow ? { dx: 6 } : { x: 0, y: beside ? 16 : 31 })}
              />
            )}
          </text>
        </g>
      </g>
    </>
  );
}

/** Its mark stays clear of the knot, and of the client's card. */
const KNOT = 15;
const CARD = 9;

function inner(way: Lane, isAnswer: boolean): Lane {
  const length = laneLength(way) || 1;
  const from = spotOn(way, CARD / length);
  const to = spotOn(way, 1 - KNOT / length);
  const lane = [from, ...way.slice(1, -1), to];
  return isAnswer ? lane.toReversed() : lane;
}

/** How far words of this half width have to move so that they do not run under a card. */
function keptIn(way: Lane | undefined, x: number, half: number): number {
  const ends = [way?.[0]?.x ?? x, way?.at(-1)?.x ?? x];
  const [left, right] = [Math.min(...ends) + half, Math.max(...ends) - half];
  // A lane that runs up has no width to keep to.
  if (right - left < -half) return 0;
  return left > right ? (left + right) / 2 - x : Math.min(Math.max(x, left), right) - x;
}
