// A link's latency and losses in a few words.

import { t } from '../../../language/translate.ts';
import type { Timing } from '../../../sim/geography.ts';
import type { LinkProperties } from '../../../sim/network.ts';
import { duration, percent, series } from '../../state/format.ts';

/** `400 ms, 20% lost`. */
export const linkWords = (link: LinkProperties): string =>
  series([timingWords(link), ...mishapWords(link)]);

export const timingWords = ({ latency, jitter }: Timing): string =>
  jitter === 0 ? duration(latency) : `${duration(latency)} ± ${duration(jitter)}`;

/** The shares of its messages that a link loses, duplicates or reorders. */
export function mishapWords(link: LinkProperties): string[] {
  const { lossPerMillion: lost, duplicatePerMillion: doubled, reorderPerMillion: reordered } = link;
  return [
    lost === 0 ? null : t('{share} lost', { share: percent(lost) }),
    doubled === 0 ? null : t('{share} duplicated', { share: percent(doubled) }),
    reordered === 0 ? null : t('{share} reordered', { share: percent(reordered) }),
  ].filter((each) => each !== null);
}
