// Draws lanes and their axis. Election, Timestamps, Race and Merge add their own marks on top.

import { pairs, ticks } from 'd3';
import { duration } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType } from './drawing.ts';
import type { LanesLayout, PlacedBar } from './lanes-layout.ts';
import { NameCard } from './name-card.tsx';
import { Label, Thing, Tile } from './sheet.tsx';

export function Lanes({ layout: { lanes, narrow } }: { layout: LanesLayout }) {
  return lanes.map(({ key, named, card, isMarked, bars }) => (
    <g key={key} data-lane={key}>
      <NameCard {...named} box={card} narrow={narrow} isMarked={isMarked} />
      {bars.map((bar) => (
        <LaneBar key={bar.key} bar={bar} />
      ))}
    </g>
  ));
}

function LaneBar({ bar: { box, hue, look, label, refs, isMarked = false } }: { bar: PlacedBar }) {
  const drawn = (
    <>
      <Tile {...box} hue={hue} look={look} isMarked={isMarked} />
      {label !== null && (
        <Label
          x={label.x}
          y={label.y}
          size={label.size}
          weight={isMarked ? 700 : hue === 'cloth' ? 400 : 600}
          anchor="middle"
          hue={hue}
          ink={look === 'solid' && label.isInside ? 'on' : 'hue'}
        >
          {label.text}
        </Label>
      )}
    </>
  );
  return refs === undefined ? drawn : <Thing refs={refs}>{drawn}</Thing>;
}

interface AxisProps {
  readonly layout: Pick<LanesLayout, 'x' | 'narrow'>;
  readonly y: number;
  /** The instant that the labels count from. */
  readonly zero?: Micros;
  /** No label is drawn between these two x, because something else is there. */
  readonly avoid?: readonly [number, number];
}

/** The room that an axis takes below its line. */
export const AXIS = 28;

export function TimeAxis({ layout: { x, narrow }, y, zero = 0, avoid }: AxisProps) {
  const [from = 0, to = 0] = x.domain();
  const [left = 0, right = 0] = x.range();
  const size = leastType(narrow);
  const marks = ticks(from - zero, to - zero, Math.max(3, (right - left) / 170)).map((time) => {
    const text = time === 0 ? '0' : duration(time);
    const half = textWidth(text, size) / 2;
    const at = x(time + zero);
    return { time, text, at, half, middle: Math.max(left + half, Math.min(at, right - half)) };
  });
  // On a short axis, only every other tick has room for its label.
  const isCrowded = pairs(marks).some(([a, b]) => a.middle + a.half + 6 > b.middle - b.half);
  const isLabeled = ({ middle, half }: { middle: number; half: number }, i: number): boolean =>
    !(isCrowded && i % 2 === 1) &&
    (avoid === undefined || middle + half < avoid[0] || middle - half > avoid[1]);
  return (
    <g className="figure-axis">
      <line x1={left} x2={right} y1={y} y2={y} />
      {marks.map(({ time, text, at, half, middle }, i) => (
        <g key={time}>
          <line x1={at} x2={at} y1={y} y2={y + 5} />
          {isLabeled({ middle, half }, i) && (
            <Label x={middle} y={y + 17} size={size} anchor="middle" ink="muted">
              {text}
            </Label>
          )}
        </g>
      ))}
    </g>
  );
}
