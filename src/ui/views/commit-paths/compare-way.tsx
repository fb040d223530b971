// One way to commit: what PD, the client and the keys do, on one scale.

import { useState } from 'react';
import type { ComparedWay } from '../../../lab/compare/compare.ts';
import { clippedToLetters, textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { BOX, layoutWay, type Arrow, type Box, type Lane, type Scale } from './compare-layout.ts';

interface WayProps {
  readonly way: ComparedWay;
  readonly scale: Scale;
  readonly width: number;
}

export function WayLanes({ way, scale, width }: WayProps) {
  const [pointed, setPointed] = useState<number | null>(null);
  const layout = layoutWay(way, scale);
  const { pd, client, lanes, boxes, height, x } = layout;
  const { left, right } = scale;
  const commit = x(way.committedAt);
  const decides = way.path === 'async' ? [] : lanes.slice(0, 1);
  const heard = way.answeredAt === null ? null : x(way.answeredAt);
  const killed = way.killedAt === null ? null : x(way.killedAt);
  return (
    <svg
      className="compare-lanes"
      viewBox={`0 0 ${width} ${height}`}
      data-pointed={pointed ?? undefined}
      aria-hidden="true"
    >
      {[{ name: 'PD', y: pd }, { name: 'c1', y: client }, ...lanes].map(({ name, y }) => (
        <g key={name}>
          <text className="compare-name" x={left - 12} y={y + 4.5} textAnchor="end">
            {fitting(name, left)}
          </text>
          <path className="compare-line" d={`M${left} ${y}H${right}`} />
        </g>
      ))}
      {lanes.map((lane) => (
        <Stretches key={lane.name} lane={lane} x={x} right={right} />
      ))}
      <path className="commit-line" d={`M${commit} ${pd - 14}V${height - 4}`} />
      {boxes.map((box) => (
        <g key={box.n} className="compare-trip" data-other={pointed !== null && pointed !== box.n}>
          {box.arrows.map((arrow, i) => (
            <Way key={i} arrow={arrow} />
          ))}
          <StampWord box={box} before={commit} />
          <TripBox box={box} y={client} point={setPointed} />
        </g>
      ))}
      <text className="compare-says" x={commit - 6} y={pd - 8} textAnchor="end">
        {t('commit point')}
      </text>
      {lanes.map((lane) => {
        const done = lane.stretches.find(({ state }) => state === 'committed');
        return done === undefined ? null : (
          <Tick key={lane.name} x={x(done.from)} y={lane.y} r={8} />
        );
      })}
      {decides.length === 0 && lanes.map(({ name, y }) => <Knot key={name} x={commit} y={y} />)}
      {heard !== null && (
        <>
          <Tick x={heard} y={client} r={11} />
          <text className="compare-says" x={heard + 4} y={client - 17}>
            {t('c1 hears yes')}
          </text>
        </>
      )}
      {killed !== null && (
        <g className="compare-killed">
          <circle cx={killed} cy={client} r={11} />
          <path d={`M${killed - 4} ${client - 4}l8 8M${killed + 4} ${client - 4}l-8 8`} />
          <text x={killed + 18} y={client + 4.5}>
            {t('c1 dies')}
          </text>
        </g>
      )}
    </svg>
  );
}

const LETTER = 7.8;

/** Names may reach a little out of the picture, where nothing else is. */
function fitting(name: string, room: number): string {
  return clippedToLetters(name, Math.floor((room + 20) / LETTER));
}

interface StretchesProps {
  readonly lane: Lane;
  readonly x: (at: number) => number;
  readonly right: number;
}

const Stretches = ({ lane, x, right }: StretchesProps) =>
  lane.stretches.map(({ state, from, to }) => (
    <path
      key={from}
      className="compare-stretch"
      data-state={state}
      d={`M${x(from)} ${lane.y}H${to === null ? right : x(to)}`}
    />
  ));

function Way({ arrow: { what, x1, y1, x2, y2 } }: { arrow: Arrow }) {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const dx = (x2 - x1) / length;
  const dy = (y2 - y1) / length;
  // It ends where the mark on its lane begins.
  const ex = x2 - dx * 3;
  const ey = y2 - dy * 3;
  const wing = (side: number) => `L${ex - dx * 8 + dy * 4 * side} ${ey - dy * 8 - dx * 4 * side}`;
  return (
    <g className="compare-arrow" data-what={what}>
      <path d={`M${x1} ${y1}L${ex - dx * 6} ${ey - dy * 6}`} />
      <path className="compare-arrow-head" d={`M${ex} ${ey}${wing(1)}${wing(-1)}Z`} />
      {what === 'timestamp' && y2 < y1 && <rect x={x2 - 4.5} y={y2 - 4.5} width={9} height={9} />}
    </g>
  );
}

/** The trip to PD is too short to hold its word: it goes beside PD's mark, if it ends before the commit point. */
function StampWord({ box, before }: { box: Box; before: number }) {
  const up = box.arrows.find(({ what, y1, y2 }) => what === 'timestamp' && y2 < y1);
  if (up === undefined || up.x2 + 22 + textWidth(t('timestamp'), 12, false) > before) return null;
  return (
    <text className="compare-stamp" x={up.x2 + 20} y={up.y2 + 4}>
      {t('timestamp')}
    </text>
  );
}

interface BoxProps {
  readonly box: Box;
  readonly y: number;
  readonly point: (n: number | null) => void;
}

function TripBox({ box: { n, word, x, width, after }, y, point }: BoxProps) {
  const room = width - (after ? 16 : 36);
  const says = textWidth(word, 13, true) <= room;
  return (
    <g
      className="compare-box"
      data-after={after || undefined}
      onPointerEnter={() => point(n)}
      onPointerLeave={() => point(null)}
    >
      <title>{word}</title>
      <rect x={x} y={y - BOX / 2} width={width} height={BOX} rx={2} />
      {!after && (
        <>
          <circle cx={says ? x + 15 : x + width / 2} cy={y} r={8} />
          <text
            className="compare-number"
            x={says ? x + 15 : x + width / 2}
            y={y + 4}
            textAnchor="middle"
          >
            {n}
          </text>
        </>
      )}
      {says && (
        <text x={x + (after ? 18 : 29)} y={y + 4.5}>
          {word}
        </text>
      )}
    </g>
  );
}

const Tick = ({ x, y, r }: { x: number; y: number; r: number }) => (
  <g className="compare-tick">
    <circle cx={x} cy={y} r={r} />
    <path d={`M${x - r * 0.42} ${y + r * 0.04}l${r * 0.3} ${r * 0.34}l${r * 0.56} ${-r * 0.68}`} />
  </g>
);

const Knot = ({ x, y }: { x: number; y: number }) => (
  <path className="knot-lock" d={`M${x - 7} ${y}l7 -7l7 7l-7 7Z`} />
);
