// Computes the range and ticks of an experiment chart's vertical axis.

import { extent, range, scaleLinear, scaleLog } from 'd3';
import type { Measure } from '../experiment.ts';

export type AxisEnds = readonly [number, number];

export interface AxisSpan {
  readonly ends: AxisEnds;
  readonly isLog: boolean;
  /** Whether zero gets a separate line below the axis, since a logarithmic scale cannot show it. */
  readonly hasZeroLine: boolean;
  /** Whether all values are integers, in which case the ticks are too. */
  readonly isWhole: boolean;
}

export interface ValueAxis extends AxisSpan {
  readonly ticks: readonly number[];
  readonly y: (value: number) => number;
  readonly valueAt: (y: number) => number;
}

const ZERO_GAP = 32;
const TICK_GAP_MIN = 34;
const TICK_GAP = 80;

const exponentOf = (value: number): number => Number(value.toExponential().split('e')[1]);

/** Lists the round numbers, such as 100, 200 and 500, from below `low` to above `high`. */
const roundNumbers = (low: number, high: number, digits = [1, 2, 5]): number[] =>
  range(exponentOf(low), exponentOf(high) + 2)
    .flatMap((exponent) => digits.map((digit) => Number(`${digit}e${exponent}`)))
    .filter((step) => step > 0 && step < Infinity);

const roundUp = (value: number): number =>
  roundNumbers(value, value).find((step) => step >= value) ?? value;

const roundDown = (value: number): number =>
  roundNumbers(value, value).findLast((step) => step <= value) ?? value;

const fitsLog = ({ scale, summary }: Measure, values: readonly number[]): boolean =>
  scale === 'log' &&
  summary !== 'share' &&
  values.some((value) => value > 0) &&
  values.every((value) => value >= 0);

/** Returns the axis range if it is known before any run, or else null. */
export const givenEnds = (measure: Measure): AxisEnds | null =>
  measure.range ?? (measure.percent ? [0, 1] : null);

/** Returns an axis range with round endpoints, padded enough that it does not give away the sample values. */
export function paddedEnds(measure: Measure, sample: readonly number[]): AxisEnds {
  if (fitsLog(measure, sample)) {
    const [low = 1, high = 1] = extent(sample.filter((value) => value > 0));
    return [roundDown(low / 3), roundUp(high * 3)];
  }
  const [low = 0, high = 0] = extent(sample);
  if (low === 0 && high === 0) return [0, 10];
  return [low < 0 ? -roundUp(-low * 1.4) : 0, high > 0 ? roundUp(high * 1.4) : 0];
}

/** Computes the axis range. It starts from the `fixed` range, and extends it only to include values that fall outside. */
export function axisSpanOf(
  measure: Measure,
  values: readonly number[],
  fixed: AxisEnds | null,
): AxisSpan {
  const all = [...values, ...(fixed ?? [])];
  const isLog = fitsLog(measure, all) && fixed?.[0] !== 0;
  const [low = 0, high = 0] = extent(isLog ? all.filter((value) => value > 0) : all);
  const round = isLog ? logEnds(low, high) : linearEnds(low, high);
  return {
    ends: [low === fixed?.[0] ? low : round[0], high === fixed?.[1] ? high : round[1]],
    isLog,
    hasZeroLine: isLog && values.includes(0),
    isWhole: !measure.percent && values.length > 0 && all.every(Number.isInteger),
  };
}

const logEnds = (low: number, high: number): AxisEnds =>
  low === high ? [roundDown(low / 2), roundUp(high * 2)] : [roundDown(low), roundUp(high)];

function linearEnds(low: number, high: number): AxisEnds {
  if (low === 0 && high === 0) return [0, 1];
  const [from = low, to = high] = scaleLinear()
    .domain([Math.min(0, low), Math.max(0, high)])
    .nice(6)
    .domain();
  return [from, to];
}

function logTicks([low, high]: AxisEnds, maxTicks: number): number[] {
  const within = (digits: number[]): number[] =>
    roundNumbers(low, high, digits).filter((step) => step >= low && step <= high);
  const fine = within([1, 2, 5]);
  if (fine.length < 2) return [low, high];
  if (fine.length <= maxTicks) return fine;
  const decades = within([1]);
  return decades.filter((_, i) => i % Math.ceil(decades.length / maxTicks) === 0);
}

/** Chooses ticks for a linear axis, using fewer if that makes the last tick land on the end of the axis. */
function linearTicks({ ends, isWhole }: AxisSpan, fitting: number): number[] {
  const ticksFor = (count: number): number[] =>
    scaleLinear()
      .domain(ends)
      .ticks(count)
      .filter((tick) => !isWhole || Number.isInteger(tick));
  const count = fitting < 2 ? 2 : Math.max(4, fitting);
  return (
    [count, count / 2]
      .map(ticksFor)
      .find((ticks) => ticks.length > 2 && ticks.at(-1) === ends[1]) ?? ticksFor(count)
  );
}

export function valueAxis(span: AxisSpan, top: number, bottom: number): ValueAxis {
  const { ends, isLog, hasZeroLine } = span;
  const floor = hasZeroLine ? bottom - ZERO_GAP : bottom;
  const scale = (isLog ? scaleLog() : scaleLinear()).domain(ends).range([floor, top]).clamp(true);
  const ticks = isLog
    ? logTicks(ends, 1 + (floor - top) / TICK_GAP_MIN)
    : linearTicks(span, (floor - top) / TICK_GAP);
  return {
    ...span,
    ticks: hasZeroLine ? [0, ...ticks] : ticks,
    y: (value) => (hasZeroLine && value === 0 ? bottom : scale(value)),
    valueAt: (y) => scale.invert(y),
  };
}
