// Lays out an experiment chart's axes, labels and strips (rows for runs that have no place on the value axis), and draws
// the empty axes.

import { max, sum } from 'd3';
import { clippedTo, textWidth } from '../../language/text-width.ts';
import { measureWords } from '../value-words.ts';
import { SHELF_NAMES } from './chart-words.ts';
import { columnLabels, columnsOf, type Column, type ColumnLabel } from './columns.ts';
import { fitBeside, guessLabel, LABELS_WIDTH, legendOf, resultLabels } from './labels.ts';
import { lineMark, type Mark, type Size, type TextMark } from './marks.ts';
import { shelfOf, type Plotted, type ShelfKind } from './plotted.ts';
import { valueAxis, type ValueAxis } from './value-axis.ts';

export interface Shelf {
  readonly kind: ShelfKind;
  readonly top: number;
  readonly height: number;
}

export interface Axes extends Size {
  /** The edges of the grid. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The top of the columns' labels, below the strips. */
  readonly base: number;
  /** The font size of the axes' text. */
  readonly type: number;
  readonly value: ValueAxis;
  readonly columns: readonly Column[];
  readonly columnLabels: readonly ColumnLabel[];
  readonly shelves: readonly Shelf[];
  readonly hasLegend: boolean;
}

const NARROW = 880;
const LINE = 18;
const GAP = 10;
/** The labels of the columns and the title of their axis take at most this height. */
const FOOT_MAX = 72;
const TICK_WIDTH_MAX = 110;

/** A yes/no measure has its two strips before any run, so that the axes do not move when the runs begin. */
function shelvesInUse(plotted: Plotted): { above: ShelfKind[]; below: ShelfKind[] } {
  const used = new Set(
    plotted.points.flatMap(({ runs }) => runs.map((run) => shelfOf(plotted, run))),
  );
  if (plotted.measure.summary === 'share') used.add('yes').add('no');
  return {
    above: (['late', 'yes'] as const).filter((kind) => used.has(kind)),
    below: (['no', 'empty', 'failed'] as const).filter((kind) => used.has(kind)),
  };
}

/** With `isBare`, no space is reserved for the strips and the legend that the runs will add. */
export function axesOf(plotted: Plotted, size: Size, { isBare = false } = {}): Axes {
  const { experiment, measure, span } = plotted;
  const { width, height } = size;
  const type = width < NARROW ? 12 : 14;
  const labels = [...resultLabels(plotted), guessLabel(plotted)];
  const hasLegend = !fitBeside(labels, { width, height: height - FOOT_MAX });
  const { above, below } = isBare ? { above: [], below: [] } : shelvesInUse(plotted);
  const names = [
    ...valueAxis(span, 0, height).ticks.map((tick) => measureWords(measure, tick)),
    ...[...above, ...below].map((kind) => SHELF_NAMES[kind]()),
  ];
  const left =
    GAP + Math.min(TICK_WIDTH_MAX, 4 + (max(names, (name) => textWidth(name, type)) ?? 0));
  const right = hasLegend ? width : width - LABELS_WIDTH;
  const columns = columnsOf(experiment.x, left, right);
  const named = columnLabels(experiment.x, columns, { width, type });
  const base = height - FOOT_MAX + (named.some(({ row }) => row > 0) ? 0 : LINE);
  const roof = LINE + (hasLegend && !isBare ? legendOf(labels, width).height : 0);
  const shelfHeight = (kind: ShelfKind): number =>
    kind === 'yes' || kind === 'no' ? Math.max(LINE, (base - roof) / 9) : LINE;
  const taken = (kinds: readonly ShelfKind[]): number =>
    sum(kinds, (kind) => shelfHeight(kind) + GAP);
  const stacked = (kinds: readonly ShelfKind[], from: number): Shelf[] =>
    kinds.map((kind, i) => ({
      kind,
      top: from + taken(kinds.slice(0, i)),
      height: shelfHeight(kind),
    }));
  const top = roof + taken(above);
  const bottom = Math.max(top + LINE, base - taken(below));
  const shelves = [...stacked(above, roof), ...stacked(below, bottom + GAP)];
  const value = valueAxis(span, top, bottom);
  return {
    width,
    height,
    left,
    right,
    top,
    bottom,
    base,
    type,
    value,
    columns,
    columnLabels: named,
    shelves,
    hasLegend,
  };
}

const nameMark = ({ left, type }: Axes, name: string, y: number): TextMark => ({
  kind: 'text',
  x: left - GAP,
  y,
  text: clippedTo(name, type, TICK_WIDTH_MAX),
  size: type,
  fill: 'muted',
  anchor: 'end',
});

export function axisMarks({ experiment, measure }: Plotted, axes: Axes): Mark[] {
  const { left, right, bottom, base, type, value } = axes;
  const grid = value.ticks.flatMap((tick) => {
    const y = value.y(tick);
    return [
      lineMark({ x: left, y }, { x: right, y }, { stroke: tick === 0 ? 'line2' : 'line' }),
      nameMark(axes, measureWords(measure, tick), y),
    ];
  });
  const shelves = axes.shelves.flatMap(({ kind, top, height }): Mark[] => [
    { kind: 'rect', x: left, y: top, width: right - left, height, radius: 4, fill: 'panel' },
    nameMark(axes, SHELF_NAMES[kind](), top + height / 2),
  ]);
  const names = axes.columnLabels.map(({ text, x, row }): Mark => {
    const y = base + (row + 1) * LINE;
    return { kind: 'text', x, y, text, size: type, fill: 'muted', anchor: 'middle' };
  });
  const title = clippedTo(experiment.x.label, type + 1, right - left, true);
  return [
    ...grid,
    ...shelves,
    lineMark({ x: left, y: bottom }, { x: right, y: bottom }, { stroke: 'line2' }),
    ...axes.columns.map(({ x }) =>
      lineMark({ x, y: base }, { x, y: base + 6 }, { stroke: 'line2' }),
    ),
    ...names,
    {
      kind: 'text',
      x: (left + right) / 2,
      y: axes.height - GAP,
      text: title,
      size: type + 1,
      fill: 'ink',
      anchor: 'middle',
      isBold: true,
    },
  ];
}
