// The colors and shapes of a chart's series, theories and guess. The shapes differ too, for color-blind users.

import {
  symbol,
  symbolCircle,
  symbolCross,
  symbolDiamond,
  symbolDiamond2,
  symbolSquare,
  symbolStar,
  symbolTriangle,
  symbolWye,
  type SymbolType,
} from 'd3';
import { must } from '../../base/assert.ts';
import type { ChartMarkStyle, ChartMark, Paint, ChartPoint } from './marks.ts';

interface SeriesStyle {
  readonly paint: Paint;
  readonly text: Paint;
  readonly shape: SymbolType;
}

const SERIES: readonly SeriesStyle[] = [
  { paint: 'election', text: 'election-text', shape: symbolCircle },
  { paint: 'commit', text: 'commit-text', shape: symbolSquare },
  { paint: 'lock', text: 'lock-text', shape: symbolTriangle },
  { paint: 'replication', text: 'replication-text', shape: symbolDiamond },
  { paint: 'muted', text: 'muted', shape: symbolCross },
  { paint: 'fault', text: 'fault-text', shape: symbolStar },
  { paint: 'term2', text: 'election-text', shape: symbolWye },
  { paint: 'ink', text: 'ink', shape: symbolSquare },
];

const THEORY_SHAPES = [symbolDiamond2, symbolCross, symbolStar, symbolWye];
/** Line styles for theories. The first is wider than a series' line, so that it stays visible where the two overlap. */
const THEORY_LINES: readonly ChartMarkStyle[] = [
  { stroke: 'muted', strokeWidth: 8, opacity: 0.25 },
  { stroke: 'muted', strokeWidth: 5, dash: [0.1, 8] },
  { stroke: 'ink', strokeWidth: 1 },
  { stroke: 'ink', strokeWidth: 2, dash: [0.1, 5] },
];

const cyclicAt = <T>(all: readonly T[], index: number): T =>
  must(all[index % all.length], 'a look');

export const seriesStyle = (series: number): SeriesStyle => cyclicAt(SERIES, series);

export const MARKER_RADIUS = 6;

const shapeMark = (shape: SymbolType, at: ChartPoint, fill: Paint): ChartMark => ({
  kind: 'path',
  d: symbol(shape, 96)() ?? '',
  at,
  fill,
  stroke: 'paper',
  strokeWidth: 1.25,
});

export const seriesMarker = (series: number, at: ChartPoint): ChartMark =>
  shapeMark(seriesStyle(series).shape, at, seriesStyle(series).paint);

export const theoryMarker = (theory: number, at: ChartPoint): ChartMark =>
  shapeMark(cyclicAt(THEORY_SHAPES, theory), at, 'ink');

export const theoryLine = (theory: number): ChartMarkStyle => cyclicAt(THEORY_LINES, theory);

export const GUESS_LINE: ChartMarkStyle = { stroke: 'ink', strokeWidth: 2, dash: [5, 5] };
