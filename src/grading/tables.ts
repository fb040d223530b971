// The gradebook as tables: a row for each student, for people, and a row for each student and task, for programs.

import { writeSpreadsheet, writeTable } from './files/table.ts';
import { listed, plural } from '../projections/state/format.ts';
import { goalWords } from './grade.ts';
import { keyOf, type Task } from './assignment.ts';
import { scoreIn, solvedIn, type Cell, type Gradebook, type Row } from './gradebook.ts';
import type { MarkState, Question } from './marks.ts';

const RESULTS: Readonly<Record<MarkState, string>> = {
  solved: 'Solved',
  attempted: 'Not solved',
  copied: 'Copied',
  edited: 'Edited',
  unreadable: 'Cannot be read',
};

export const resultOf = ({ best }: Cell): string =>
  best === null ? 'Missing' : RESULTS[best.mark.state];

/** `Solved: 5 actions; same run as Hugo Martin` */
export function cellWords(cell: Cell): string {
  const same = cell.same.length === 0 ? '' : `; same run as ${listed(cell.same)}`;
  if (cell.best === null) return 'Missing';
  const { words, detail } = cell.best.mark;
  return `${resultOf(cell)}: ${words}${detail === undefined ? '' : `, ${detail}`}${same}`;
}

const notesOf = ({ notes, unknown }: Row): string =>
  [...notes, ...(unknown?.suggestion ? [`This may be ${unknown.suggestion}.`] : [])].join(' ');

/** Scores are whole percentages, because the decimal point depends on the spreadsheet's language. */
export function gradebookCsv({ assignment, rows, waiting }: Gradebook): string {
  const heads = assignment.tasks.flatMap(({ title }) => [`${title} (%)`, title]);
  const lines = [...rows, ...waiting].map((row) => [
    row.name,
    `${solvedIn(row)}`,
    `${scoreIn(row)}`,
    ...row.cells.flatMap((cell) => [
      `${Math.round(100 * (cell.best?.mark.credit ?? 0))}`,
      cellWords(cell),
    ]),
    notesOf(row),
    row.entries.map(({ source }) => source).join('; '),
  ]);
  return writeSpreadsheet([['name', 'solved', 'score (%)', ...heads, 'note', 'files'], ...lines]);
}

const COLUMNS = ['name', 'result', 'goals', 'rule', 'actions', 'hints', 'same run as', 'note'];

/** The columns of a single challenge's table, and then the task. */
export function resultsCsv({ rows, waiting }: Gradebook): string {
  const lines = [...rows, ...waiting].flatMap((row) => row.cells.map((cell) => lineOf(row, cell)));
  return writeTable([[...COLUMNS, 'file', 'task'], ...lines]);
}

function lineOf(row: Row, cell: Cell): string[] {
  const { mark, entry } = cell.best ?? {};
  const grade = mark?.grade;
  const goals = grade ? goalWords(grade) : (/^\d+ of \d+/.exec(mark?.words ?? '')?.[0] ?? '');
  return [
    row.name,
    resultOf(cell),
    goals,
    grade?.rule ?? '',
    `${grade?.actions ?? 0}`,
    `${grade?.hints ?? ''}`,
    listed(cell.same),
    [row.unknown === null ? '' : 'Not on the roster.', mark?.note ?? ''].join(' ').trim(),
    entry?.source ?? '',
    keyOf(cell.task),
  ];
}

export const handInCount = ({ rows, waiting }: Gradebook): number =>
  [...rows, ...waiting].reduce((sum, { entries }) => sum + entries.length, 0);

export const withoutHandIn = ({ rows }: Gradebook): string[] =>
  rows.filter(({ entries }) => entries.length === 0).map(({ name }) => name);

/** For the command line: one line of counts, then everything that needs a look. */
export function summaryLines(book: Gradebook): string[] {
  const missing = withoutHandIn(book);
  const counts = `${plural(book.rows.length, 'student')}, ${plural(handInCount(book), 'hand-in')}`;
  return [
    `${counts}: ${plural(book.looks.length, 'thing needs', 'things need')} a look.`,
    ...book.looks.map(({ number, kind, title, text, rows: [row] }) =>
      kind === 'unknown' && row
        ? `${number}. ${title} ${notesOf(row)}`
        : `${number}. ${title}. ${text}`,
    ),
    ...(missing.length === 0 ? [] : [`Nothing from ${listed(missing)}.`]),
  ];
}

/** How many students chose each option of a question. Copied hand-ins do not count. */
export function tallyOf(
  { assignment, rows }: Gradebook,
  task: Task,
  { id, options, right }: Question,
): { readonly text: string; readonly count: number; readonly isRight: boolean }[] {
  const at = assignment.tasks.indexOf(task);
  const given = rows.map(({ cells }) => cells[at]?.best?.mark.answers?.[id]);
  const chosen = [...options, { id: null, text: 'I don’t know' }].map((option) => ({
    text: option.text,
    count: given.filter((answer) => answer === option.id).length,
    isRight: option.id !== null && option.id === right,
  }));
  const count = chosen.reduce((left, each) => left - each.count, rows.length);
  return [...chosen, { text: 'No answer', count, isRight: false }];
}
