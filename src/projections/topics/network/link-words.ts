// Describes a link's latency and loss rates in a few words.

import { t } from '../../../language/translate.ts';
import type { LinkProperties } from '../../../sim/network.ts';
import { percent, series } from '../../state/format.ts';
import { timingWords } from '../cluster/zone-words.ts';

/** Describes a link, as in `400 ms, 20% lost`. */
export const linkWords = (link: LinkProperties): string =>
  series([timingWords(link), ...faultRateWords(link)]);

/** Describes the fractions of messages that a link loses, duplicates or reorders. */
export function faultRateWords(link: LinkProperties): string[] {
  const { lossPerMillion: lost, duplicatePerMillion: doubled, reorderPerMillion: reordered } = link;
  return [
    lost === 0 ? null : t('{share} lost', { share: percent(lost) }),
    doubled === 0 ? null : t('{share} duplicated', { share: percent(doubled) }),
    reordered === 0 ? null : t('{share} reordered', { share: percent(reordered) }),
  ].filter((each) => each !== null);
}
