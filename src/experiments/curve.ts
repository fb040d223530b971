// Analyzes one series of an experiment's results: its shape, and where a guess or a theory deviates from it the most.

import type { Experiment, Measure } from './experiment.ts';
import type { PointSummary } from './results.ts';
import type { Estimate } from './statistics.ts';

/** A point on a curve. Its `low` and `high` give the margin of error. */
export interface CurvePoint extends Estimate {
  readonly point: number;
  readonly column: number;
}

/** Returns one series' curve, skipping points without a result. Numeric x values are sorted in ascending order. */
export function curveOf(
  { points, x }: Experiment,
  summaries: readonly PointSummary[],
  shownSeries: number,
): CurvePoint[] {
  const curve = points.flatMap(({ column, series }, point) => {
    const margin = summaries[point]?.margin ?? null;
    return series === shownSeries && margin !== null ? [{ ...margin, point, column }] : [];
  });
  if (!isNumeric(x)) return curve;
  return curve.toSorted((a, b) => Number(x.values[a.column]) - Number(x.values[b.column]));
}

const isNumeric = ({ values }: Experiment['x']): boolean =>
  values.every((value) => typeof value === 'number');

export interface CurveShape {
  /** `unclear` means that no two points differ by more than their margins of error. */
  readonly kind: 'constant' | 'unclear' | 'rising' | 'falling' | 'valley' | 'uneven';
  readonly lowest: CurvePoint;
  readonly highest: CurvePoint;
}

const isClearlyBelow = (one: Estimate, other: Estimate): boolean => one.high < other.low;

/** Whether the first curve is clearly below the second in every column that they share. */
export function liesBelow(one: readonly CurvePoint[], other: readonly CurvePoint[]): boolean {
  const verdicts = one.flatMap((point) =>
    other.filter(({ column }) => column === point.column).map((at) => isClearlyBelow(point, at)),
  );
  return verdicts.length > 0 && !verdicts.includes(false);
}

const rises = (curve: readonly CurvePoint[]): boolean =>
  curve.some((earlier, i) => curve.slice(i + 1).some((later) => isClearlyBelow(earlier, later)));

const falls = (curve: readonly CurvePoint[]): boolean => rises(curve.toReversed());

/** Classifies a curve's shape. The curve must have at least one point. */
export function shapeOf({ x }: Experiment, curve: readonly CurvePoint[]): CurveShape {
  const lowest = curve.reduce((best, each) => (each.value < best.value ? each : best));
  const highest = curve.reduce((best, each) => (each.value > best.value ? each : best));
  const kind = (): CurveShape['kind'] => {
    if (lowest.value === highest.value) return 'constant';
    if (!rises(curve) && !falls(curve)) return 'unclear';
    if (!isNumeric(x)) return 'uneven';
    if (!falls(curve)) return 'rising';
    if (!rises(curve)) return 'falling';
    const bottom = curve.indexOf(lowest);
    return rises(curve.slice(0, bottom + 1)) || falls(curve.slice(bottom)) ? 'uneven' : 'valley';
  };
  return { kind: kind(), lowest, highest };
}

export interface CurveDeviation {
  readonly at: CurvePoint;
  readonly expected: number;
}

/** Finds the point farthest from its expected value. On a log axis this compares ratios, to match the visible gap. */
export function farthestMiss(
  { scale }: Measure,
  curve: readonly CurvePoint[],
  expectedAt: (at: CurvePoint) => number | null | undefined,
): CurveDeviation | null {
  const misses = curve.flatMap((at) => {
    const expected = expectedAt(at) ?? null;
    return expected === null ? [] : [{ at, expected }];
  });
  const byRatio =
    scale === 'log' && misses.every(({ at, expected }) => at.value > 0 && expected > 0);
  const distance = ({ at, expected }: CurveDeviation): number =>
    byRatio ? Math.max(at.value / expected, expected / at.value) : Math.abs(at.value - expected);
  return misses.toSorted((a, b) => distance(b) - distance(a))[0] ?? null;
}
