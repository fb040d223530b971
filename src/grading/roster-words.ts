// What the page and the command line say about how a roster was read.

import { t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import { someOf } from './concern.ts';
import type { RosterTable } from './roster.ts';

const quoted = (text: string): string => `“${text}”`;

export const noNamesWords = (): string =>
  t('This file has no names. Write one on each line, or save the table as CSV.');

export const columnLabel = ({ header }: RosterTable, column: number): string =>
  header?.cells[column] || t('column {number}', { number: column + 1 });

export function columnWords(table: RosterTable): string {
  if (table.names.length === 0) return t('Loom has no column of names to go by.');
  const columns = listed(table.names.map((column) => quoted(columnLabel(table, column))));
  return table.isGuess
    ? t('Loom guessed that the names are in {columns}.', { columns })
    : t('The names come from {columns}.', { columns });
}

export const leftOutWords = ({ leftOut }: RosterTable): string | null =>
  leftOut.length === 0
    ? null
    : t('Not counted as students: {rows}.', { rows: someOf(leftOut.map(quoted)) });
