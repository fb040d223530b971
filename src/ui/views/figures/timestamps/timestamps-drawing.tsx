// Draws the figure Timestamps.

import type { TimestampsFacts } from '../../../../projections/figures/timestamps/timestamps-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function TimestampsDrawing({ room }: DrawingProps<TimestampsFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
