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

/** Returns the median, with a band that extends `spread` percentiles to each side. */
const medianWithin = (sorted: readonly number[], spread: number): Estimate => ({
  value: percentile(sorted, 50),
  low: percentile(sorted, 50 - spread),
  high: percentile(sorted, 50 + spread),
});

/** Returns the median, with a band from the 10th to the 90th percentile. */
export const medianOf = (sorted: readonly number[]): Estimate => medianWithin(sorted, 40);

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
export const medianMargin = (sorted: readonly number[]): Estimate =>
  medianWithin(sorted, Math.min(49, (50 * Z_95) / Math.sqrt(sorted.length)));
