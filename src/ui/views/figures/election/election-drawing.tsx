// Draws the figure Election.

import type { ElectionFacts } from '../../../../projections/figures/election/election-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function ElectionDrawing({ room }: DrawingProps<ElectionFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
