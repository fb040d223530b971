// Clients' messages on the threads of their transactions. Behind a commit, the thread takes the committed color.

import { t } from '../../../language/translate.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { textWidth } from '../../../language/text-width.ts';
import { chooseMessage } from '../../actions/touch.ts';
import { progressOf } from '../../drawing/message-path.ts';
import { useTempo } from '../ring/tempo.ts';
import { useMessageAnimator, useVisible } from '../../state/cluster/animation.ts';
import { useLive } from '../../state/cluster/live.ts';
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

const NOTHING = { key: '', flights: [] as readonly ThreadFlight[] };

export function ThreadFlights({ threads, pointed, left, width, height }: FlightsProps) {
  const live = useLive();
  const { source } = live;
  const { messages } = useTempo();
  const starts = messages ? threads.map(({ thread }) => thread.startTs) : [];
  const { flights } = useVisible(NOTHING, (now) => {
    const visible = threadFlights(source.world, now, starts);
    return { key: visible.map(idOf).join(), flights: visible };
  });
  const routes = flights.map((each) => ({ ...each, way: wayOf(threads, each, left) }));
  const { marks, trails } = useMessageAnimator(
    (now) => new Map(routes.flatMap(({ flight, way }) => locate(flight, way, now))),
    (spots, parts) => {
      for (const [id, { way, x }] of spots)
        parts.trails.get(id)?.setAttribute('d', trailOf(way, x));
    },
  );

  return (
    <svg className="weave-marks weft-flights" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {routes.map(({ flight, startTs, tone, does, way }) => {
        const turn = way !== null && way.to < way.from ? -1 : 1;
        const name = threads.find(({ thread }) => thread.startTs === startTs)?.thread.name;
        const doomed = flight.doomed !== null;
        return (
          <g
            key={flight.id}
            className="weft"
            data-on={pointed === null || pointed === startTs}
            data-tone={doomed ? 'fault' : tone}
            data-doomed={doomed}
          >
            <path ref={trails.ref(flight.id)} className="weft-trail" />
            <g
              ref={marks.ref(flight.id)}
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
                {doomed ? t('{does}: will be lost', { does }) : does}
              </text>
            </g>
          </g>
        );
      })}
    </svg>
  );
}

function locate(flight: Flight, way: Way | null, now: Micros) {
  const part = progressOf(flight, now);
  if (part === null || way === null) return [];
  return [[flight.id, { x: way.from + (way.to - way.from) * part, y: way.y, way }] as const];
}

const idOf = ({ flight }: ThreadFlight): string => `${flight.id} ${flight.doomed !== null}`;

/** Words that would stand over the name of the client are left out. */
const fits = (way: Way | null, words: string): boolean =>
  way !== null && Math.abs(way.to - way.from) > textWidth(words, 12, true);

/** Behind a message, but not over the knots that it has passed. */
function trailOf({ from, y, knots }: Way, x: number): string {
  const low = Math.min(from, x);
  const high = Math.max(from, x);
  const between = knots.filter((knot) => knot > low - KNOT && knot < high + KNOT);
  const ends = [low, ...between.flatMap((knot) => [knot - KNOT, knot + KNOT]), high];
  let d = '';
  for (let i = 0; i < ends.length; i += 2) {
    const a = ends[i] ?? 0;
    const b = ends[i + 1] ?? 0;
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
  const from = tone === 'commit' && primary !== undefined && primary !== to ? primary.x : left;
  return { from, to: to.x, y: place.y, knots: place.knots.map(({ x }) => x) };
}
