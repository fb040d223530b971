// Hooks for an element's size, media queries and the window's responsive breakpoints.

import { useLayoutEffect, useRef, useState, useSyncExternalStore, type RefObject } from 'react';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The element's inner size in CSS pixels, or null until it has been measured. */
export function useSize<T extends Element>(): [RefObject<T | null>, Size | null] {
  const ref = useRef<T>(null);
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element;
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}

/** Whether the user prefers reduced motion. */
// Untranslated: this is a media query.
export const useReducedMotion = (): boolean => useMedia('(prefers-reduced-motion: reduce)');

/** Whether a media query matches. The query must stay the same from render to render. */
export function useMedia(query: string): boolean {
  const [media] = useState(() => matchMedia(query));
  return useSyncExternalStore(
    (listener) => {
      media.addEventListener('change', listener);
      return () => media.removeEventListener('change', listener);
    },
    () => media.matches,
  );
}

let fontScale = 1;

/** Enlarges all text, for a projector. Call this before anything renders. */
export function enlargeType(scale: number): void {
  fontScale = scale;
  document.documentElement.style.setProperty('--type', String(scale));
}

/** The font scale, which is 1 unless it was enlarged for a projector. */
export const typeScale = (): number => fontScale;

/** Whether the window is as narrow as a phone. It is false where there is no window. */
export const isPhoneNow = (): boolean => globalThis.innerWidth / fontScale < 900;

/** The responsive breakpoints, measured relative to the font scale. */
function kindNow() {
  const width = innerWidth / fontScale;
  const height = innerHeight / fontScale;
  return {
    phone: isPhoneNow(),
    /** Whether to draw the course map vertically, because its four chapters do not fit side by side. */
    verticalRoad: width < 1240,
    /** Whether bars use short labels and columns drop their margins. */
    narrow: width < 1240,
    /** Whether a lesson's text, picture and events fit side by side. */
    threeColumns: width >= 1400,
    /** Whether the window is so short that the timeline omits its axis. */
    low: height < 720,
    /** Whether the side panel is too short to show both the inspector and the legend. */
    lowPanel: height < 900,
  };
}

export type ScreenKind = ReturnType<typeof kindNow>;

/** Returns the current breakpoints, and rerenders only when the window crosses one. */
export function useScreenKind(): ScreenKind {
  const kind = useSyncExternalStore(
    (listener) => {
      addEventListener('resize', listener);
      return () => removeEventListener('resize', listener);
    },
    () => JSON.stringify(kindNow()),
  );
  return JSON.parse(kind) as ScreenKind;
}
