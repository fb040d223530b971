// Formats a schedule's steps and crashes as text tables for a terminal.

import { escapeControls } from '../base/printable.ts';
import { lengthInLetters } from '../language/text-width.ts';
import type { StepsTable } from '../projections/pictures/steps/steps-table.ts';
import { series } from '../projections/state/format.ts';
import {
  LEFT_WORDS,
  noCrashWords,
  pointWords,
  victimWords,
} from '../schedules/pictures/grid-words.ts';
import type { CrashGrid } from '../schedules/run-many.ts';

/** Aligns rows into columns. The last cell of a row may overflow, so it is ignored when measuring column widths. */
export function columns(rows: readonly (readonly string[])[]): string {
  const safe = rows.map((row) => row.map(escapeControls));
  const widthOf = (column: number): number =>
    Math.max(...safe.map((row) => lengthInLetters(row.slice(0, -1)[column] ?? '')));
  const padded = (cell: string, column: number): string =>
    cell + ' '.repeat(Math.max(0, widthOf(column) - lengthInLetters(cell)));
  return safe.map((row) => row.map(padded).join('   ').trimEnd()).join('\n');
}

/** Formats the steps as a table with one column per transaction, followed by a column of notes. */
export function stepColumns({ clients, rows }: StepsTable, names: readonly string[]): string {
  const steps = rows.filter(({ type }) => type !== 'gap' && type !== 'start');
  const lines = steps.map(({ client, label, value, note, why, isPart }) => {
    const step = `${isPart ? '  ' : ''}${label}${value === undefined ? '' : ` → ${value}`}`;
    const cells = clients.map((each) => (each === client ? step : ''));
    return client === null ? [step] : [...cells, series([note ?? [], why ?? []].flat())];
  });
  return columns([[...names, ''], ...lines]);
}

/** Formats the crash results as a table. Crash points have long names, so the columns are numbered and listed in a legend. */
export function crashTable({ txn, points, victims, squares }: CrashGrid): string {
  if (points.length === 0) return noCrashWords(txn);
  const rows = victims.map((victim, row) => [
    victimWords(victim),
    ...(squares[row] ?? []).map((square) =>
      square ? `${LEFT_WORDS[square.left]()}${square.answer === 'unknown' ? '*' : ''}` : '',
    ),
  ]);
  return [
    columns([['Who dies', ...points.map((_, i) => `${i + 1}`)], ...rows]),
    '',
    ...points.map((point, i) => `${i + 1}  ${pointWords(point)}`),
    '*  The client never learned the outcome',
  ].join('\n');
}
