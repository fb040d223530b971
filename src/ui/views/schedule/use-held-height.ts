// Keeps an element as tall as it was while a short placeholder replaces its text, so that nothing below it jumps.

import { useLayoutEffect, useRef, type RefObject } from 'react';

export function useHeldHeight(isHeld: boolean): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const height = useRef(0);
  useLayoutEffect(() => {
    if (ref.current === null) return;
    ref.current.style.minHeight = isHeld ? `${height.current}px` : '';
    if (!isHeld) height.current = ref.current.offsetHeight;
  });
  return ref;
}
