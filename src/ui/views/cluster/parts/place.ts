// Converts layout boxes into CSS styles, and highlight names into attributes.

import type { CSSProperties } from 'react';
import type { Box, Point } from '../../../drawing/geometry.ts';

/** `origin` is the corner of the enclosing positioned element. */
export const styleOf = ({ x, y, width, height }: Box, origin?: Point): CSSProperties => ({
  left: x - (origin?.x ?? 0),
  top: y - (origin?.y ?? 0),
  width,
  height,
});

/**
 * Builds the `data-names` attribute, by which lessons highlight an entity. It is space-separated, so names containing a
 * space are dropped.
 */
export const namesOf = (...names: readonly (string | false)[]): string =>
  names.filter((name) => name !== false && !/\s/.test(name)).join(' ');
