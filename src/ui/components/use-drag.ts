// Follows a drag by mouse, pen or finger, from the press of the primary button to its release. An element that a finger
// may drag also needs `touch-action` in its styles, or the browser scrolls instead and cancels the drag.

import { useEffect, useLayoutEffect, useRef, type PointerEvent as PressEvent } from 'react';

/** A movement shorter than this many pixels counts as a click, because a finger never holds quite still. */
export const CLICK_THRESHOLD = 6;

type Place = Pick<MouseEvent, 'x' | 'y'>;

export const isStill = (from: Place, to: Place): boolean =>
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
  /** Until the pointer has moved this many pixels, the press is left to be a click, and `onMove` is not called. */
  readonly threshold?: number;
  /** Only movement along this axis counts toward the threshold. */
  readonly axis?: 'x' | 'y';
  /** False lets the elements under the pointer keep getting its events. */
  readonly captures?: boolean;
  /** Returns what the other callbacks need to know about this press, or null to ignore it. Aborting cancels the drag. */
  readonly onStart?: (event: PressEvent<E>, gesture: AbortController) => State | null;
  readonly onMove: (pointer: DragPointer<E>, state: State) => void;
  /** Not called if the drag is canceled. */
  readonly onRelease?: (pointer: DragPointer<E>, state: State) => void;
  /** Called last, whether the drag was released or canceled. */
  readonly onEnd?: () => void;
}

/** Returns the handler for `onPointerDown`. A drag always calls the callbacks of the latest render. */
export function useDrag<E extends Element = Element, State = void>(
  options: DragOptions<E, State>,
): (event: PressEvent<E>) => void {
  const latest = useRef(options);
  useLayoutEffect(() => void (latest.current = options));
  const current = useRef<AbortController>(null);
  useEffect(() => () => current.current?.abort(), []);
  return (press) => {
    if (press.button !== 0) return;
    const { threshold = 0, axis, captures = true } = options;
    const { currentTarget, pointerId } = press;
    current.current?.abort();
    const gesture = (current.current = new AbortController());
    const state = options.onStart?.(press, gesture) as State | null;
    if (state === null) return;
    const { signal } = gesture;
    signal.addEventListener('abort', () => latest.current.onEnd?.());
    // Capturing also sends the click to this element, so it waits until the press cannot be a click on a child.
    const capture = (): void => {
      if (captures && currentTarget.isConnected) currentTarget.setPointerCapture(pointerId);
    };
    if (threshold === 0) capture();
    let hasMoved = false;
    const follow = (event: PointerEvent): void => {
      if (event.pointerId !== pointerId) return;
      const { type, buttons, target, clientX, clientY } = event;
      const dx = axis === 'y' ? 0 : clientX - press.clientX;
      const dy = axis === 'x' ? 0 : clientY - press.clientY;
      if (type === 'pointermove') hasMoved ||= Math.hypot(dx, dy) >= threshold;
      const pointer = { currentTarget, target, clientX, clientY, hasMoved };
      if (type === 'pointerup') latest.current.onRelease?.(pointer, state);
      // A move with no button down means that the release went elsewhere, such as to a context menu.
      if (type !== 'pointermove' || buttons === 0) return gesture.abort();
      if (!hasMoved) return;
      capture();
      latest.current.onMove(pointer, state);
    };
    for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const)
      addEventListener(type, follow, { signal, capture: true });
  };
}
