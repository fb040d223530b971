// Reads CSV with any common separator, and writes CSV that is safe to open in a spreadsheet.

import papa from 'papaparse';
import { csvRow } from '../../lab/files/csv-row.ts';
import { normalizeLines } from '../../lab/files/line-ends.ts';

export interface SheetRow {
  /** The row number as a spreadsheet shows it, starting at 1. */
  readonly number: number;
  readonly cells: readonly string[];
}

const SEPARATORS = ['\t', ';', ',', '|'];
/** The number of rows sampled to detect the separator. */
const SAMPLE = 50;
const DECLARATION = /^"?sep=(.)"?\n/i;

/** Returns all rows, including titles and the header, except empty rows and the line under a Markdown header. */
export function rawRows(saved: string): SheetRow[] {
  const text = normalizeLines(saved).replace(DECLARATION, '');
  const options = { delimiter: separatorOf(saved), newline: '\n' };
  const { data, errors } = papa.parse(text, options);
  // After a quoting error, parse each line separately, so that an unclosed quote cannot swallow the rows below.
  const rows = errors.some(({ type }) => type === 'Quotes')
    ? text.split('\n').map((line) => papa.parse(line, options).data[0] ?? [])
    : data;
  return rows
    .map((cells, i) => ({ number: i + 1, cells }))
    .filter(({ cells }) => cells.some((cell) => !/^(?::?-{3,}:?)?$/.test(cell.trim())));
}

/** Like `rawRows`, but trims the cells. */
export const readTable = (saved: string): SheetRow[] =>
  rawRows(saved).map(({ number, cells }) => ({ number, cells: cells.map((cell) => cell.trim()) }));

/** Returns the declared separator, or else the one that splits the most rows into the same number of cells. */
export function separatorOf(saved: string): string {
  const text = normalizeLines(saved);
  const [, declared] = DECLARATION.exec(text) ?? [];
  if (declared !== undefined) return declared;
  const scores = SEPARATORS.map((delimiter) => {
    const { data } = papa.parse(text, { delimiter, newline: '\n', preview: SAMPLE });
    const widths = data.map(({ length }) => length).filter((width) => width > 1);
    return Math.max(0, ...widths.map((width) => widths.filter((each) => each === width).length));
  });
  const best = Math.max(...scores);
  return best === 0 ? ',' : (SEPARATORS[scores.indexOf(best)] ?? ',');
}

/** Writes CSV without escaping formulas. */
export const writeRaw = (rows: readonly (readonly string[])[], delimiter = ','): string =>
  `${papa.unparse(rows, { delimiter, newline: '\r\n', escapeFormulae: false })}\r\n`;

/** Writes machine-readable CSV, without a byte order mark. Every row ends in a newline, so outputs can be concatenated. */
export const writeTable = (rows: readonly (readonly string[])[], separator = ','): string =>
  rows.map((row) => `${csvRow(row, separator)}\r\n`).join('');

/** Writes CSV with a byte order mark, which Excel needs to recognize UTF-8. */
export const writeSpreadsheet = (rows: readonly (readonly string[])[], separator = ','): string =>
  `\uFEFF${writeTable(rows, separator)}`;
