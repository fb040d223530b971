// Links a lesson's text to its picture, by tracking which highlight (mark) is hovered and each one's color.

import { create } from 'zustand';
import type { Hue } from '../../../projections/pictures/figures/kit/figure.ts';

interface Marks {
  /** The highlight under the pointer, such as `entry:7`. */
  readonly hovered: string | null;
  /** The color of each highlight, set by the figure on screen. Other marks use the default ink color. */
  readonly hues: Readonly<Record<string, Hue>>;
}

export const useMarks = create<Marks>()(() => ({ hovered: null, hues: {} }));

/** Pointer handlers that highlight everything with this mark while the element is hovered. */
export const highlightOnHover = (ref: string) => ({
  onPointerEnter: () => useMarks.setState({ hovered: ref }),
  onPointerLeave: () => useMarks.setState({ hovered: null }),
});
