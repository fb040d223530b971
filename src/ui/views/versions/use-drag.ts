// Pulls something along the axis: the read line on a desk, the axis under it on a phone.

import { useRef, type PointerEvent } from 'react';
import { typeScale } from '../../components/use-size.ts';

/** A hand trembles. */
const STILL = 3;

/** `begin` says what is held, as a number; `pull` gets it with the distance in units of the drawing. */
export function useDrag(begin: () => number, pull: (held: number, distance: number) => void) {
  const grip = useRef<{ held: number; x: number; moves: boolean } | null>(null);
  const end = () => {
    grip.current = null;
  };
  return {
    onPointerDown: (event: PointerEvent) => {
      if (event.button === 0) grip.current = { held: begin(), x: event.clientX, moves: false };
    },
    onPointerMove: (event: PointerEvent) => {
      const held = grip.current;
      if (held === null) return;
      const distance = event.clientX - held.x;
      if (!held.moves && Math.abs(distance) < STILL) return;
      // Only now: a press that does not move is a click on what is below.
      if (!held.moves) event.currentTarget.setPointerCapture(event.pointerId);
      held.moves = true;
      pull(held.held, distance / typeScale());
    },
    onPointerUp: end,
    onPointerCancel: end,
  };
}
