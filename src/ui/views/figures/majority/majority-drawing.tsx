// Draws the figure Majority.

import type { MajorityFacts } from '../../../../projections/figures/majority/majority-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function MajorityDrawing({ room }: DrawingProps<MajorityFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
