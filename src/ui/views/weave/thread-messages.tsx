// The messages of clients on the threads of their transactions. Which there are is React's; where each one is, is set once
// an animation frame. Behind a commit the thread takes the color of what is committed.

import { useLayoutEffect, useRef, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { textWidth } from '../../kit/text-width.ts';
import { useReducedMotion } from '../../kit/use-size.ts';
import { chooseMessage } from '../../controls/faults/touch.ts';
import { progressOf } from '../../kit/message-path.ts';
import { useTempo } from '../ring/tempo.ts';
import { useFrame, useLive } from '../../session/live.ts';
import { threadFlights, type ThreadFlight } from './thread-flights.ts';
import type { ThreadPlace } from './thread-layout.ts';
import { diamond, letterOf } from './knot.ts';

interface FlightsProps {
  readonly threads: readonly ThreadPlace[];
  /** The transaction that is pointed at; null: none. */
  readonly pointed: number | null;
  /** Where a thread begins at its client. */
  readonly left: number;
  readonly width: number;
  readonly height: number;
}

/** Without motion, messages are moved this seldom. */
const CALM_MS = 250;

export function ThreadFlights({ threads, pointed, left, width, height }: FlightsProps) {
  const live = useLive();
  const { source } = live;
  const { messages } = useTempo();
  const calm = useReducedMotion();
  const [drawn, setDrawn] = useState<readonly ThreadFlight[]>([]);
  const [marks] = useState(() => new Map<string, SVGGElement>());
  const [trails] = useState(() => new Map<string, SVGPathElement>());
  const lastCalm = useRef(0);
  const starts = messages ? threads.map(({ thread }) => thread.startTs) : [];

  const draw = (now: Micros) => {
    for (const each of drawn) {
      const mark = marks.get(each.flight.id);
      const way = wayOf(threads, each, left);
      const part = progressOf(each.flight, now);
      const trail = trails.get(each.flight.id);
      if (mark === undefined || trail === undefined) continue;
      mark.style.display = trail.style.display = part === null || way === null ? 'none' : '';
      if (part === null || way === null) continue;
      const x = way.from + (way.to - way.from) * part;
      mark.setAttribute('transform', `translate(${x.toFixed(1)} ${way.y})`);
      trail.setAttribute('d', trailOf(way, x));
    }
  };
  useFrame((now, wallMs) => {
    const next = threadFlights(source.world, now, starts);
    if (next.map(idOf).join() !== drawn.map(idOf).join()) setDrawn(next);
    if (calm && wallMs - lastCalm.current < CALM_MS) return;
    lastCalm.current = wallMs;
    draw(now);
  });
  useLayoutEffect(() => draw(source.shownAt()));

  return (
    <svg className="weave-marks weft-flights" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {drawn.map((each) => {
        const { flight, tone, does } = each;
        const way = wayOf(threads, each, left);
        const turn = way !== null && way.to < way.from ? -1 : 1;
        const name = threads.find(({ thread }) => thread.startTs === each.startTs)?.thread.name;
        const doomed = flight.doomed !== null;
        return (
          <g
            key={flight.id}
            className="weft"
            data-on={pointed === null || pointed === each.startTs}
            data-tone={doomed ? 'fa' : tone}
            data-doomed={doomed}
          >
            <path
              ref={(path) =>
                void (path === null ? trails.delete(flight.id) : trails.set(flight.id, path))
              }
              className="weft-trail"
            />
            <g
              ref={(mark) =>
                void (mark === null ? marks.delete(flight.id) : marks.set(flight.id, mark))
              }
              className="weft-flight"
              data-message={flight.id}
              onClick={() => chooseMessage(live, flight.id)}
            >
              <path d={diamond(11)} />
              <path className="weft-head" d={`M${turn * 10} -5l${turn * 7} 5l${-turn * 7} 5z`} />
              <text className="weft-letter" y="4.2" textAnchor="middle">
                {letterOf(name ?? '')}
              </text>
              <text
                className="weft-does"
                x={-turn * 16}
                y="-7"
                textAnchor={turn > 0 ? 'end' : 'start'}
                style={{ display: fits(way, does) ? undefined : 'none' }}
              >
                {doomed ? `${does}: will be lost` : does}
              </text>
            </g>
          </g>
        );
      })}
    </svg>
  );
}

const idOf = ({ flight }: ThreadFlight): string => `${flight.id} ${flight.doomed !== null}`;

/** Words that would stand over the name of the client are left out. */
const fits = (way: Way | null, words: string): boolean =>
  way !== null && Math.abs(way.to - way.from) > textWidth(words, 12, true);

/** Behind a message, but not over the knots that it has passed. */
function trailOf({ from, y, knots }: Way, x: number): string {
  const [low, high] = [Math.min(from, x), Math.max(from, x)];
  const between = knots.filter((knot) => knot > low - KNOT && knot < high + KNOT);
  const ends = [low, ...between.flatMap((knot) => [knot - KNOT, knot + KNOT]), high];
  let d = '';
  for (let i = 0; i < ends.length; i += 2) {
    const [a = 0, b = 0] = [ends[i], ends[i + 1]];
    if (b > a) d += `M${a.toFixed(1)} ${y}H${b.toFixed(1)}`;
  }
  return d || `M${x} ${y}`;
}

/** Half of a knot, with its halo. */
const KNOT = 12;

interface Way {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /** Where the knots of the thread are. */
  readonly knots: readonly number[];
}

/** A commit goes on from the committed primary; everything else comes from the client. */
function wayOf(
  threads: readonly ThreadPlace[],
  { startTs, key, tone }: ThreadFlight,
  left: number,
): Way | null {
  const place = threads.find(({ thread }) => thread.startTs === startTs);
  const to = place?.knots.find((knot) => knot.key === key);
  if (place === undefined || to === undefined) return null;
  const primary = place.knots.find((knot) => knot.primary && knot.end === 'committed');
  const from = tone === 'co' && primary !== undefined && primary !== to ? primary.x : left;
  return { from, to: to.x, y: place.y, knots: place.knots.map(({ x }) => x) };
}
