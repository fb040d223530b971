// Describes the simulation's speed in words.

import type { Speed } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { MILLISECOND } from './speed.ts';

/** The label of the speed menu: `¼ speed`, `5× speed`. */
export function speedName(speed: Speed): string {
  if (speed === 'max') return t('Top speed');
  const times = speed / (1000 * MILLISECOND);
  if (times === 1) return t('Real speed');
  if (times > 1) return t('{times}× speed', { times: Number(times.toFixed(1)) });
  const parts = Number((1 / times).toFixed(times > 0.3 ? 1 : 0));
  return t('{fraction} speed', { fraction: { 2: '½', 4: '¼' }[parts] ?? `1/${parts}` });
}

/** Describes a speed in a sentence, such as `One real second is 250 ms`. */
export function secondWords(speed: Speed): string {
  if (speed === 'max') return t('Time runs as fast as possible');
  const ms = speed / MILLISECOND;
  return t('One real second is {time}', {
    time: ms < 1000 ? `${ms}\u00a0ms` : `${ms / 1000}\u00a0s`,
  });
}
