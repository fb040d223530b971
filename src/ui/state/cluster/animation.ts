// Hooks for animating messages in the cluster picture. React decides which messages are drawn, and these hooks set their
// positions in every animation frame, without a render.

import { useLayoutEffect, useRef, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import type { Point } from '../../drawing/geometry.ts';
import { useReducedMotion } from '../../components/use-size.ts';
import { isBatching, keepSmooth } from './frame-loop.ts';
import { useFrame, useLive, useShown } from './live.ts';

/** With reduced motion, a picture is redrawn at most this often. */
const REDUCED_MOTION_MS = 250;

/** Draws after every render and, unless the user prefers reduced motion, on every frame. */
export function useMotion(draw: (now: Micros) => void): void {
  const source = useShown();
  const live = useLive();
  const isReduced = useReducedMotion();
  const drawnAt = useRef(0);
  useFrame((now, wallMs) => {
    // Never skip a frame while time is stopped, because there may be no later frame to draw the change.
    const isMoving = live.source.looking?.replaying ?? live.session.state().playing;
    if (isReduced && isMoving && wallMs - drawnAt.current < REDUCED_MOTION_MS) return;
    drawnAt.current = wallMs;
    draw(now);
  });
  useLayoutEffect(() => draw(source.shownAt()));
}

/** Calls `visibleAt` in every frame, and re-renders only when the result's `key` changes. */
export function useVisible<T extends { readonly key: string }>(
  initial: T,
  visibleAt: (now: Micros) => T,
): T {
  const [visible, setVisible] = useState(initial);
  useFrame((now) => {
    const next = visibleAt(now);
    if (next.key !== visible.key) setVisible(next);
  });
  return visible;
}

/** Mounted elements by id. `ref={parts.ref(id)}` registers an element until it unmounts. */
export class ElementMap<Part extends Element> extends Map<string, Part> {
  ref(id: string) {
    return (element: Part) => {
      this.set(id, element);
      return () => void this.delete(id);
    };
  }
}

const useElementMap = <Part extends Element>(): ElementMap<Part> =>
  useState(() => new ElementMap<Part>())[0];

export interface MessageElements {
  readonly marks: ElementMap<SVGGElement>;
  readonly trails: ElementMap<SVGPathElement>;
}

/**
 * Moves each message's mark to the position that `locate` returns, and hides the mark and its trail if there is none.
 * `decorate` then updates whatever follows the marks, such as trails and labels.
 */
export function useMessageAnimator<Position extends Point>(
  locate: (now: Micros) => ReadonlyMap<string, Position>,
  decorate: (positions: ReadonlyMap<string, Position>, parts: MessageElements, now: Micros) => void,
): MessageElements {
  const parts = { marks: useElementMap<SVGGElement>(), trails: useElementMap<SVGPathElement>() };
  useMotion((now) => {
    const positions = locate(now);
    // Under heavy load the frame loop advances time in batches, and messages do not move in between.
    if (positions.size > 0 && !isBatching()) keepSmooth();
    place(parts, positions);
    decorate(positions, parts, now);
  });
  return parts;
}

function place({ marks, trails }: MessageElements, positions: ReadonlyMap<string, Point>): void {
  for (const [id, element] of [...marks, ...trails])
    element.style.display = positions.has(id) ? '' : 'none';
  for (const [id, { x, y }] of positions)
    marks.get(id)?.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
}
