// Describes the link and traffic behind a cell (square) of the network links table.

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

/** Returns a table cell's name, such as `S1 to S2, cut`. */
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

/** Describes a link, as in `S1 to S2: 30 ms ± 10 ms, 14 messages a second`. */
export function squareWords(square: LinkSquare, withRate = true): string {
  const quality = square.state === 'cut' ? t('cut') : linkWords(square.properties);
  return t('{link}: {state}', {
    link: directionWords(square),
    state: series([quality, ...(withRate ? trafficWords(square) : [])]),
  });
}
