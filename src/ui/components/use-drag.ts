// A hook that tracks a mouse, pen or touch drag from press to release. An element that can be dragged by touch also needs
// a `touch-action` style, or the browser scrolls instead and cancels the drag.

import { useEffect, useLayoutEffect, useRef, type PointerEvent as PressEvent } from 'react';

/** A movement shorter than this many pixels counts as a click, because a finger never holds quite still. */
export const CLICK_THRESHOLD = 6;

type Position = Pick<MouseEvent, 'x' | 'y'>;

export const isStill = (from: Position, to: Position): boolean =>
  Math.hypot(to.x - from.x, to.y - from.y) < CLICK_THRESHOLD;

export interface DragPointer<E extends Element = Element> {
  /** The element whose `onPointerDown` started the drag. */
  readonly currentTarget: E;
  readonly target: EventTarget | null;
  readonly clientX: number;
  readonly clientY: number;
  /** False until the pointer has passed the threshold. */
  readonly hasMoved: boolean;
}

interface DragOptions<E extends Element, State> {
  /** The distance in pixels that the pointer must move before the press becomes a drag and `onMove` is called. */
  readonly threshold?: number;
  /** Only movement along this axis counts toward the threshold. */
  readonly axis?: 'x' | 'y';
  /** Whether to capture the pointer. If false, the elements under it keep receiving its events. */
  readonly captures?: boolean;
  /** Returns the drag's state for the other callbacks, or null to ignore the press. Aborting `gesture` cancels the drag. */
  readonly onStart?: (event: PressEvent<E>, gesture: AbortController) => State | null;
  readonly onMove: (pointer: DragPointer<E>, state: State) => void;
  /** Not called if the drag is canceled. */
  readonly onRelease?: (pointer: DragPointer<E>, state: State) => void;
  /** Called last, whether the drag was released or canceled. */
  readonly onEnd?: () => void;
}

/** Returns the handler for `onPointerDown`. A drag always uses the callbacks from the latest render. */
export function useDrag<E extends Element = Element, State = void>(
  options: DragOptions<E, State>,
): (event: PressEvent<E>) => void {
  const latest = useRef(options);
  useLayoutEffect(() => void (latest.current = options));
  const active = useRef<AbortController>(null);
  useEffect(() => () => active.current?.abort(), []);
  return (press) => {
    if (press.button !== 0) return;
    const { threshold = 0, axis, captures = true } = options;
    const { currentTarget, pointerId } = press;
    active.current?.abort();
    const gesture = (active.current = new AbortController());
    const state = options.onStart?.(press, gesture) as State | null;
    if (state === null) return;
    const { signal } = gesture;
    signal.addEventListener('abort', () => latest.current.onEnd?.());
    // Capture the pointer only once the press is a drag, because capturing would steal the click from a child element.
    const capture = (): void => {
      if (captures && currentTarget.isConnected) currentTarget.setPointerCapture(pointerId);
    };
    if (threshold === 0) capture();
    let hasMoved = false;
    const onPointer = (event: PointerEvent): void => {
      if (event.pointerId !== pointerId) return;
      const { type, buttons, target, clientX, clientY } = event;
      const dx = axis === 'y' ? 0 : clientX - press.clientX;
      const dy = axis === 'x' ? 0 : clientY - press.clientY;
      if (type === 'pointermove') hasMoved ||= Math.hypot(dx, dy) >= threshold;
      const pointer = { currentTarget, target, clientX, clientY, hasMoved };
      if (type === 'pointerup') latest.current.onRelease?.(pointer, state);
      // A move with no button held means that something else, such as a context menu, received the release.
      if (type !== 'pointermove' || buttons === 0) return gesture.abort();
      if (!hasMoved) return;
      capture();
      latest.current.onMove(pointer, state);
    };
    for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const)
      addEventListener(type, onPointer, { signal, capture: true });
  };
}
