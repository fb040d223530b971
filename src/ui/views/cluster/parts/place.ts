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

/** Builds the space-separated `data-names` attribute that lessons highlight by. Names that contain a space are dropped. */
export const namesOf = (...names: readonly (string | false)[]): string =>
  names.filter((name) => name !== false && !/\s/.test(name)).join(' ');
