// Builds the messages that tell a teacher how a roster was interpreted, for the page and the CLI.

import { paragraph, t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import { shortList } from './review-notes.ts';
import { seemsTable, type RosterTable, type Student } from './roster.ts';

const quoted = (text: string): string => `“${text}”`;

export const noNamesWords = (): string =>
  t('This file has no names. Write one on each line, or save the table as CSV.');

export const columnLabel = ({ header }: RosterTable, column: number): string =>
  header?.cells[column] || t('column {number}', { number: column + 1 });

export const columnLabels = (table: RosterTable, columns: readonly number[]): string =>
  listed(columns.map((column) => quoted(columnLabel(table, column))));

/** Describes any guesses that Loom made about a roster. `table` is null for a plain list. */
export function guessWords(text: string, table: RosterTable | null): string {
  if (table === null) return seemsTable(text) ? t('Loom guessed that each line is one name.') : '';
  const header = table.header
    ? t('Loom guessed that the first row has headings.')
    : t('Loom guessed that the table has no headings.');
  return paragraph([
    table.isHeaderGuess ? header : null,
    table.isGuess ? columnWords(table) : null,
  ]);
}

export function columnWords(table: RosterTable): string {
  if (table.names.length === 0) return t('Loom has no column of names to go by.');
  const columns = columnLabels(table, table.names);
  return table.isGuess
    ? t('Loom guessed that the names are in {columns}.', { columns })
    : t('The names come from {columns}.', { columns });
}

export function repeatWords(students: readonly Student[]): string | null {
  const names = students.filter(({ isRepeated }) => isRepeated).map(({ name }) => name);
  return names.length === 0
    ? null
    : t('Repeated with the same email address or ID, and counted once: {names}.', {
        names: shortList(names),
      });
}

export const leftOutWords = ({ leftOut }: RosterTable): string | null =>
  leftOut.length === 0
    ? null
    : t('Not counted as students: {rows}.', { rows: shortList(leftOut.map(quoted)) });
