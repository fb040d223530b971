// Lists and names a cluster's histories (alternative timelines), for the page, the console and other programs.

import { t } from '../../language/translate.ts';
import {
  nextNumber,
  numberedRows,
  type WithStorage,
  type NumberedHistory,
} from './history-storage.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { refuse } from '../recording/recording-format.ts';
import type { Refused } from '../verbs/refusals.ts';

/** An entry in the list of histories. `live` marks the running one, whose `commands` and `until` are only a snapshot. */
export type History = NumberedHistory & { readonly live: boolean };

/** Gives access to a running cluster and its stored histories. */
export interface HistoryContext {
  readonly historyStore: WithStorage;
  conductor(): Conductor;
  /**
   * Returns the generation of the running history, and the one that the next history will get. A generation is a number
   * that identifies a history's set of disks.
   */
  generations(): { readonly live: number; readonly next: number };
  /** Returns the current wall-clock time, in milliseconds since 1970. */
  date(): number;
}

/** Returns all histories, including the live one, sorted by number. */
export async function listHistories(context: HistoryContext): Promise<History[]> {
  const rows = await context.historyStore('read', numberedRows);
  const live = liveRow(context, rows);
  const others = rows.filter(({ key }) => key !== live.key);
  return [...others, live]
    .map((row) => ({ ...row, live: row === live }))
    .toSorted((a, b) => a.number - b.number);
}

/**
 * Returns an up-to-date list entry for the running history. If `rows` has none, a new entry is built, because a history
 * may not be stored until the user renames it or switches to another.
 */
export function liveRow(
  context: HistoryContext,
  rows: readonly NumberedHistory[],
): NumberedHistory {
  const { live: generation } = context.generations();
  const { commands, now: until } = context.conductor();
  const { hash: _outdated, ...row } = rows.find((each) => each.generation === generation) ?? {
    key: `root-${generation}-${nextNumber(rows)}`,
    kept: context.date(),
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
