// Parses a duration with a unit, such as `500ms` or `2 seconds`, for console lines and scripts.

import type { Micros } from '../../tikv/ids.ts';

/** Returns whole microseconds, or null if the text is not a duration. */
export function durationOf(text: string): Micros | null {
  const parts = /^(\d{1,9}(?:\.\d{1,6})?)\s*(\p{L}+)$/u.exec(text);
  if (parts === null) return null;
  const unit = DURATION_UNITS.find(([names]) => names.test(parts[2] as string))?.[1] ?? Number.NaN;
  const micros = Number(parts[1]) * unit;
  const rounded = Math.round(micros);
  // Reject fractions of a microsecond, but allow for floating-point error.
  const isExact = Math.abs(micros - rounded) < 1e-6 * Math.max(1, rounded);
  return isExact && Number.isSafeInteger(rounded) ? rounded : null;
}

const DURATION_UNITS: readonly (readonly [names: RegExp, micros: Micros])[] = [
  [/^(?:[uµμ]s|microseconds?)$/i, 1],
  [/^(?:ms|msecs?|milliseconds?)$/i, 1000],
  [/^(?:s|secs?|seconds?)$/i, 1_000_000],
  [/^(?:m|mins?|minutes?)$/i, 60_000_000],
];
