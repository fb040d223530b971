// A link's latency, losses and traffic in a few words.

import { t } from '../../../language/translate.ts';
import type { LinkProperties } from '../../../sim/network.ts';
import type { LinkSquare } from './link.ts';
import { duration, nodeName, percent, series } from '../../state/format.ts';

/** `400 ms, 20% lost`. */
export const linkWords = (link: LinkProperties): string =>
  series([timingWords(link), ...mishapWords(link)]);

const timingWords = ({ latency, jitter }: LinkProperties): string =>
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

const wayWords = ({ from, to }: LinkSquare): string =>
  t('{from} to {to}', { from: nodeName(from), to: nodeName(to) });

const trafficWords = ({ state, rate }: LinkSquare): string[] =>
  state === 'open'
    ? [t('{rate, plural, one {# message} other {# messages}} a second', { rate })]
    : [];

/** `S1 to S2, cut`. */
export function squareName(square: LinkSquare): string {
  const { from, state, gone, slow, lossy } = square;
  if (state === 'self') return t('{store} itself', { store: nodeName(from) });
  return series([
    wayWords(square),
    ...(state === 'cut' ? [t('cut')] : []),
    ...(state === 'down' && gone !== null ? [t('{node} is down', { node: nodeName(gone) })] : []),
    ...(slow ? [t('slow')] : []),
    ...(lossy ? [t('unfaithful')] : []),
    ...trafficWords(square),
  ]);
}

/** `S1 to S2: 30 ms ± 10 ms, 14 messages a second`. The rate is left out where the square shows it. */
export function squareWords(square: LinkSquare, withRate = true): string {
  const quality = square.state === 'cut' ? t('cut') : linkWords(square.properties);
  return t('{link}: {state}', {
    link: wayWords(square),
    state: series([quality, ...(withRate ? trafficWords(square) : [])]),
  });
}
