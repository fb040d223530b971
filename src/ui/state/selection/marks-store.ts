// Links a lesson's text to its picture, by tracking which highlight (mark) is hovered and each one's color.

import { create } from 'zustand';
import type { Hue } from '../../../projections/pictures/figures/kit/figure.ts';

interface Marks {
  /** The highlight under the pointer, such as `entry:7`. */
  readonly lit: string | null;
  /** The color of each highlight, set by the figure on screen. Other marks use the default ink color. */
  readonly hues: Readonly<Record<string, Hue>>;
}

export const useMarks = create<Marks>()(() => ({ lit: null, hues: {} }));

/** Pointer handlers that highlight everything with this mark while the element is hovered. */
export const highlightOnHover = (ref: string) => ({
  onPointerEnter: () => useMarks.setState({ lit: ref }),
  onPointerLeave: () => useMarks.setState({ lit: null }),
});
