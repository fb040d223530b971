// Draws the figure Merge.

import type { MergeFacts } from '../../../../projections/figures/merge/merge-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function MergeDrawing({ room }: DrawingProps<MergeFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
