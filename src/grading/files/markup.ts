// Extracts text, links and tables from the web pages and office documents in which hand-ins arrive.

import { Parser } from 'htmlparser2';
import type { SheetRow } from './table.ts';

/** Whether a text that came without a file type has HTML or XML in it. */
export const isMarkup = (text: string): boolean =>
  /<(?:html|body|p|div|br|wbr|a|span|td|meta|\?xml)[\s/>]/i.test(text);

export interface Markup {
  readonly text: string;
  /** The cells of each row of each table. */
  readonly tables: readonly string[][][];
  readonly textBesideTables: string;
  /** Whether it quotes another text, as a reply does. */
  readonly hasQuote: boolean;
}

/** A piece of text, and the address that it links to. The target is empty outside a link. */
interface TextRun {
  readonly text: string;
  readonly target: string;
}

type Attributes = Readonly<Record<string, string>>;

// Each set has the elements of HTML, Word and OpenDocument.
const LINKS = new Set(['a', 'w:hyperlink', 'text:a']);
const TABLES = new Set(['table', 'w:tbl', 'table:table']);
const ROWS = new Set(['tr', 'w:tr', 'table:table-row']);
const CELLS = new Set(['td', 'th', 'w:tc', 'table:table-cell']);
const BREAKS = /^(?:br|p|div|li|tr|td|h\d|w:p|w:br|text:p)$/;

/** Matches the end of a complete link body, even if an email scanner has wrapped the link. */
const COMPLETE_LINK = /[\w-]{40}\.[\da-f]{8}/;

/** Caps the expansion of a repeated cell, because a row's last cell may repeat over thousands of empty columns. */
const REPEATS_MAX = 100;

/** Reads HTML. An address in angle brackets, as plain-text email writes it, stays text. */
export const readHtml = (html: string): Markup =>
  readMarkup(html.replace(/<(?=https?:)/gi, '&lt;'), null);

/**
 * Reads the XML of a Word or OpenDocument file, or HTML if `wordTargets` is null. Word stores each link's target in a
 * separate file, under an id.
 */
export function readMarkup(
  source: string,
  wordTargets: ReadonlyMap<string, string> | null,
): Markup {
  const runs: TextRun[] = [];
  const runsBesideTables: TextRun[] = [];
  const tables: TextRun[][][][] = [[]];
  let row: TextRun[][] | null = null;
  let target = '';
  /** The instruction of the Word field that is being read, such as `HYPERLINK "…"`. */
  let field: string | null = null;
  let bodyStart = 0;
  let hasQuote = false;
  // Word stores a second copy of each text box in `mc:Fallback`, for older programs.
  let fallbackDepth = 0;

  const add = (text: string, link = target): void => {
    const run = { text, target: link };
    runs.push(run);
    (row?.at(-1) ?? runsBesideTables).push(run);
  };
  const beginLink = (address: string): void => {
    target = address;
    add('');
  };
  const onopentag = (name: string, attributes: Attributes): void => {
    if (name === 'mc:Fallback') fallbackDepth++;
    if (fallbackDepth > 0) return;
    if (name === 'blockquote') hasQuote = true;
    if (TABLES.has(name)) tables.push([]);
    if (ROWS.has(name)) tables.at(-1)?.push((row = []));
    if (CELLS.has(name)) row?.push(...cellsOf(attributes));
    if (BREAKS.test(name)) add('\n');
    if (name === 'w:fldChar') {
      beginLink(targetOfField(field ?? ''));
      field = attributes['w:fldCharType'] === 'begin' ? '' : null;
    }
    const address = targetOf(attributes, wordTargets);
    if (LINKS.has(name)) beginLink(address);
    else if (COMPLETE_LINK.test(address)) add('', address);
  };
  const ontext = (text: string): void => {
    if (fallbackDepth > 0) return;
    if (field === null) add(text);
    else field += text;
  };
  const onclosetag = (name: string): void => {
    if (name === 'mc:Fallback') fallbackDepth--;
    if (fallbackDepth > 0) return;
    if (name === 'head') bodyStart = runs.length;
    if (LINKS.has(name)) target = '';
    if (BREAKS.test(name)) add('\n');
    if (ROWS.has(name)) row = null;
  };
  const options = { xmlMode: wordTargets !== null, recognizeCDATA: true };
  new Parser({ onopentag, ontext, onclosetag }, options).end(source);

  // Skip the HTML `<head>` if the body has the link, because a redirect page contains the same link in both.
  const body = textOf(runs.slice(bodyStart));
  return {
    text: COMPLETE_LINK.test(body) ? body : textOf(runs),
    tables: tables.map((rows) => rows.map((cells) => cells.map((cell) => textOf(cell).trim()))),
    textBesideTables: textOf(runsBesideTables),
    hasQuote,
  };
}

/** Numbers a table's rows, and drops the empty ones. */
export const filledRows = (rows: readonly string[][]): SheetRow[] =>
  rows.map((cells, i) => ({ number: i + 1, cells })).filter(isFilled);

export const isFilled = ({ cells }: SheetRow): boolean => cells.some((cell) => cell !== '');

const withAnchor = (address: string, anchor: string | undefined): string =>
  anchor === undefined ? address : `${address}#${anchor}`;

function targetOf(attributes: Attributes, wordTargets: ReadonlyMap<string, string> | null): string {
  const stored = wordTargets?.get(attributes['r:id'] ?? '');
  if (stored !== undefined) return withAnchor(stored, attributes['w:anchor']);
  return attributes['href'] ?? attributes['xlink:href'] ?? attributes['content'] ?? '';
}

/** Returns the target of a link in Word's older format. It is empty for any other field. */
function targetOfField(instruction: string): string {
  const [, address = '', anchor] =
    /HYPERLINK "([^"]*)"(?: +\\l "([^"]*)")?/.exec(instruction) ?? [];
  return withAnchor(address, anchor);
}

/** OpenDocument stores identical adjacent cells as one cell with a count, so the copies share one list of runs. */
function cellsOf(attributes: Attributes): TextRun[][] {
  const count = Number(attributes['table:number-columns-repeated'] ?? 1);
  const cell: TextRun[] = [];
  return Array.from({ length: Math.min(count, REPEATS_MAX) }, () => cell);
}

/**
 * Joins runs into plain text. A link becomes its target if that is a complete Loom link, because the visible text may be
 * shortened. Otherwise, an address in the visible text is used.
 */
function textOf(runs: readonly TextRun[]): string {
  let text = '';
  let shown = '';
  for (const [i, run] of runs.entries()) {
    const { target } = run;
    shown += run.text;
    // Join the parts of one link first, because editors split a link where its style changes.
    if (runs[i + 1]?.target === target) continue;
    const usesTarget = target !== '' && (COMPLETE_LINK.test(target) || !/[?#]\w+=/.test(shown));
    text += usesTarget ? ` ${target} ` : shown;
    shown = '';
  }
  return text;
}
