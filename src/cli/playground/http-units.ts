// Formats sizes and durations the way PD and TiKV do in JSON, because clients parse these strings.

import { MIB } from './limits.ts';

const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Formats a size with four significant digits, such as `63.99GiB`. (PD: typeutil.ByteSize) */
export function pdSize(bytes: number): string {
  const power = SIZE_UNITS.findLastIndex((_, i) => i === 0 || bytes >= 1024 ** i);
  return `${Number((bytes / 1024 ** power).toPrecision(4))}${SIZE_UNITS[power]}`;
}

/** PD reports a Region's size in whole MiB, with a minimum of 1 unless it is empty. (PD: RegionFromHeartbeat) */
export const pdRegionSize = (bytes: number): number =>
  bytes === 0 ? 0 : Math.max(1, Math.floor(bytes / MIB));

/** Formats a size in the largest unit that divides it evenly, such as `768KiB`. (TiKV: ReadableSize) */
export function tikvSize(bytes: number): string {
  const power = bytes === 0 ? 1 : SIZE_UNITS.findLastIndex((_, i) => bytes % 1024 ** i === 0);
  return `${bytes / 1024 ** power}${SIZE_UNITS[power]}`;
}

/** Formats a duration, such as `1m30s` or `1s500ms`. (TiKV: ReadableDuration) */
export function tikvDuration(ms: number): string {
  const counts = {
    h: Math.floor(ms / 3_600_000),
    m: Math.floor(ms / 60_000) % 60,
    s: Math.floor(ms / 1000) % 60,
    ms: ms % 1000,
  };
  const parts = Object.entries(counts).map(([unit, count]) => (count > 0 ? `${count}${unit}` : ''));
  return parts.join('') || '0s';
}
