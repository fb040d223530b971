// Summarizes a sample of runs as one value with a band around it.

import { must } from '../base/assert.ts';
import { quantile } from '../base/sorted.ts';

export interface Estimate {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

const percentile = (sorted: readonly number[], percent: number): number =>
  must(quantile(sorted, percent), 'a sample that is not empty');

/** Returns the median, with a band from the 10th to the 90th percentile. */
export function medianOf(sorted: readonly number[]): Estimate {
  return {
    value: percentile(sorted, 50),
    low: percentile(sorted, 10),
    high: percentile(sorted, 90),
  };
}

const Z_95 = 1.96;

/** Returns a proportion with its 95% Wilson interval, which has a nonzero width even when all runs agree. */
export function shareOf(hits: number, runs: number): Estimate {
  const value = hits / runs;
  const weight = (Z_95 * Z_95) / runs;
  const center = (value + weight / 2) / (1 + weight);
  const margin = (Z_95 * Math.sqrt((value * (1 - value) + weight / 4) / runs)) / (1 + weight);
  return {
    value,
    low: hits === 0 ? 0 : center - margin,
    high: hits === runs ? 1 : center + margin,
  };
}

/** Returns the median with its 95% confidence interval, based on ranks because election times are not normally distributed. */
export function medianMargin(sorted: readonly number[]): Estimate {
  const percent = Math.min(49, (50 * Z_95) / Math.sqrt(sorted.length));
  return {
    value: percentile(sorted, 50),
    low: percentile(sorted, 50 - percent),
    high: percentile(sorted, 50 + percent),
  };
}
