// What travels between clients and accounts, along their threads: a diamond with the transaction’s letter, what it does, and
// how long it still takes. Behind a commit the thread is committed already.

import { t } from '../../../language/translate.ts';
import { flightById } from '../../../projections/state/flights.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { button } from '../../drawing/press.ts';
import { lengthInLetters, textWidth } from '../../../language/text-width.ts';
import { stopwatch } from '../../drawing/words.ts';
import { chooseMessage, touch } from '../../actions/touch.ts';
import { pathOf } from '../ring/lanes-view.tsx';
import type { Lane } from '../../drawing/lane-route.ts';
import { laneLength, progressOf, remainsOf, spotOn } from '../../drawing/message-path.ts';
import { useMessageAnimator, type MessageParts } from '../../state/cluster/animation.ts';
import { useLive } from '../../state/cluster/live.ts';
import type { ActionTone } from '../../../projections/transactions/txn-request-words.ts';
import type { BankMessage } from './bank-flights.ts';
import type { BankLayout } from './bank-layout.ts';
import type { ThreadsProps } from './bank-threads.tsx';

export function BankMessages({
  messages,
  layout,
  width,
  height,
}: Omit<ThreadsProps, 'model'> & { readonly messages: readonly BankMessage[] }) {
  const { source } = useLive();
  const routes = messages.map((message) => routeOf(message, layout));
  const parts = useMessageAnimator(
    (now) => new Map(routes.flatMap((route) => locate(source.world, route, now))),
    (spots, { marks, trails }) => {
      for (const [id, { part, shift, fate }] of spots) {
        trails.get(id)?.setAttribute('stroke-dasharray', `${part} 1`);
        const words = marks.get(id)?.querySelector('.bank-message-words');
        if (layout.look !== 'phone') words?.setAttribute('transform', `translate(${shift} 0)`);
        const line = words?.querySelector('.bank-message-fate');
        if (line) line.textContent = fate;
      }
    },
  );
  return (
    <svg className="bank-messages" viewBox={`0 0 ${width} ${height}`}>
      {routes.map((route) => (
        <Message
          key={route.id}
          route={route}
          layout={layout}
          alone={routes.every((each) => each === route || each.account !== route.account)}
          parts={parts}
        />
      ))}
    </svg>
  );
}

type Route = ReturnType<typeof routeOf>;

function routeOf(message: BankMessage, layout: BankLayout) {
  const way = layout.threads[message.teller]?.[message.account] ?? [];
  const widest =
    lengthInLetters(message.word) > 11 ? message.word : t('{time} to go', { time: '100\u00a0ms' });
  const halfWidth = textWidth(widest, 12, true) / 2 + 3;
  return { ...message, way, lane: inner(way, message.isAnswer), halfWidth };
}

function locate(world: World, { id, way, lane, halfWidth }: Route, now: Micros) {
  const flight = flightById(world, id);
  const part = flight === undefined ? null : progressOf(flight, now);
  if (flight === undefined || part === null) return [];
  const { x, y } = spotOn(lane, part);
  const fate =
    flight.heldAt === null
      ? t('{time} to go', { time: stopwatch(remainsOf(flight, now)) })
      : t('held');
  return [[id, { x, y, part, fate, shift: keptIn(way, x, halfWidth) }] as const];
}

const INKS: Readonly<Record<ActionTone, string>> = {
  muted: 'var(--muted)',
  lock: 'var(--lock-text)',
  commit: 'var(--commit-text)',
  fault: 'var(--fault-text)',
};

/** What it changes it has changed behind it. */
const LEAVES: readonly ActionTone[] = ['commit', 'fault'];

interface MessageProps {
  readonly route: Route;
  readonly parts: MessageParts;
  readonly layout: BankLayout;
  /** No other one travels to or from this account. */
  readonly alone: boolean;
}

function Message({ route, layout, alone, parts }: MessageProps) {
  const { id, isAnswer, tone, letter, word, doomed, way, lane } = route;
  const live = useLive();
  const beside = layout.look === 'phone';
  // Between two cards of a phone there is one line.
  const isLow = layout.low || (beside && Math.abs((way.at(-1)?.y ?? 0) - (way[0]?.y ?? 0)) < 48);
  // A thread that runs across would strike its words out.
  const drop = layout.low ? -12 : isLow ? 4 : -2;
  const isRight = (way[0]?.x ?? 0) > layout.under.x + layout.under.width / 2;
  const heading = spotOn(lane, 0.99).heading;
  const hollow = isAnswer || doomed;
  return (
    <>
      {!isAnswer && LEAVES.includes(tone) && (
        <path
          ref={parts.trails.ref(id)}
          className="thread-trail"
          d={pathOf(lane)}
          pathLength="1"
          stroke={`var(--${tone})`}
        />
      )}
      <g
        ref={parts.marks.ref(id)}
        className="bank-message"
        data-message={id}
        aria-label={t('{message}, on its way', { message: word })}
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
        <text
          className="bank-message-letter"
          textAnchor="middle"
          y="4.5"
          fill={hollow ? INKS[tone] : 'var(--paper)'}
        >
          {letter}
        </text>
        <g
          className="bank-message-words"
          textAnchor={beside ? (isRight ? 'end' : 'start') : 'middle'}
          transform={beside ? `translate(${isRight ? -24 : 24} ${drop})` : undefined}
        >
          <text>
            <tspan className="bank-message-word" fill={INKS[tone]} x="0" y={beside ? 0 : -21}>
              {word}
            </tspan>
            {!layout.low && (alone || !isLow) && (
              <tspan
                className="bank-message-fate chart-note"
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
function keptIn(way: Lane, x: number, half: number): number {
  const ends = [way[0]?.x ?? x, way.at(-1)?.x ?? x];
  const left = Math.min(...ends) + half;
  const right = Math.max(...ends) - half;
  // A lane that runs up has no width to keep to.
  if (right - left < -half) return 0;
  return left > right ? (left + right) / 2 - x : Math.min(Math.max(x, left), right) - x;
}
