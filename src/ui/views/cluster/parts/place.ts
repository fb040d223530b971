// Turns boxes into styles, and names into attributes.

import type { CSSProperties } from 'react';
import type { Box, Point } from '../../../drawing/geometry.ts';

/** `origin` is the corner of the positioned element around it. */
export const styleOf = ({ x, y, width, height }: Box, origin?: Point): CSSProperties => ({
  left: x - (origin?.x ?? 0),
  top: y - (origin?.y ?? 0),
  width,
  height,
});

/** The value of `data-names`, by which a lesson points at a thing. A name with a space would be read as two. */
export const namesOf = (...names: readonly (string | false)[]): string =>
  names.filter((name) => name !== false && !/\s/.test(name)).join(' ');
