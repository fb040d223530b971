// A pill in a diagram that the user drags, or moves with the arrow keys, between discrete values. With only two values,
// it is a switch that toggles on a click, Enter or Space.

import { least } from 'd3';
import { useRef, useState, type HTMLAttributes, type KeyboardEvent, type ReactNode } from 'react';
import { textWidth } from '../../language/text-width.ts';
import { GRIP_PATH } from '../components/icon.tsx';
import { CLICK_THRESHOLD, useDrag, type DragPointer } from '../components/use-drag.ts';
import { segmentLength, type Box, type Point } from './geometry.ts';

export interface HandleState<Value> {
  /** The name by which a lesson refers to this handle. */
  readonly name?: string;
  readonly values: readonly Value[];
  /** The current value. Null means the first of `values`. */
  readonly value: Value | null;
  readonly label: (value: Value) => string;
  readonly move: (value: Value) => void;
}

export interface HandlePlacement<Value> {
  /** The handle's values, and the callback that changes the current one. */
  readonly control: HandleState<Value>;
  /** Returns the pill's center for a value, relative to the corner of its parent element. */
  readonly spot: (value: Value) => Point;
  /** If set, the pill rests here, and a value takes effect only when the user drops the pill on it or presses Enter. */
  readonly home?: Point | undefined;
  /** The accessible name, for a handle whose label does not say what it moves. */
  readonly name?: string | undefined;
}

interface HandleProps<Value> extends HandlePlacement<Value>, HTMLAttributes<HTMLElement> {
  readonly narrow: boolean;
  /** The pill is kept between 0 and this width, even if its value lies near the edge. */
  readonly within: number;
  /** How many values Page Up and Page Down move by. If omitted, those keys pass through to a presentation clicker. */
  readonly pageStep?: number;
  /** An optional text field after the label, which takes the focus. The pill is then left-aligned, because its width varies. */
  readonly field?: ReactNode;
}

export const handleSize = (label: string, narrow: boolean) => ({
  width: textWidth(label, narrow ? 14 : 16, true) + (narrow ? 36 : 48),
  height: narrow ? 32 : 38,
});

/** Returns the pill's box at its current value, clamped horizontally between 0 and `within`. */
export function handleBox<Value>(
  { control, spot }: HandlePlacement<Value>,
  narrow: boolean,
  within: number,
): Box {
  const value = control.value ?? (control.values[0] as Value);
  const point = spot(value);
  const { width, height } = handleSize(control.label(value), narrow);
  const x = Math.max(2, Math.min(point.x - width / 2, within - width - 2));
  return { x, y: point.y - height / 2, width, height };
}

/** Returns the pointer's position within the dragged element's parent, in drawing units. */
function pointOf({ currentTarget, clientX, clientY }: Omit<DragPointer, 'hasMoved'>): Point {
  const parent = currentTarget.parentElement ?? currentTarget;
  const { x, y, width } = parent.getBoundingClientRect();
  const scale = width / parent.clientWidth;
  return { x: (clientX - x) / scale, y: (clientY - y) / scale };
}

/** `useDrag` options for an item dragged from `start`. They call `goTo` with the index of the nearest snap point. */
export const dragAmong = (start: Point, spotsOf: () => Point[], goTo: (index: number) => void) => ({
  onStart: (press: Omit<DragPointer, 'hasMoved'>) => ({
    start,
    pressed: pointOf(press),
    spots: spotsOf(),
  }),
  onMove(pointer: DragPointer, drag: { start: Point; pressed: Point; spots: Point[] }): void {
    const { x, y } = pointOf(pointer);
    const to = { x: drag.start.x + x - drag.pressed.x, y: drag.start.y + y - drag.pressed.y };
    // The diagram may rescale during a drag, so keep the original snap points unless their number has changed.
    const currentSpots = spotsOf();
    const spots = currentSpots.length === drag.spots.length ? drag.spots : currentSpots;
    goTo(least(spots.keys(), (i) => segmentLength({ from: spots[i] ?? to, to })) ?? 0);
  },
});

export function Handle<Value>(props: HandleProps<Value>): ReactNode {
  const { control, spot, home, name, narrow, within, pageStep = 0, field, ...rest } = props;
  const { values } = control;
  const [pending, setPending] = useState<number | null>(null);
  // The index of the value that the pill is on, or null while it rests at `home`.
  const at = home === undefined ? Math.max(0, values.indexOf(control.value as Value)) : pending;
  const value = values[at ?? 0] as Value;
  const point = at === null && home !== undefined ? home : spot(value);
  const label = control.label(value);
  const goTo = (index: number): void => {
    if (home !== undefined) setPending(index < values.length ? index : null);
    else if (index !== at) control.move(values[index] as Value);
  };
  const drop = (): void => {
    if (pending !== null) control.move(value);
    setPending(null);
  };
  const isSlider = field === undefined;
  const isSwitch = isSlider && home === undefined && values.length === 2;
  const toggle = (): void => goTo(at === 0 ? 1 : 0);
  const wasDragged = useRef(false);
  const onPointerDown = useDrag({
    ...dragAmong(point, () => [...values.map(spot), ...(home === undefined ? [] : [home])], goTo),
    // Use a threshold so that a click still toggles a switch or places a field's caret. A horizontal drag in a field
    // selects text.
    threshold: isSwitch || !isSlider ? CLICK_THRESHOLD : 0,
    ...(!isSlider && { axis: 'y' }),
    onRelease: ({ hasMoved }) => {
      wasDragged.current = hasMoved;
      drop();
    },
    onEnd: () => setPending(null),
  });
  // Toggle on click rather than on release, or the pill would move away and the click would hit the track below it.
  const onClick = (): void => {
    if (isSwitch && !wasDragged.current) toggle();
    wasDragged.current = false;
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    rest.onKeyDown?.(event);
    if (event.defaultPrevented) return;
    // Reverse the vertical keys if the values run from top to bottom, so that Down moves the handle down.
    const upStep = spot(values.at(-1) as Value).y > (home ?? spot(values[0] as Value)).y ? -1 : 1;
    const step = {
      ArrowUp: upStep,
      ArrowDown: -upStep,
      PageUp: upStep * pageStep,
      PageDown: -upStep * pageStep,
      ...(isSlider && { ArrowRight: 1, ArrowLeft: -1, End: Infinity, Home: -Infinity }),
    }[event.key];
    const isPress = event.key === 'Enter' || event.key === ' ';
    if (step) goTo(Math.max(0, Math.min((at ?? -1) + step, values.length - 1)));
    else if (isPress && isSwitch) toggle();
    else if (isPress && home !== undefined) drop();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const { x, width } = handleBox(
    { control: { ...control, value }, spot: () => point },
    narrow,
    within,
  );
  const horizontal = isSlider ? { left: x, width } : { left: point.x, maxWidth: within - point.x };
  const Tag = isSlider ? 'div' : 'label';
  return (
    <Tag
      {...(isSlider && {
        role: 'slider',
        tabIndex: 0,
        'aria-label': name ?? label,
        'aria-valuemin': 0,
        'aria-valuemax': values.length - 1,
        'aria-valuenow': at ?? 0,
        'aria-valuetext': label,
      })}
      {...rest}
      className="picture-pill picture-handle"
      style={{ ...horizontal, top: point.y }}
      data-handle={control.name}
      data-narrow={narrow || undefined}
      onPointerDown={onPointerDown}
      onClick={onClick}
      onKeyDown={onKeyDown}
      onBlur={() => setPending(null)}
    >
      <svg viewBox="0 0 8 14" aria-hidden="true">
        <path d={GRIP_PATH} />
      </svg>
      {label}
      {field}
    </Tag>
  );
}
