// A history as people and programs see it, and the words for it.

import { clock, plural } from '../../projections/state/format.ts';
import type { NumberedHistory } from './shelf.ts';

/** `live` marks the one that runs. Its `commands` and `until` are those of the moment at which it was listed. */
export type History = NumberedHistory & { readonly live: boolean };

export const NOTHING_TO_UNDO = 'There is nothing to undo.';

const KINDS = {
  earlier: 'History',
  original: 'Original recording',
  unreadable: 'Unreadable history',
} as const;

export const historyName = ({ name, kind, number }: NumberedHistory): string =>
  name ?? (kind === 'earlier' ? `${KINDS.earlier} ${number}` : KINDS[kind]);

/** What sets it apart, such as `from 5.000 s: kill s1`. */
export function originWords({ undone, from, line }: NumberedHistory): string {
  if (undone !== undefined) return `before you undid ${undone}`;
  if (from === undefined) return 'from the beginning';
  return `from ${clock(from)} s${line === undefined ? '' : `: ${line}`}`;
}

export const historyFacts = (history: NumberedHistory): string =>
  history.kind === 'unreadable'
    ? history.problem
    : `${originWords(history)}; ${plural(history.commands, 'command')} in ${clock(history.until)} s`;

/** The answer to `histories`. */
export const historiesText = (histories: readonly History[]): string =>
  histories
    .map(
      (history) =>
        `${history.number}  ${historyName(history)}${history.live ? ' (current)' : ''}, ${historyFacts(history)}`,
    )
    .join('\n');

/** What is said when a history begins. */
export const begunWords = (history: History, left: History): string =>
  `${historyName(history)} begins at ${clock(history.from ?? 0)} s. ${historyName(left)} is kept.`;
