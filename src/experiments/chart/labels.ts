// Labels the lines of an experiment's chart: beside the end of each line, or in a legend if they do not fit there.

import { sum } from 'd3';
import { clippedTo, textWidth, wrapped } from '../../language/text-width.ts';
import { t } from '../../language/translate.ts';
import type { Theory } from '../experiment.ts';
import { seriesName } from './chart-words.ts';
import { spacingOf } from './columns.ts';
import {
  GUESS_LINE,
  seriesStyle,
  seriesMarker,
  theoryLine,
  theoryMarker,
} from './series-styles.ts';
import {
  lineMark,
  textMark,
  type ChartMarkStyle,
  type ChartMark,
  type Paint,
  type ChartSize,
  type ChartPoint,
} from './marks.ts';
import type { PlotData, PlottedPoint } from './plot-data.ts';

export interface ChartLabel {
  readonly name: string;
  readonly note: string;
  readonly paint: Paint;
  readonly swatch: (at: ChartPoint) => ChartMark;
  /** Returns the labeled line's value at a point, if it has one. */
  readonly valueAt: (point: PlottedPoint) => number | null | undefined;
}

export const LABELS_WIDTH = 138;
const CHART_WIDTH_MIN = 600;
const SWATCH = 24;
const SIZE = 14;
const LEGEND_SIZE = 12;
const LINE = 18;
const GAP = 8;

/** Whether to join the points with lines. Named categories are not joined, because there are no values between them. */
export const isContinuous = ({ experiment: { x } }: PlotData): boolean =>
  x.values.length > 1 && spacingOf(x) !== 'named';

export const isLine = (plotted: PlotData, { kind }: Theory): boolean =>
  kind === 'formula' && isContinuous(plotted);

const lineSwatch = ({ x, y }: ChartPoint, style: ChartMarkStyle): ChartMark =>
  lineMark({ x: x - 7, y }, { x: x + 7, y }, style);

function seriesWords(
  { experiment, measure, series }: PlotData,
  index: number,
): Pick<ChartLabel, 'name' | 'note'> {
  if (experiment.series !== null && series.length > 1)
    return { name: seriesName(experiment.series, index), note: '' };
  return measure.summary === 'share'
    ? { name: t('Measured'), note: t('with its 95% confidence interval') }
    : { name: t('Median'), note: t('80% of runs are in the band') };
}

export const guessLabel = ({ guess }: PlotData): ChartLabel => ({
  name: t('Your guess'),
  note: '',
  paint: 'ink',
  swatch: (at) => lineSwatch(at, GUESS_LINE),
  valueAt: ({ column }) => guess?.[column],
});

export function resultLabels(plotted: PlotData): ChartLabel[] {
  const series = plotted.series.map((index): ChartLabel => ({
    ...seriesWords(plotted, index),
    paint: seriesStyle(index).text,
    swatch: (at) => seriesMarker(index, at),
    valueAt: (point) => (point.series === index ? point.summary.estimate?.value : null),
  }));
  const theories = plotted.theories.map((theory, i): ChartLabel => ({
    name: theory.name,
    note: '',
    paint: 'ink',
    swatch: (at) => (isLine(plotted, theory) ? lineSwatch(at, theoryLine(i)) : theoryMarker(i, at)),
    valueAt: ({ index }) => theory.values[index],
  }));
  return [...series, ...theories];
}

const LABEL_WIDTH = LABELS_WIDTH - SWATCH - GAP;
const LINES_MAX = 3;

const linesOf = (text: string): string[] => wrapped(text, SIZE, LABEL_WIDTH - 4);

function fitsInLines(text: string): boolean {
  const lines = linesOf(text);
  return (
    lines.length <= LINES_MAX &&
    lines.every((line) => textWidth(line, SIZE, true) <= LABEL_WIDTH + 1)
  );
}

const heightOf = ({ name, note }: ChartLabel): number =>
  (linesOf(name).length + linesOf(note).length) * LINE + GAP;

export const fitBeside = (labels: readonly ChartLabel[], { width, height }: ChartSize): boolean =>
  width >= CHART_WIDTH_MIN &&
  labels.every(({ name, note }) => fitsInLines(name) && fitsInLines(note)) &&
  sum(labels, heightOf) <= height;

function labelMarks(label: ChartLabel, { x, y }: ChartPoint): ChartMark[] {
  const names = linesOf(label.name);
  const lines = [...names, ...linesOf(label.note)].map((text, i): ChartMark => {
    const isBold = i < names.length;
    const fill = isBold ? label.paint : 'muted';
    return textMark(text, { x: x + SWATCH, y: y + i * LINE }, { size: SIZE, fill, isBold });
  });
  return [label.swatch({ x: x + 8, y }), ...lines];
}

/** Places each label as close to its preferred `y` as possible, without overlapping others or passing `bottom`. */
export function labelsBeside(
  wanted: readonly { readonly label: ChartLabel; readonly y: number }[],
  left: number,
  bottom: number,
): ChartMark[] {
  const sorted = wanted.toSorted((a, b) => a.y - b.y);
  let nextY = LINE / 2;
  return sorted.flatMap(({ label, y }, i) => {
    const lowest = bottom + LINE / 2 - sum(sorted.slice(i), (each) => heightOf(each.label));
    const placed = Math.max(nextY, Math.min(y, lowest));
    nextY = placed + heightOf(label);
    return labelMarks(label, { x: left + GAP, y: placed });
  });
}

/** Lays out the labels as a legend, in rows along the top of the chart. */
export function legendOf(
  labels: readonly ChartLabel[],
  width: number,
): { marks: ChartMark[]; height: number } {
  let x = 0;
  let y = LINE / 2;
  const marks = labels.flatMap(({ name, note, paint, swatch }): ChartMark[] => {
    const words = note === '' ? name : t('{name} ({note})', { name, note });
    const lines = wrapped(words, LEGEND_SIZE, width - SWATCH);
    const needed = Math.min(width, SWATCH + textWidth(words, LEGEND_SIZE));
    if (x > 0 && x + needed > width) {
      x = 0;
      y += LINE;
    }
    const start = { x, y };
    x += needed + 2 * GAP;
    y += Math.max(0, lines.length - 1) * LINE;
    const texts = lines.map((line, i): ChartMark => ({
      kind: 'text',
      x: start.x + SWATCH,
      y: start.y + i * LINE,
      text: clippedTo(line, LEGEND_SIZE, width - SWATCH),
      size: LEGEND_SIZE,
      fill: paint,
    }));
    return [swatch({ x: start.x + 9, y: start.y }), ...texts];
  });
  return { marks, height: y + LINE / 2 };
}
