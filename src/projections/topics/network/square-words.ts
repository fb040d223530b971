// Describes the link and traffic behind a square in the table of links.

import { t } from '../../../language/translate.ts';
import { nodeName, series } from '../../state/format.ts';
import { linkWords } from './link-words.ts';
import type { LinkSquare } from './link.ts';

const directionWords = ({ from, to }: LinkSquare): string =>
  t('{from} to {to}', { from: nodeName(from), to: nodeName(to) });

const trafficWords = ({ state, rate }: LinkSquare): string[] =>
  state === 'open'
    ? [t('{rate, plural, one {# message} other {# messages}} a second', { rate })]
    : [];

/** Names a square, as in `S1 to S2, cut`. */
export function squareName(square: LinkSquare): string {
  const { from, state, gone, slow, lossy } = square;
  if (state === 'self') return t('{store} itself', { store: nodeName(from) });
  return series([
    directionWords(square),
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
    link: directionWords(square),
    state: series([quality, ...(withRate ? trafficWords(square) : [])]),
  });
}
