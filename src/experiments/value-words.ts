// Formats an experiment's values, points and failed runs for display.

import { must } from '../base/assert.ts';
import { t } from '../language/translate.ts';
import { series as inSeries } from '../projections/state/format.ts';
import { SETTINGS } from '../tikv/config.ts';
import type { Experiment, FailedRun, Measure, SweepPoint, VariedParam } from './experiment.ts';

/** Rounds to three significant digits, but keeps every digit before the decimal point. */
export const numberWords = (value: number): string =>
  Math.abs(value) >= 100
    ? t('{value, number, integer}', { value })
    : t('{value, number, measured}', { value });

/** Returns a setting's unit, or an empty string for counts, switches and unknown names. */
export function unitOf(setting: string): string {
  const unit = Object.entries(SETTINGS).find(([name]) => name === setting)?.[1].unit;
  return unit === 'ms' || unit === 'bytes' ? unit : '';
}

export function withUnit(number: string, unit: string): string {
  const isAttached = unit === '' || unit === '%' || unit.startsWith('/');
  return isAttached ? `${number}${unit}` : `${number}\u00A0${unit}`;
}

/** Formats a measured value, such as `1.14 s`, `156 ms` or `83.5%`. */
export function measureWords({ percent, unit }: Measure, value: number): string {
  if (percent) return t('{value, number, share}', { value });
  if (unit === 'ms' && Math.abs(value) >= 999.5) return withUnit(numberWords(value / 1000), 's');
  return withUnit(numberWords(value), unit);
}

/** Formats a varied parameter's value. It is never rounded, because the author chose it. */
export function variedWords({ values, names, unit }: VariedParam, index: number): string {
  const value = must(values[index], 'a varied value');
  if (names !== null) return must(names[index], 'the name of a value');
  return typeof value === 'number'
    ? withUnit(t('{value, number, exact}', { value }), unit)
    : `${value}`;
}

/** Formats a value for use in a sentence, adding the label to a bare `3` or `true`, as in `Replicas = 3`. */
export function labeledWords(varied: VariedParam, index: number): string {
  const value = variedWords(varied, index);
  const isBare = /^(?:[-\d.,]*|true|false)$/.test(value);
  return isBare ? t('{label}\u00A0=\u00A0{value}', { label: varied.label, value }) : value;
}

/** Describes a point, such as `0–5 ms, Equal logs`. */
export function pointWords({ x, series, points }: Experiment, index: number): string {
  const point = must(points[index], 'a point');
  const column = labeledWords(x, point.column);
  return series === null ? column : inSeries([column, labeledWords(series, point.series)]);
}

/** Formats a point for error messages, using the file's names: `$range = 5, $logs = equal`. */
export const pointCode = ({ values }: SweepPoint): string =>
  inSeries(Object.entries(values).map(([name, value]) => `${name} = ${value}`));

export const failureWords = ({ points }: Experiment, { point, seed, reason }: FailedRun): string =>
  t('The run with {point} and seed {seed} failed. {reason}', {
    point: pointCode(must(points[point], 'a point')),
    seed,
    reason,
  });
