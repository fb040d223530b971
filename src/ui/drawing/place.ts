// Places on a drawing as styles. Its units grow with the type.

import type { CSSProperties } from 'react';
import type { Box } from './geometry.ts';

// Untranslated: it is CSS.
export const px = (value: number): string => `calc(${value} * var(--px))`;

export const placeOf = ({ x, y, width, height }: Box): CSSProperties => ({
  left: px(x),
  top: px(y),
  width: px(width),
  height: px(height),
});
