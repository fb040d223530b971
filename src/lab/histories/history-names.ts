// Keeps the names of a cluster's histories distinct, because the menu and the notices show only the name.

import { t } from '../../language/translate.ts';
import { HISTORY_NAME_MAX } from '../recording/limits.ts';
import type { NumberedHistory } from './history-storage.ts';
import { historyName } from './history.ts';

/** An empty name gives no field, so that the history has its default name. */
export const nameField = (name: string): { name?: string } =>
  name.trim() === '' ? {} : { name: name.trim().slice(0, HISTORY_NAME_MAX) };

const comparable = (name: string): string =>
  (nameField(name).name ?? '').trim().replaceAll(/\s+/g, ' ').toLowerCase();

/** Says why the history with this number cannot have the name, or returns null. A new history has no number yet. */
export function nameProblem(
  name: string,
  number: number | null,
  histories: readonly NumberedHistory[],
): string | null {
  const wanted = comparable(name);
  // A default name is reserved even before its history exists.
  const owner = Number(/\d+/.exec(wanted)?.[0]);
  if (owner !== number && wanted === comparable(t('History {number}', { number: owner })))
    return t('That name is reserved for history {number}. Choose another name.', { number: owner });
  const other = histories.find(
    (each) => each.number !== number && comparable(historyName(each)) === wanted,
  );
  if (other === undefined) return null;
  return t('History {number} is already called “{name}”. Choose another name.', {
    number: other.number,
    name: historyName(other),
  });
}

/** Returns the name for a new history, with a number after it if it is taken. */
export function freeName(name: string, histories: readonly NumberedHistory[]): string {
  let free = name;
  for (let copy = 2; nameProblem(free, null, histories) !== null; copy++) {
    const suffix = ` (${copy})`;
    free = name.trim().slice(0, HISTORY_NAME_MAX - suffix.length) + suffix;
  }
  return free;
}
