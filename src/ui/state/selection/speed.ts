// The speeds of time: how much virtual time passes in one second of the wall. A scale of stops, each about twice the last.

import type { Speed } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';

const MILLISECOND = 1000;

export const SPEEDS: readonly Speed[] = [
  ...[2, 5, 10, 20, 40, 100, 250, 500, 1000, 2000, 5000, 10_000, 30_000].map(
    (ms) => ms * MILLISECOND,
  ),
  'max',
];

/** The stop nearest to a speed. */
export function stopOf(speed: Speed): number {
  if (speed === 'max') return SPEEDS.length - 1;
  let best = 0;
  SPEEDS.forEach((each, i) => {
    if (each === 'max') return;
    const distance = Math.abs(Math.log(each / speed));
    const kept = SPEEDS[best];
    if (kept !== undefined && kept !== 'max' && distance < Math.abs(Math.log(kept / speed)))
      best = i;
  });
  return best;
}

/** The label of the speed menu: `¼ speed`, `5× speed`. */
export function speedName(speed: Speed): string {
  if (speed === 'max') return t('Top speed');
  const times = speed / (1000 * MILLISECOND);
  if (times === 1) return t('Real speed');
  if (times > 1) return t('{times}× speed', { times: Number(times.toFixed(1)) });
  const parts = Number((1 / times).toFixed(times > 0.3 ? 1 : 0));
  return t('{fraction} speed', { fraction: { 2: '½', 4: '¼' }[parts] ?? `1/${parts}` });
}

/** `One real second is 250 ms`. */
export function secondWords(speed: Speed): string {
  if (speed === 'max') return t('Time runs as fast as possible');
  const ms = speed / MILLISECOND;
  return t('One real second is {time}', {
    time: ms < 1000 ? `${ms}\u00a0ms` : `${ms / 1000}\u00a0s`,
  });
}

/** One stop slower (−1) or faster (1). */
export function stepped(speed: Speed, by: 1 | -1): Speed {
  const stop = Math.min(SPEEDS.length - 1, Math.max(0, stopOf(speed) + by));
  return SPEEDS[stop] ?? speed;
}
