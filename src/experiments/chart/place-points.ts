// Positions each point of an experiment within its column of the chart.

import type { Axes } from './axes.ts';
import type { ChartColumn } from './columns.ts';
import { isContinuous } from './labels.ts';
import { MARKER_RADIUS } from './series-styles.ts';
import type { ChartPoint } from './marks.ts';
import type { PlotData, PlottedPoint } from './plot-data.ts';

export type ColumnSlot = Pick<ChartColumn, 'x' | 'spreadWidth'>;

/** A point with its position. Series joined by lines share the column's `x`, to keep it accurate. Others sit side by side. */
export interface PlacedPoint extends PlottedPoint, ColumnSlot {
  /** The part of the column that belongs to this point alone. */
  readonly lane: ColumnSlot;
  /** The position of the marker for the median or proportion. Markers that would overlap are moved apart. */
  readonly marker: ChartPoint | null;
}

/** Returns the points from left to right. */
export function placePoints(plotted: PlotData, { columns, value }: Axes): PlacedPoint[] {
  const sharesColumn = isContinuous(plotted);
  const heightOf = ({ summary }: PlottedPoint): number | null =>
    summary.estimate && value.y(summary.estimate.value);
  return columns.flatMap((column) => {
    const points = plotted.points.filter((point) => point.column === column.index);
    const width = column.spreadWidth / points.length;
    const spreadX = (all: readonly PlottedPoint[], point: PlottedPoint, step: number): number =>
      column.x + (all.indexOf(point) - (all.length - 1) / 2) * step;
    return points.map((point) => {
      const lane: ColumnSlot = {
        x: spreadX(points, point, width),
        spreadWidth: points.length > 1 ? width * 0.85 : width,
      };
      const { x, spreadWidth } = sharesColumn ? column : lane;
      const y = heightOf(point);
      if (y === null) return { ...point, x, spreadWidth, lane, marker: null };
      const close = points.filter(
        (other) => Math.abs((heightOf(other) ?? Infinity) - y) < MARKER_RADIUS,
      );
      const markerX = spreadX(close, point, Math.min(width, 2 * MARKER_RADIUS));
      return { ...point, x, spreadWidth, lane, marker: { x: sharesColumn ? markerX : x, y } };
    });
  });
}
