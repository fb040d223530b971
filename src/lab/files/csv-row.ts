// Writes one CSV row, escaping text that a spreadsheet would run as a formula.

import papa from 'papaparse';

/** A spreadsheet would run text that begins like a formula. A negative number is safe, and null is an empty cell. */
function cellText(cell: Cell): string {
  if (typeof cell !== 'string') return `${cell ?? ''}`;
  return /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
}

type Cell = string | number | boolean | null;

/** The row has no line ending. */
export const csvRow = (cells: readonly Cell[], delimiter = ','): string =>
  papa.unparse([cells.map(cellText)], { delimiter, newline: '\r\n', escapeFormulae: false });
