// The gradebook as tables: a row for each student, for people, and a row for each student and task, for programs.

import { inEnglish, paragraph, t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { keyOf, type Task } from './assignment.ts';
import { concernNote, someOf } from './concern.ts';
import {
  briefWords,
  detailWords,
  goalWords,
  noteWords,
  ruleOffWords,
  STATE_WORDS,
  type Shorten,
} from './diagnosis-words.ts';
import { isRun, type Diagnosis } from './diagnosis.ts';
import { locationWords } from './files/place.ts';
import { writeSpreadsheet, writeTable } from './files/table.ts';
import {
  creditIn,
  scoreIn,
  solvedIn,
  stateIn,
  type Cell,
  type Gradebook,
  type Row,
} from './gradebook.ts';
import type { Question } from './marks.ts';
import { taskTitle } from './own-rule.ts';

function resultIn(cell: Cell): string {
  const state = stateIn(cell);
  return state === 'missing' ? t('Missing') : STATE_WORDS[state]();
}

/** `Solved: 5 actions; same run as Hugo Martin` */
export function cellWords(cell: Cell, short: Shorten): string {
  const { best, same } = cell;
  const result = resultIn(cell);
  if (best === null) return result;
  const brief = briefWords(best.diagnosis, short);
  const detail = detailWords(best.diagnosis);
  const details = detail === null ? brief : series([brief, detail]);
  if (same.count === 0) return t('{result}: {details}', { result, details });
  const others = someOf(same.names, same.count);
  return t('{result}: {details}; same run as {others}', { result, details, others });
}

export function rowNote({ concerns, unknown }: Row, short: Shorten): string {
  const student = unknown?.suggestion ?? null;
  return paragraph([
    ...concerns.map((concern) => concernNote(concern, short)),
    student === null ? null : t('This may be {student}.', { student }),
  ]);
}

/** Scores are whole percentages, because the decimal point depends on the spreadsheet's language. */
export function gradebookCsv({ assignment, rows, waiting, short }: Gradebook): string {
  const lineOf = (row: Row): string[] => [
    row.name,
    `${solvedIn(row)}`,
    `${scoreIn(row)}`,
    ...row.cells.flatMap((cell) => [`${Math.round(100 * creditIn(cell))}`, cellWords(cell, short)]),
    rowNote(row, short),
    row.entries.map(locationWords).join('; '),
  ];
  const titles = inEnglish(() => assignment.tasks.map(taskTitle));
  const tasks = titles.flatMap((title) => [`${title} (%)`, title]);
  // Untranslated: programs find the columns by these names.
  const columns = ['name', 'solved', 'score (%)', ...tasks, 'note', 'files'];
  return writeSpreadsheet([columns, ...inEnglish(() => [...rows, ...waiting].map(lineOf))]);
}

// Untranslated: programs find the columns by these names.
export const COLUMNS = [
  'name',
  'result',
  'goals',
  'rule',
  'actions',
  'hints',
  'same run as',
  'note',
  'file',
];

/** The columns `goals`, `rule`, `actions` and `hints`. */
export function figuresOf(diagnosis: Diagnosis | undefined): string[] {
  if (diagnosis === undefined) return ['', '', '0', ''];
  const run = isRun(diagnosis) ? diagnosis : null;
  return [
    goalWords(diagnosis),
    (run && ruleOffWords(run)) ?? '',
    `${run?.attempt?.actions ?? 0}`,
    `${('hints' in diagnosis ? diagnosis.hints : null) ?? ''}`,
  ];
}

/** The columns of a single challenge's table, and then the task. */
export function resultsCsv({ rows, waiting }: Gradebook): string {
  const linesOf = (row: Row) => row.cells.map((cell) => resultLine(row, cell));
  const lines = inEnglish(() => [...rows, ...waiting].flatMap(linesOf));
  return writeTable([[...COLUMNS, 'task'], ...lines]);
}

function resultLine({ name, unknown }: Row, cell: Cell): string[] {
  const { best, same, task } = cell;
  return [
    name,
    resultIn(cell),
    ...figuresOf(best?.diagnosis),
    someOf(same.names, same.count),
    paragraph([unknown && t('Not on the roster.'), best && noteWords(best.diagnosis)]),
    best === null ? '' : locationWords(best.entry),
    keyOf(task),
  ];
}

export const handInCount = ({ rows, waiting }: Gradebook): number =>
  [...rows, ...waiting].reduce((sum, { entries }) => sum + entries.length, 0);

export const withoutHandIn = ({ rows }: Gradebook): string[] =>
  rows.filter(({ entries }) => entries.length === 0).map(({ name }) => name);

/** How many students chose each option of a question. Copied hand-ins do not count. */
export function tallyOf(
  { assignment, rows }: Gradebook,
  task: Task,
  { id, options, right }: Question,
): { readonly text: string; readonly count: number; readonly isRight: boolean }[] {
  const at = assignment.tasks.indexOf(task);
  const given = rows
    .map(({ cells }) => cells[at]?.best?.diagnosis)
    .map((diagnosis) => (diagnosis?.kind === 'lesson' ? diagnosis.answers[id] : undefined));
  const chosen = [...options, { id: null, text: t('I don’t know') }].map((option) => ({
    text: option.text,
    count: given.filter((answer) => answer === option.id).length,
    isRight: option.id !== null && option.id === right,
  }));
  const count = chosen.reduce((left, each) => left - each.count, rows.length);
  return [...chosen, { text: t('No answer'), count, isRight: false }];
}
