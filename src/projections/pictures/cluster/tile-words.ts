// Describes a key's tile in the cluster picture as text, for screen readers and for printing.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { series, shown } from '../../state/format.ts';
import type { TileModel } from './cards.ts';

export const nextWords = (next: Bytes | null): string =>
  next === null ? t('deleted') : shown(next);

const lockWords = ({ lock, owner, print, check }: TileModel): (string | false)[] => [
  owner !== null && t('locked by {owner}', { owner }),
  lock?.isPrimary === true && print?.kind !== 'lock' && t('primary'),
  ...(print?.lines ?? []).flatMap((wordings) => wordings.slice(0, 1)),
  check ?? false,
];

/** Returns text such as `zoe, 100, locked by A`. */
export function spokenTile(tile: TileModel): string {
  const { key, state, value, next = null, instead } = tile;
  const change = nextWords(next);
  const parts = [
    shown(key),
    state === 'not-kept' ? instead : value === null ? t('no value') : shown(value),
    ...lockWords(tile),
    state === 'memory' && t('in the log, in memory: {change}', { change }),
    state === 'disk' && t('in the log, on disk: {change}', { change }),
    state === 'committed' && t('just committed'),
    state === 'undone' && t('a write was just undone'),
  ];
  return series(parts.filter((part) => typeof part === 'string'));
}

/** Returns text such as `ann = 100 → 70, locked by A, primary`. */
export function tileLine(tile: TileModel): string {
  const { key, state, value, next } = tile;
  const current = state === 'not-kept' ? t('not kept') : value === null ? '–' : shown(value);
  const change = next !== undefined && state !== 'undone' ? ` → ${nextWords(next)}` : '';
  const parts = [
    `${shown(key)} = ${current}${change}`,
    ...lockWords(tile),
    (state === 'memory' || state === 'disk') && t('not applied yet'),
  ];
  return series(parts.filter((part) => typeof part === 'string'));
}

/** Picks a tile's large value and the small one beside it. If a write is sure to commit, its value is the large one. */
export function valuesOf(tile: TileModel): Record<'before' | 'main' | 'after', string> {
  const { state, value, next, instead, outcome, isNextRead, isCalm } = tile;
  if (outcome === 'decided' || isNextRead)
    return {
      before: value === null || isCalm ? '' : `${shown(value)}→`,
      main: nextWords(next ?? null),
      after: '',
    };
  const main = value === null ? (instead ?? (next === undefined ? '–' : '')) : shown(value);
  // Show an undone write without an arrow, because the key may have had a different value when the write was made.
  if (state === 'undone' && next !== undefined)
    return { before: '', main, after: t('not {value}', { value: nextWords(next) }) };
  const after = next === undefined ? '' : `→${nextWords(next)}`;
  return { before: '', main, after };
}
