// Draws the figure Logs.

import type { LogsFacts } from '../../../../projections/figures/logs/logs-figure.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Sheet } from '../kit/sheet.tsx';

export function LogsDrawing({ room }: DrawingProps<LogsFacts>) {
  return <Sheet width={room.width} height={room.height} />;
}
