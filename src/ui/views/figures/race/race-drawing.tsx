// Draws the figure Race.

import type { RaceFacts } from '../../../../projections/figures/race/race-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function RaceDrawing({ room }: DrawingProps<RaceFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
