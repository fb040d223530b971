// Lays out and draws an experiment chart's axes, labels and strips (extra rows for runs that are off the value axis).

import { max, sum } from 'd3';
import { clippedTo, textWidth } from '../../language/text-width.ts';
import { measureWords } from '../value-words.ts';
import { STRIP_NAMES } from './chart-words.ts';
import { columnLabels, chartColumnsOf, type ChartColumn, type ColumnLabel } from './columns.ts';
import { fitBeside, guessLabel, LABELS_WIDTH, legendOf, resultLabels } from './labels.ts';
import { lineMark, textMark, type ChartMark, type ChartSize, type TextMark } from './marks.ts';
import { stripOf, type PlotData, type StripKind } from './plot-data.ts';
import { valueAxis, type ValueAxis } from './value-axis.ts';

export interface ChartStrip {
  readonly kind: StripKind;
  readonly top: number;
  readonly height: number;
}

export interface Axes extends ChartSize {
  /** The edges of the grid. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The top edge of the column labels, which sit below the plot and its extra rows. */
  readonly base: number;
  readonly textSize: number;
  readonly value: ValueAxis;
  readonly columns: readonly ChartColumn[];
  readonly columnLabels: readonly ColumnLabel[];
  readonly strips: readonly ChartStrip[];
  readonly hasLegend: boolean;
}

const NARROW = 880;
const LINE_HEIGHT = 18;
const GAP = 10;
/** The maximum combined height of the column labels and the axis title. */
const FOOTER_MAX = 72;
const TICK_WIDTH_MAX = 110;

/** Lists the strips (extra rows) needed above and below the plot. A yes/no measure always gets both, so the axes do not jump. */
function stripsInUse(plotted: PlotData): { above: StripKind[]; below: StripKind[] } {
  const used = new Set(
    plotted.points.flatMap(({ runs }) => runs.map((run) => stripOf(plotted, run))),
  );
  if (plotted.measure.summary === 'share') used.add('yes').add('no');
  return {
    above: (['late', 'yes'] as const).filter((kind) => used.has(kind)),
    below: (['no', 'empty', 'failed'] as const).filter((kind) => used.has(kind)),
  };
}

/** Lays out the axes. With `isBare`, no space is reserved for the legend or for the strips of off-axis runs. */
export function axesOf(plotted: PlotData, size: ChartSize, { isBare = false } = {}): Axes {
  const { experiment, measure, span } = plotted;
  const { width, height } = size;
  const textSize = width < NARROW ? 12 : 14;
  const labels = [...resultLabels(plotted), guessLabel(plotted)];
  const hasLegend = !fitBeside(labels, { width, height: height - FOOTER_MAX });
  const { above, below } = isBare ? { above: [], below: [] } : stripsInUse(plotted);
  const rowNames = [
    ...valueAxis(span, 0, height).ticks.map((tick) => measureWords(measure, tick)),
    ...[...above, ...below].map((kind) => STRIP_NAMES[kind]()),
  ];
  const left =
    GAP + Math.min(TICK_WIDTH_MAX, 4 + (max(rowNames, (name) => textWidth(name, textSize)) ?? 0));
  const right = hasLegend ? width : width - LABELS_WIDTH;
  const columns = chartColumnsOf(experiment.x, left, right);
  const columnNames = columnLabels(experiment.x, columns, { width, textSize });
  const base = height - FOOTER_MAX + (columnNames.some(({ row }) => row > 0) ? 0 : LINE_HEIGHT);
  const headerHeight = LINE_HEIGHT + (hasLegend && !isBare ? legendOf(labels, width).height : 0);
  const stripHeight = (kind: StripKind): number =>
    kind === 'yes' || kind === 'no'
      ? Math.max(LINE_HEIGHT, (base - headerHeight) / 9)
      : LINE_HEIGHT;
  const totalHeight = (kinds: readonly StripKind[]): number =>
    sum(kinds, (kind) => stripHeight(kind) + GAP);
  const stacked = (kinds: readonly StripKind[], from: number): ChartStrip[] =>
    kinds.map((kind, i) => ({
      kind,
      top: from + totalHeight(kinds.slice(0, i)),
      height: stripHeight(kind),
    }));
  const top = headerHeight + totalHeight(above);
  const bottom = Math.max(top + LINE_HEIGHT, base - totalHeight(below));
  const strips = [...stacked(above, headerHeight), ...stacked(below, bottom + GAP)];
  const value = valueAxis(span, top, bottom);
  return {
    width,
    height,
    left,
    right,
    top,
    bottom,
    base,
    textSize,
    value,
    columns,
    columnLabels: columnNames,
    strips,
    hasLegend,
  };
}

function nameMark({ left, textSize: size }: Axes, name: string, y: number): TextMark {
  const text = clippedTo(name, size, TICK_WIDTH_MAX);
  return textMark(text, { x: left - GAP, y }, { size, fill: 'muted', anchor: 'end' });
}

export function axisMarks({ experiment, measure }: PlotData, axes: Axes): ChartMark[] {
  const { left, right, bottom, base, textSize, value } = axes;
  const grid = value.ticks.flatMap((tick) => {
    const y = value.y(tick);
    return [
      lineMark({ x: left, y }, { x: right, y }, { stroke: tick === 0 ? 'line2' : 'line' }),
      nameMark(axes, measureWords(measure, tick), y),
    ];
  });
  const stripMarks = axes.strips.flatMap(({ kind, top, height }): ChartMark[] => [
    { kind: 'rect', x: left, y: top, width: right - left, height, radius: 4, fill: 'panel' },
    nameMark(axes, STRIP_NAMES[kind](), top + height / 2),
  ]);
  const columnLabelMarks = axes.columnLabels.map(({ text, x, row }): ChartMark => {
    const y = base + (row + 1) * LINE_HEIGHT;
    return { kind: 'text', x, y, text, size: textSize, fill: 'muted', anchor: 'middle' };
  });
  const title = clippedTo(experiment.x.label, textSize + 1, right - left, true);
  const titleStyle = { size: textSize + 1, fill: 'ink', anchor: 'middle', isBold: true } as const;
  return [
    ...grid,
    ...stripMarks,
    lineMark({ x: left, y: bottom }, { x: right, y: bottom }, { stroke: 'line2' }),
    ...axes.columns.map(({ x }) =>
      lineMark({ x, y: base }, { x, y: base + 6 }, { stroke: 'line2' }),
    ),
    ...columnLabelMarks,
    textMark(title, { x: (left + right) / 2, y: axes.height - GAP }, titleStyle),
  ];
}
