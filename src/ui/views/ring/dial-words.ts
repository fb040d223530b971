// What a dial on a card counts down to, and the words beside it.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';

/** `asks` is the election timer as a beginner reads it. A lease is `valid`, `suspect` or `none`. */
export type DialKind = 'asks' | 'election' | 'valid' | 'suspect' | 'none';

export interface DialModel {
  readonly kind: DialKind;
  readonly from: Micros;
  readonly to: Micros;
}

/** What stands beside a dial that has this much time left, the longest wording first. */
export function dialWordings(kind: DialKind, left: Micros): string[] {
  const time = t('{seconds}\u00a0s', { seconds: (left / 1_000_000).toFixed(2) });
  if (kind === 'asks')
    return [t('asks for votes in {time}', { time }), t('asks in {time}', { time }), time];
  if (kind === 'election') return [t('election in {time}', { time }), time];
  if (kind === 'none') return [t('no lease')];
  if (left === 0) return [t('lease over'), time];
  return [kind === 'suspect' ? t('suspect {time}', { time }) : t('lease {time}', { time }), time];
}
