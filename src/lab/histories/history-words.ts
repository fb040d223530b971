// Formats descriptions of a cluster's histories (alternative timelines), for the console and the page.

import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import type { NumberedHistory } from './history-storage.ts';
import { type History, historyName } from './history.ts';

/**
 * Describes where a history branched off, such as `from 5.000 s: kill s1`. `hidesLines` omits the command, which could
 * reveal a disabled safety rule that the student is meant to discover.
 */
export function originWords({ undone, from, line }: NumberedHistory, hidesLines = false): string {
  if (undone !== undefined && !hidesLines) return t('before you undid {line}', { line: undone });
  if (from === undefined) return t('from the beginning');
  const time = clock(from);
  return line === undefined || hidesLines
    ? t('from {time} s', { time })
    : t('from {time} s: {line}', { time, line });
}

export const historyFacts = (history: NumberedHistory, hidesLines = false): string =>
  history.kind === 'unreadable'
    ? history.problem
    : t('{origin}; {count, plural, one {# command} other {# commands}} in {time} s', {
        origin: originWords(history, hidesLines),
        count: history.commands,
        time: clock(history.until),
      });

/** The output of the console command `histories`. */
export const historiesText = (histories: readonly History[]): string =>
  histories.map(listLine).join('\n');

/** The message that announces a new history. */
export const begunWords = (history: History, left: History): string =>
  t('{history} begins at {time} s. {left} is kept.', {
    history: historyName(history),
    time: clock(history.from ?? 0),
    left: historyName(left),
  });

const listLine = (history: History): string =>
  t('{number}  {name}{isLive, select, true { (current)} other {}}, {facts}', {
    number: history.number,
    name: historyName(history),
    isLive: history.live,
    facts: historyFacts(history),
  });
