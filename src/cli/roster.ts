// A roster on the command line: the columns that `--names` and `--into` mean, and the table for `--return`.

import { gradeColumns, likelyColumn, numberIn } from '../grading/grade-columns.ts';
import type { Gradebook } from '../grading/gradebook.ts';
import {
  columnProblem,
  noTableWords,
  returnedTable,
  type Returned,
} from '../grading/returned-table.ts';
import { someOf } from '../grading/concern.ts';
import { columnWords, leftOutWords, noNamesWords } from '../grading/roster-words.ts';
import { readRoster, rosterTable, type RosterTable, type Student } from '../grading/roster.ts';
import { ExitError } from './exit-error.ts';

interface Column {
  readonly at: number;
  readonly heading: string;
}

export interface GivenRoster {
  readonly students: readonly Student[];
  /** Null if the roster is not a table. */
  readonly table: RosterTable | null;
}

const choices = (columns: readonly Column[]): string =>
  `Use a heading or its number: ${columns.map(({ at, heading }) => `${at + 1} “${heading}”`).join(', ')}.`;

function columnNamed<Found extends Column>(
  flag: string,
  given: string,
  columns: readonly Found[],
): Found {
  const wanted = given.trim().toLowerCase();
  const headed = columns.filter(({ heading }) => heading.toLowerCase() === wanted);
  const found = headed.length === 1 ? headed[0] : columns.find(({ at }) => `${at + 1}` === wanted);
  if (found !== undefined) return found;
  const problem = headed.length > 1 ? 'heads several columns' : 'is not a column that it can use';
  throw new ExitError(2, `${flag}: “${given}” ${problem}. ${choices(columns)}`);
}

function chosenNames(text: string, names: string): number[] {
  const headings = rosterTable(text)?.headings;
  if (headings === undefined)
    throw new ExitError(
      2,
      '--names: The roster is a list. For columns, give it a header with “Name”.',
    );
  const columns = headings.map((heading, at) => ({ at, heading }));
  const given = headings.includes(names) ? [names] : names.split(',');
  return [...new Set(given.map((each) => columnNamed('--names', each, columns).at))];
}

/** Says on standard error what Loom guessed, and which rows it left out. */
export function givenRoster(file: string, text: string, names: string | undefined): GivenRoster {
  const table = rosterTable(text, names === undefined ? null : chosenNames(text, names));
  if (table === null) return { students: readRoster(text), table };
  const { students, headings, isGuess, leftOut } = table;
  const columns = headings.map((heading, at) => ({ at, heading }));
  const advice = `Choose other columns with --names, separated by commas. ${choices(columns)}`;
  if (students.length === 0) throw new ExitError(2, `${file}: ${noNamesWords()} ${advice}`);
  const read = someOf(students.map(({ name }) => name));
  if (isGuess) process.stderr.write(`${file}: ${columnWords(table)} It read ${read}.\n${advice}\n`);
  if (leftOut.length > 0) process.stderr.write(`${file}: ${leftOutWords(table)}\n`);
  return { students, table };
}

/** Settles the column at once, so that a mistake shows before a whole class is graded. */
export function prepareReturn(
  table: RosterTable | null,
  title: string,
  flags: { readonly into?: string; readonly 'out-of'?: string },
): (book: Gradebook) => Returned {
  if (!table?.header) throw new ExitError(2, `--return: ${noTableWords()}`);
  const columns = gradeColumns(table, title);
  const column =
    flags.into === undefined
      ? likelyColumn(table, columns)
      : columnNamed('--into', flags.into, columns);
  if (column === null)
    throw new ExitError(
      2,
      `--return: Several columns could take the grades. Choose one with --into. ${choices(columns)}`,
    );
  const maximum = numberIn(flags['out-of'] ?? column.maximum);
  const problem = columnProblem(column, maximum);
  const advice = column.kind === 'scale' ? '' : ' Give it with --out-of, as in --out-of 10.';
  if (problem !== null) throw new ExitError(2, `--return: ${problem}${advice}`);
  return (book) => returnedTable(book, table, column, maximum);
}
