// Assembles an experiment's chart for a given size.

import { axesOf, axisMarks, type Axes } from './axes.ts';
import { bandMarks, guessMarks, seriesLines, theoryLines, theoryMarkers } from './curves.ts';
import { dotMarks, dotsOf, type Dot } from './dots.ts';
import { guessLabel, isContinuous, labelsBeside, legendOf, resultLabels } from './labels.ts';
import { seriesMarker } from './series-styles.ts';
import type { Drawing, ChartMark, ChartSize } from './marks.ts';
import { placePoints, type PlacedPoint } from './place-points.ts';
import type { PlotData } from './plot-data.ts';

export interface Chart extends Drawing {
  readonly axes: Axes;
  readonly points: readonly PlacedPoint[];
  readonly dots: readonly Dot[];
}

function labelMarks(plotted: PlotData, points: readonly PlacedPoint[], axes: Axes): ChartMark[] {
  const labels = resultLabels(plotted);
  if (plotted.guess !== null) labels.push(guessLabel(plotted));
  if (axes.hasLegend) return legendOf(labels, axes.width).marks;
  const wanted = labels.flatMap((label) => {
    const last = points.map(label.valueAt).findLast((value) => typeof value === 'number');
    return last === undefined ? [] : { label, y: axes.value.y(last) };
  });
  return labelsBeside(wanted, axes.right, axes.base);
}

export function experimentChart(plotted: PlotData, size: ChartSize): Chart {
  const axes = axesOf(plotted, size);
  const points = placePoints(plotted, axes);
  const dots = dotsOf(plotted, points, axes);
  const guessed = points.filter(({ series }) => series === 0);
  const guess = plotted.guess === null ? [] : guessMarks(plotted.guess, guessed, axes);
  const results = [
    ...bandMarks(plotted, points, axes),
    ...theoryLines(plotted, points, axes),
    ...dotMarks(dots),
    ...(isContinuous(plotted) ? seriesLines(plotted, points) : []),
    ...points.flatMap(({ series, marker }) =>
      marker === null ? [] : [seriesMarker(series, marker)],
    ),
    ...theoryMarkers(plotted, points, axes),
    ...labelMarks(plotted, points, axes),
  ];
  const marks = [...axisMarks(plotted, axes), ...guess, ...(dots.length === 0 ? [] : results)];
  return { ...size, marks, axes, points, dots };
}
