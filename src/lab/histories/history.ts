// A history as people and programs see it, and the words for it.

import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import { nextNumber, numberedRows, type WithShelf, type NumberedHistory } from './shelf.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { refuse } from '../recording/recording-format.ts';
import type { Refused } from '../verbs/refusals.ts';

/** `live` marks the one that runs. Its `commands` and `until` are those of the moment at which it was listed. */
export type History = NumberedHistory & { readonly live: boolean };

/** Where a cluster runs. */
export interface HistoryPlace {
  readonly shelf: WithShelf;
  conductor(): Conductor;
  /** The generation that the live history runs in, and the one that the next will. */
  generations(): { readonly live: number; readonly next: number };
  /** Milliseconds since 1970. */
  date(): number;
}

/** All histories, with the live one, in the order of their numbers. */
export async function listHistories(place: HistoryPlace): Promise<History[]> {
  const rows = await place.shelf('read', numberedRows);
  const live = liveRow(place, rows);
  const others = rows.filter(({ key }) => key !== live.key);
  return [...others, live]
    .map((row) => ({ ...row, live: row === live }))
    .toSorted((a, b) => a.number - b.number);
}

/** The live history has no stored row until it is named or left. */
export function liveRow(place: HistoryPlace, rows: readonly NumberedHistory[]): NumberedHistory {
  const { live: generation } = place.generations();
  const { commands, now: until } = place.conductor();
  const { hash: _outdated, ...row } = rows.find((each) => each.generation === generation) ?? {
    key: `root-${generation}-${nextNumber(rows)}`,
    kept: place.date(),
    number: nextNumber(rows),
    generation,
    hash: '',
  };
  return { ...row, kind: 'earlier', commands: commands.length, until };
}

export const nothingToUndo = (): Refused =>
  refuse(t('There is nothing to undo.'), 'nothing-to-undo');

export const historyIsLive = (): Refused =>
  refuse(
    t('You are in this history. Switch to another one before you delete it.'),
    'history-is-live',
  );

export function historyName({ name, kind, number }: NumberedHistory): string {
  if (name !== undefined) return name;
  if (kind === 'earlier') return t('History {number}', { number });
  return kind === 'original' ? t('Original recording') : t('Unreadable history');
}

/** What sets it apart, such as `from 5.000 s: kill s1`. The page hides the lines while one of them may name a secret rule. */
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

/** The answer to `histories`. */
export const historiesText = (histories: readonly History[]): string =>
  histories.map(listLine).join('\n');

const listLine = (history: History): string =>
  t('{number}  {name}{isLive, select, true { (current)} other {}}, {facts}', {
    number: history.number,
    name: historyName(history),
    isLive: history.live,
    facts: historyFacts(history),
  });

/** What is said when a history begins. */
export const begunWords = (history: History, left: History): string =>
  t('{history} begins at {time} s. {left} is kept.', {
    history: historyName(history),
    time: clock(history.from ?? 0),
    left: historyName(left),
  });
