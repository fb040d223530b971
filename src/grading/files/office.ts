// Reads the office files that are zip archives: Word, Excel and OpenDocument.

import { strFromU8 } from 'fflate';
import { DomUtils, parseDocument } from 'htmlparser2';
import type { ArchiveFile } from './archive.ts';
import { filledRows, isFilled, readMarkup, type Markup } from './markup.ts';
import type { SheetRow } from './table.ts';

const { getElementsByTagName, textContent } = DomUtils;

type XmlElement = ReturnType<typeof getElementsByTagName>[number];

function partOf(files: readonly ArchiveFile[], name: string): string | null {
  const bytes = files.find(({ path }) => path === name)?.bytes ?? null;
  return bytes === null ? null : strFromU8(bytes);
}

const elementsOf = (files: readonly ArchiveFile[], part: string, name: string): XmlElement[] =>
  getElementsByTagName(name, parseDocument(partOf(files, part) ?? '', { xmlMode: true }));

/** Reads a Word or OpenDocument file. Returns null for any other archive. */
export function readDocument(files: readonly ArchiveFile[]): Markup | null {
  const body = partOf(files, 'word/document.xml') ?? partOf(files, 'content.xml');
  if (body === null) return null;
  const links = elementsOf(files, 'word/_rels/document.xml.rels', 'Relationship');
  const targets = links.map(
    ({ attribs }) => [attribs['Id'] ?? '', attribs['Target'] ?? ''] as const,
  );
  return readMarkup(body, new Map(targets));
}

/** Returns the rows of each sheet of a workbook. Empty for any other archive. */
export function workbookSheets(files: readonly ArchiveFile[]): SheetRow[][] {
  if (partOf(files, 'mimetype')?.endsWith('.spreadsheet') === true)
    return (readDocument(files)?.tables ?? []).map(filledRows);
  const sharedStrings = elementsOf(files, 'xl/sharedStrings.xml', 'si').map(valueOf);
  return files
    .filter(({ path }) => /^xl\/worksheets\/[^/]+\.xml$/.test(path))
    .map(({ path }) =>
      elementsOf(files, path, 'row')
        .map((row, i) => ({
          number: Number(row.attribs['r'] ?? i + 1),
          cells: cellsOf(row, sharedStrings),
        }))
        .filter(isFilled),
    );
}

/** Returns what Excel displays, without a formula, or the pronunciation guide (`rPh`) that follows a Japanese name. */
function valueOf(element: XmlElement): string {
  const parts = getElementsByTagName((name) => name === 'v' || name === 't', element);
  return textContent(parts.filter(({ parent }) => (parent as XmlElement).name !== 'rPh')).trim();
}

function cellsOf(row: XmlElement, sharedStrings: readonly string[]): string[] {
  const cells: string[] = [];
  for (const cell of getElementsByTagName('c', row)) {
    const [, high = '', low = ''] = /^([A-Z]?)([A-Z])\d/.exec(cell.attribs['r'] ?? '') ?? [];
    // Pad up to the cell's column, because a workbook omits empty cells. Column A is 1, and AA is 27.
    const letter = (char: string): number => (char === '' ? 0 : char.charCodeAt(0) - 64);
    while (cells.length < letter(high) * 26 + letter(low) - 1) cells.push('');
    const value = valueOf(cell);
    cells.push(cell.attribs['t'] === 's' ? (sharedStrings[Number(value)] ?? '') : value);
  }
  return cells;
}
