// Extracts text, links and tables from the web pages and office documents in which hand-ins arrive.

import { decodeHTMLStrict } from 'entities/decode';
import type { ArchiveFile } from './archive.ts';
import { decodeText } from '../../lab/files/decode.ts';
import type { SheetRow } from './table.ts';

export const isMarkup = (text: string): boolean =>
  /<(?:html|body|p|div|br|wbr|a|span|td|meta|\?xml)[\s/>]/i.test(text);

const BREAKS = /^<\/?(?:br|p|div|li|tr|td|h\d|w:p|w:br|text:p)[\s/>]/i;
const TAG = /<[/!?]?[a-z][\w:-]*(?:\s[^<>]*)?\/?>/gi;
const TARGET = /\b(?:href|target|content)\s*=\s*(?:"([^"]*)"|'([^']*)')/i;
/** Matches the end of a complete link body, even if an email scanner has wrapped the link. */
const COMPLETE_LINK = /[\w-]{40}\.[\da-f]{8}/;

const targetOf = (tag: string): string => {
  const [, double, single] = TARGET.exec(tag) ?? [];
  return double ?? single ?? '';
};

/** Matches anchors separated only by formatting, because editors split a link where its style changes. */
const ANCHORS =
  /(<a\s[^<>]*>)((?:[^<]|<(?!\/?a[\s>])|<\/a>(?:<\/?(?:b|i|u|em|strong|span|font|wbr|w:proofErr|w:bookmark\w+)\b[^<>]*>)*\1)*)<\/a>/gi;

/**
 * Converts markup to plain text. Each anchor becomes its target if that is a complete Loom link, because the visible text
 * may be shortened. Otherwise, a link in the visible text is used.
 */
export function textOfMarkup(markup: string): string {
  // Skip the HTML `<head>` if the body has the link, because a redirect page contains the same link in both.
  const [, body = ''] = markup.split(/<\/head>/i);
  const text = (COMPLETE_LINK.test(body) ? body : markup)
    .replace(ANCHORS, (_, tag: string, shown: string) =>
      COMPLETE_LINK.test(targetOf(tag)) || !/[?#]\w+=/.test(shown) ? ` ${targetOf(tag)} ` : shown,
    )
    .replace(TAG, (tag) => {
      if (COMPLETE_LINK.test(targetOf(tag))) return ` ${targetOf(tag)} `;
      return BREAKS.test(tag) ? '\n' : '';
    });
  return decodeHTMLStrict(text);
}

const innerText = (xml: string): string => decodeHTMLStrict(xml.replace(TAG, '')).trim();

const ROW = /<(tr|w:tr|table:table-row)(?=[\s>])[^]*?(?=<\1[\s>]|<\/\1>|<\/table>|$)/gi;

/** Caps the expansion of a repeated cell, because a row's last cell may repeat over thousands of empty columns. */
const REPEATS_MAX = 100;

/** Expands a repeated cell. OpenDocument stores identical adjacent cells, even empty ones, as one cell with a count. */
function repeatedCell(cell: string): string[] {
  const [, times = 1] = /^<[^<>]*\btable:number-columns-repeated="(\d+)"/.exec(cell) ?? [];
  const text = textOfMarkup(cell).trim();
  return Array.from({ length: Math.min(Number(times), REPEATS_MAX) }, () => text);
}

export const rowsOfMarkup = (markup: string): SheetRow[] =>
  (markup.match(ROW) ?? [])
    .map((row, i) => ({
      number: i + 1,
      cells: row
        .split(/(?=<(?:t[dh]|w:tc|table:table-cell)[\s/>])/i)
        .slice(1)
        .flatMap(repeatedCell),
    }))
    .filter(({ cells }) => cells.some((cell) => cell !== ''));

export const textBesideRows = (markup: string): string => textOfMarkup(markup.replace(ROW, '\n'));

const archivedText = (files: readonly ArchiveFile[], name: string): string | null => {
  const bytes = files.find(({ path }) => path === name)?.bytes ?? null;
  return bytes === null ? null : decodeText(bytes).text;
};

/** Matches a link in Word's older field format: the field code with the target, followed by the displayed text. */
const FIELD =
  /<w:fldChar\s[^<>]*"begin"[^<>]*>((?:[^<]|<(?!w:fldChar))*)<w:fldChar\s[^<>]*"separate"[^<>]*>((?:[^<]|<(?!w:fldChar))*)/g;

// Untranslated: this is HTML.
const openingTag = (target: string, anchor: string | undefined): string =>
  `<a href="${target}${anchor === undefined ? '' : `#${anchor}`}">`;

function anchorOfField(field: string, code: string, shown: string): string {
  const [, target, anchor] = /HYPERLINK "([^"]*)"(?: +\\l "([^"]*)")?/.exec(innerText(code)) ?? [];
  if (target === undefined) return field;
  return `${openingTag(target, anchor)}${shown}</a>`;
}

/** Returns the markup of a Word or OpenDocument file with its links converted to HTML, or null for any other archive. */
export function documentMarkup(files: readonly ArchiveFile[]): string | null {
  const body = archivedText(files, 'word/document.xml') ?? archivedText(files, 'content.xml');
  if (body === null) return null;
  // Look up the link targets, which Word stores in a separate file, without the part after the `#`.
  const targets = new Map(
    (archivedText(files, 'word/_rels/document.xml.rels')?.match(TAG) ?? []).map((tag) => [
      /\bId="([^"]*)"/.exec(tag)?.[1],
      /\bTarget="([^"]*)"/.exec(tag)?.[1] ?? '',
    ]),
  );
  const anchored = body.replace(/<w:hyperlink\s[^<>]*>/g, (tag) => {
    const anchor = /w:anchor="([^"]*)"/.exec(tag)?.[1];
    const target = targets.get(/r:id="([^"]*)"/.exec(tag)?.[1]) ?? '';
    return openingTag(target, anchor);
  });
  // Drop the fallback copy of each text box, which Word stores for older programs.
  return anchored
    .replace(/<mc:Fallback[\s>][^]*?(?:<\/mc:Fallback>|$)/g, '')
    .replace(FIELD, anchorOfField)
    .replaceAll('<text:a ', '<a ')
    .replace(/<\/(?:w:hyperlink|text:a)>/g, '</a>');
}

/** The rows of each sheet of a workbook. Empty for any other archive. */
export function workbookSheets(files: readonly ArchiveFile[]): SheetRow[][] {
  if (archivedText(files, 'mimetype')?.endsWith('.spreadsheet') === true)
    return (archivedText(files, 'content.xml') ?? '').split('</table:table>').map(rowsOfMarkup);
  // Drop the pronunciation guide (`rPh`) that Excel stores after a Japanese name but does not display.
  const sharedStrings = (archivedText(files, 'xl/sharedStrings.xml') ?? '')
    .split('</si>')
    .map((string) => innerText(string.split('<rPh')[0] ?? ''));
  const sheets = files.filter(({ path }) => /^xl\/worksheets\/[^/]+\.xml$/.test(path));
  return sheets.map(({ path }) =>
    (archivedText(files, path) ?? '')
      .split(/<row\b/)
      .slice(1)
      .map((row, i) => ({
        number: Number(/^[^>]*\br="(\d+)"/.exec(row)?.[1] ?? i + 1),
        cells: cellsOf(row.split('</row>')[0] ?? '', sharedStrings),
      }))
      .filter(({ cells }) => cells.some((cell) => cell !== '')),
  );
}

function cellsOf(row: string, sharedStrings: readonly string[]): string[] {
  const cells: string[] = [];
  for (const cell of row.split(/(?=<c[\s>])/).slice(1)) {
    const [, high = '', low = ''] = /^<c[^>]*\br="([A-Z]?)([A-Z])\d/.exec(cell) ?? [];
    // Pad up to the cell's column, because a workbook omits empty cells. Column A is 1, and AA is 27.
    const letter = (char: string) => (char === '' ? 0 : char.charCodeAt(0) - 64);
    while (cells.length < letter(high) * 26 + letter(low) - 1) cells.push('');
    const value = innerText(cell.replace(/<f[\s>][^<]*<\/f>/, ''));
    cells.push(/^<c[^>]*\bt="s"/.test(cell) ? (sharedStrings[Number(value)] ?? '') : value);
  }
  return cells;
}
