// Reads the class roster for `loom grade`: resolves the `--names` and `--into` columns, and fills in `--return`.

import {
  gradeColumns,
  classifyColumns,
  likelyColumn,
  numberIn,
  type GradeColumn,
  type UnfitReason,
} from '../grading/grade-columns.ts';
import type { Gradebook } from '../grading/gradebook.ts';
import {
  columnProblem,
  doubtWords,
  noTableWords,
  exportGrades,
  type GradeExport,
} from '../grading/grade-export.ts';
import { shortList } from '../grading/review-notes.ts';
import { guessWords, leftOutWords, noNamesWords, repeatWords } from '../grading/roster-words.ts';
import {
  asTable,
  readRoster,
  rosterTable,
  type RosterLayout,
  type RosterTable,
  type Student,
} from '../grading/roster.ts';
import { usageError } from './exit-error.ts';

interface Column {
  readonly at: number;
  readonly heading: string;
}

export interface ParsedRoster {
  readonly students: readonly Student[];
  /** Null if the roster is not a table. */
  readonly table: RosterTable | null;
}

const choices = (columns: readonly Column[]): string =>
  `Use a heading or its number: ${columns.map(({ at, heading }) => `${at + 1} “${heading}”`).join(', ')}.`;

const columnsOf = ({ headings }: RosterTable): Column[] =>
  headings.map((heading, at) => ({ at, heading }));

function columnNamed(
  flag: string,
  given: string,
  columns: readonly Column[],
  offered = columns,
): Column {
  const wanted = given.trim().toLowerCase();
  const matches = columns.filter(({ heading }) => heading.toLowerCase() === wanted);
  const found =
    matches.length === 1 ? matches[0] : columns.find(({ at }) => `${at + 1}` === wanted);
  if (found !== undefined) return found;
  const problem = matches.length > 1 ? 'heads several columns' : 'is not a column of the roster';
  throw usageError(`${flag}: “${given}” ${problem}. ${choices(offered)}`);
}

function layoutOf(text: string, names?: string, headings?: string): RosterLayout {
  if (headings !== undefined && headings !== 'yes' && headings !== 'no')
    throw usageError('--headings must be yes or no.');
  // A heading in `--names`, unlike a column number, implies that the first row has headings.
  const implied = /[^\d, ]/.test(names ?? '') || undefined;
  const hasHeader = headings === undefined ? implied : headings === 'yes';
  if (names === undefined) return { hasHeader };
  const table = asTable(text, { hasHeader });
  const given = table.headings.includes(names) ? [names] : names.split(',');
  const chosen = given.map((each) => columnNamed('--names', each, columnsOf(table)).at);
  return { hasHeader, nameColumns: [...new Set(chosen)] };
}

/** Parses a roster, and prints any guesses and any skipped or duplicate rows to standard error. */
export function parseRoster(
  file: string,
  text: string,
  names?: string,
  headings?: string,
): ParsedRoster {
  const table = rosterTable(text, layoutOf(text, names, headings));
  const students = table?.students ?? readRoster(text);
  const advice = [
    'Choose the columns with --names, separated by commas.',
    table?.header ? choices(columnsOf(table)) : 'Use their headings, or numbers from 1.',
    'Say whether the first row has headings with --headings yes or --headings no.',
  ].join(' ');
  if (students.length === 0) throw usageError(`${file}: ${noNamesWords()} ${advice}`);
  const guess = guessWords(text, table);
  const nameList = shortList(students.map(({ name }) => name));
  if (guess !== '') process.stderr.write(`${file}: ${guess} It read ${nameList}.\n${advice}\n`);
  for (const note of [table && leftOutWords(table), repeatWords(students)])
    if (note !== null) process.stderr.write(`${file}: ${note}\n`);
  return { students, table };
}

const UNFIT: Readonly<Record<UnfitReason, string>> = {
  person: 'describes the students',
  total: 'looks like a total that your platform computes',
  text: 'holds something other than points',
  worksheet: 'is not this worksheet’s grade',
};

function chosenColumn(table: RosterTable, title: string, into: string): GradeColumn {
  const offered = gradeColumns(table, title);
  const all = [...columnsOf(table), ...offered.filter(({ kind }) => kind === 'new')];
  const { at, heading } = columnNamed('--into', into, all, offered);
  const columnOrReason =
    offered.find((each) => each.at === at) ?? classifyColumns(table, title)[at] ?? 'text';
  if (typeof columnOrReason !== 'string') return columnOrReason;
  throw usageError(
    `--into: “${heading}” ${UNFIT[columnOrReason]}, so it cannot take the grades. ${choices(offered)}`,
  );
}

/** Returns a function that fills grades into the roster. The column is resolved first, so that errors show before grading. */
export function prepareReturn(
  table: RosterTable | null,
  title: string,
  flags: { readonly into?: string; readonly 'out-of'?: string; readonly replace?: boolean },
): (book: Gradebook) => GradeExport {
  if (!table?.header) throw usageError(`--return: ${noTableWords()}`);
  const columns = gradeColumns(table, title);
  const column =
    flags.into === undefined
      ? likelyColumn(table, columns)
      : chosenColumn(table, title, flags.into);
  if (column === null)
    throw usageError(
      `--return: ${doubtWords(table, columns)} Choose one with --into. ${choices(columns)}`,
    );
  const maximum = numberIn(flags['out-of'] ?? column.maximum);
  const problem = columnProblem(column, maximum);
  const advice =
    column.kind === 'scale' || column.rows.length === 0
      ? ''
      : ' Give it with --out-of, as in --out-of 10.';
  if (problem !== null) throw usageError(`--return: ${problem}${advice}`);
  return (book) => {
    const exported = exportGrades(book, table, column, {
      maximum,
      replaces: flags.replace === true,
    });
    const notes = [...exported.notes];
    if (column.kind === 'new' && columns.length > 1)
      notes.push('To choose a column, add --into with its heading.');
    if (exported.differs && !flags.replace)
      notes.push('To replace the grades that differ, add --replace.');
    return { ...exported, notes };
  };
}
