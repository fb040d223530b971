// Hooks for animating messages in the cluster picture. React decides which messages are drawn, and these hooks set their
// positions in every animation frame, without a render.

import { useLayoutEffect, useRef, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import type { Point } from '../../drawing/geometry.ts';
import { useReducedMotion } from '../../components/use-size.ts';
import { isStriding, keepSmooth } from './frame-loop.ts';
import { useFrame, useLive, useShown } from './live.ts';

/** With reduced motion, a picture is redrawn at most this often. */
const CALM_MS = 250;

/** Draws after every render, and in every frame unless the reader prefers reduced motion. */
export function useMotion(draw: (now: Micros) => void): void {
  const source = useShown();
  const live = useLive();
  const calm = useReducedMotion();
  const drawnAt = useRef(0);
  useFrame((now, wallMs) => {
    // Never skip a frame while time is stopped, because no later frame would make up for it.
    const isMoving = live.source.looking?.replaying ?? live.session.state().playing;
    if (calm && isMoving && wallMs - drawnAt.current < CALM_MS) return;
    drawnAt.current = wallMs;
    draw(now);
  });
  useLayoutEffect(() => draw(source.shownAt()));
}

/** Calls `visibleAt` in every frame, and re-renders only when the result's `key` changes. */
export function useVisible<T extends { readonly key: string }>(
  nothing: T,
  visibleAt: (now: Micros) => T,
): T {
  const [visible, setVisible] = useState(nothing);
  useFrame((now) => {
    const next = visibleAt(now);
    if (next.key !== visible.key) setVisible(next);
  });
  return visible;
}

/** Mounted elements by id. `ref={parts.ref(id)}` keeps an element here until it unmounts. */
export class Parts<Part extends Element> extends Map<string, Part> {
  ref(id: string) {
    return (element: Part) => {
      this.set(id, element);
      return () => void this.delete(id);
    };
  }
}

export const useParts = <Part extends Element>(): Parts<Part> =>
  useState(() => new Parts<Part>())[0];

export interface MessageParts {
  readonly marks: Parts<SVGGElement>;
  readonly trails: Parts<SVGPathElement>;
}

/**
 * Moves each message's mark to the position that `locate` returns, and hides the mark and its trail if there is none.
 * `decorate` then updates whatever follows the marks, such as trails and labels.
 */
export function useMessageAnimator<Spot extends Point>(
  locate: (now: Micros) => ReadonlyMap<string, Spot>,
  decorate: (spots: ReadonlyMap<string, Spot>, parts: MessageParts, now: Micros) => void,
): MessageParts {
  const parts = { marks: useParts<SVGGElement>(), trails: useParts<SVGPathElement>() };
  useMotion((now) => {
    const spots = locate(now);
    // In batch mode, time and messages do not move between batches.
    if (spots.size > 0 && !isStriding()) keepSmooth();
    place(parts, spots);
    decorate(spots, parts, now);
  });
  return parts;
}

function place({ marks, trails }: MessageParts, spots: ReadonlyMap<string, Point>): void {
  for (const [id, element] of [...marks, ...trails])
    element.style.display = spots.has(id) ? '' : 'none';
  for (const [id, { x, y }] of spots)
    marks.get(id)?.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
}
