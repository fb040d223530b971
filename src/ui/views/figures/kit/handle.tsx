// The one kind of thing to hold: a pill with a grip. Pointer, finger and arrow keys move it from one value to the next.
// With only two values it is a switch, which a click, Enter or Space flips.

import { least } from 'd3';
import { useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { GRIP_PATH } from '../../../components/icon.tsx';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType, type Held } from './drawing.ts';
import { Label } from './sheet.tsx';

interface HandleProps {
  readonly held: Held;
  /** Where the pill's middle is for a value. */
  readonly spot: (value: HandleValue) => Point;
  readonly narrow: boolean;
  /** The pill stays between 0 and this width, even where its spot is near the edge. */
  readonly within: number;
  /** The pill rests at `home`, and gives its value only when it is dropped on a spot or Enter is pressed. */
  readonly home?: Point;
  /** What screen readers call it, where its label does not say what it moves. */
  readonly name?: string;
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  End: Infinity,
  Home: -Infinity,
};

export const handleSize = (label: string, narrow: boolean) => ({
  width: textWidth(label, leastType(narrow) + 2, true) + (narrow ? 36 : 48),
  height: narrow ? 32 : 38,
});

/** The box of a pill whose spot is this point. It stays between 0 and `within`. */
export function handleBox(label: string, point: Point, narrow: boolean, within: number): Box {
  const { width, height } = handleSize(label, narrow);
  const x = Math.max(2, Math.min(point.x - width / 2, within - width - 2));
  return { x, y: point.y - height / 2, width, height };
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent<SVGGElement>): Point {
  const toSheet = currentTarget.ownerSVGElement?.getScreenCTM()?.inverse();
  return new DOMPoint(clientX, clientY).matrixTransform(toSheet);
}

const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** A press that strays no farther than this is a click, because a finger never holds quite still. */
const CLICK_SLACK = 6;

export function Handle({ held, spot, narrow, within, home, name }: HandleProps) {
  const { values } = held;
  // The figure may rescale during a drag, so the spots stay as they were when it began.
  const drag = useRef<{ pressed: Point; offset: Point; spots: readonly Point[] } | null>(null);
  const wasDragged = useRef(false);
  const [aim, setAim] = useState<number | null>(null);
  const at = home === undefined ? Math.max(0, values.indexOf(held.value ?? '')) : aim;
  const value = values[at ?? 0] ?? '';
  const point = at === null && home !== undefined ? home : spot(value);
  const label = held.label(value);
  const { x, y, width, height } = handleBox(label, point, narrow, within);
  const go = (index: number | null): void => {
    if (home !== undefined) setAim(index);
    else if (index !== null && index !== at) held.move(values[index] ?? '');
  };
  const isSwitch = home === undefined && values.length === 2;
  const flip = (): void => go(at === 0 ? 1 : 0);
  // A tap's click comes after the finger has lifted. Had the pill moved by then, the click would hit the track below it.
  const onClick = (): void => {
    if (isSwitch && !wasDragged.current) flip();
  };
  const drop = (): void => {
    drag.current = null;
    if (aim !== null) held.move(value);
    setAim(null);
  };
  const onPointerDown = (event: PointerEvent<SVGGElement>): void => {
    const pressed = pointOf(event);
    const offset = { x: point.x - pressed.x, y: point.y - pressed.y };
    const spots = [...values.map(spot), ...(home === undefined ? [] : [home])];
    drag.current = { pressed, offset, spots };
    wasDragged.current = false;
    event.currentTarget.setPointerCapture(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent<SVGGElement>): void => {
    if (drag.current === null) return;
    const { pressed, offset, spots } = drag.current;
    const pointer = pointOf(event);
    if (apart(pointer, pressed) > CLICK_SLACK) wasDragged.current = true;
    if (isSwitch && !wasDragged.current) return;
    const wanted = { x: pointer.x + offset.x, y: pointer.y + offset.y };
    const index = least(spots.keys(), (i) => apart(spots[i] ?? wanted, wanted)) ?? 0;
    go(index < values.length ? index : null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [first = point, last = point] = [values[0], values.at(-1)].map((each) =>
      spot(each ?? ''),
    );
    // Where the values run down the figure, the arrow that points down leads to the next one.
    const isDownward = last.y > (home ?? first).y && /^Arrow(?:Up|Down)$/.test(event.key);
    const step = (STEPS[event.key] ?? 0) * (isDownward ? -1 : 1);
    if (step !== 0) go(Math.max(0, Math.min((at ?? -1) + step, values.length - 1)));
    else if (event.key !== 'Enter' && event.key !== ' ') return;
    else if (isSwitch) flip();
    else drop();
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <g
      className="figure-handle"
      transform={`translate(${x} ${y})`}
      role="slider"
      tabIndex={0}
      aria-label={name ?? label}
      aria-valuemin={0}
      aria-valuemax={values.length - 1}
      aria-valuenow={at ?? 0}
      aria-valuetext={label}
      data-handle={held.name}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={drop}
      onClick={onClick}
      onPointerCancel={() => {
        drag.current = null;
        setAim(null);
      }}
      onKeyDown={onKeyDown}
      onBlur={() => setAim(null)}
    >
      <rect className="figure-reach" y={(height - 44) / 2} width={width} height={44} />
      <rect width={width} height={height} rx={height / 2} />
      <path transform={`translate(${narrow ? 10 : 14} ${height / 2 - 7})`} d={GRIP_PATH} />
      <Label x={narrow ? 25 : 33} y={height / 2} size={leastType(narrow) + 2} weight={600}>
        {label}
      </Label>
    </g>
  );
}

/** The height of a `Track`. */
export const TRACK = 48;

/** A handle that has no place in the figure runs along a line with a stop for each value. */
export function Track({ held, width, narrow }: { held: Held; width: number; narrow: boolean }) {
  const widest = Math.max(
    ...held.values.map((value) => handleSize(held.label(value), narrow).width),
  );
  // The pill must not cover the stop at the other end, even if there are only two.
  const wanted = Math.max(widest / 2 + 60, 90 * (held.values.length - 1));
  const length = Math.max(60, Math.min(width - widest - 4, wanted));
  const xOf = (i: number): number =>
    (width - length) / 2 + (length * i) / Math.max(1, held.values.length - 1);
  const y = TRACK / 2;
  return (
    <svg className="figure-sheet" width={width} height={TRACK} role="presentation">
      <g className="figure-track" aria-hidden="true">
        <line x1={xOf(0)} x2={xOf(held.values.length - 1)} y1={y} y2={y} />
        {held.values.map((value, i) => (
          <circle key={value} cx={xOf(i)} cy={y} r={6} onClick={() => held.move(value)} />
        ))}
      </g>
      <Handle
        held={held}
        spot={(value) => ({ x: xOf(held.values.indexOf(value)), y })}
        narrow={narrow}
        within={width}
      />
    </svg>
  );
}
