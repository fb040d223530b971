// What a sentence and its picture share: the thing that is being pointed at, and the hue that each mark has.

import { create } from 'zustand';
import type { Hue } from '../../../projections/pictures/figures/kit/figure.ts';

interface Marks {
  /** The highlight under the pointer, such as `entry:7`. */
  readonly lit: string | null;
  /** The figure on the screen sets these, by highlight. Every other mark is ink. */
  readonly hues: Readonly<Record<string, Hue>>;
}

export const useMarks = create<Marks>()(() => ({ lit: null, hues: {} }));

/** The handlers with which an element lights up everything that wears its mark. */
export const lighting = (ref: string) => ({
  onPointerEnter: () => useMarks.setState({ lit: ref }),
  onPointerLeave: () => useMarks.setState({ lit: null }),
});
