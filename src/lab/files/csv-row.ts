// Writes one CSV row, escaping text that a spreadsheet would run as a formula.

import papa from 'papaparse';

/** Puts an apostrophe before text that a spreadsheet would run as a formula. Numbers are never escaped. */
function cellText(cell: Cell): string {
  if (typeof cell !== 'string') return `${cell ?? ''}`;
  return /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
}

type Cell = string | number | boolean | null;

/** Formats one CSV row, without a line ending. */
export const csvRow = (cells: readonly Cell[], delimiter = ','): string =>
  papa.unparse([cells.map(cellText)], { delimiter, newline: '\r\n', escapeFormulae: false });
