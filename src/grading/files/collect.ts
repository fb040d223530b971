// Extracts submissions from whatever a teacher received: files, folders, archives, tables, email and pasted text. Nothing
// is dropped silently: input without a link or a Loom file becomes a submission that explains the problem.

import { paragraph, t } from '../../language/translate.ts';
import { NESTING_MAX, sizeProblem } from '../../lab/recording/limits.ts';
import { newUnzipBudget, isZip, readZip, type UnzipBudget } from './archive.ts';
import { binaryKind, binaryName } from '../../lab/files/binary-kind.ts';
import {
  hasManyZeros,
  peekText,
  readFileText,
  REPLACEMENT,
  textProblem,
} from '../../lab/files/decode.ts';
import { normalizeLines } from '../../lab/files/line-ends.ts';
import { fileKindOf, hasFormatLine } from '../../lab/files/file-kind.ts';
import { linkText, findLinks, type FoundLink } from './links.ts';
import { isMail, messagesOf, readMail } from './mail.ts';
import { filledRows, isMarkup, readHtml, type Markup } from './markup.ts';
import { readDocument, workbookSheets } from './office.ts';
import { headerOf, peopleOf, peopleTableOf } from './columns.ts';
import { isHidden, personOfPath, type Person } from './people.ts';
import type { Location, FilePart } from './location.ts';
import { readTable, type SheetRow } from './table.ts';
import { readFailure, type ReadFailure } from './read-failure.ts';

/** An input file. `path` uses forward slashes, and a trailing slash marks an empty folder. */
export type Source =
  | { readonly path: string; readonly text: string }
  | {
      readonly path: string;
      readonly size: number;
      /** Called once, when the file is processed. May throw. */
      readonly read: () => Uint8Array | Promise<Uint8Array>;
    };

export type Payload =
  /** A repaired link without the site address, such as `?challenge=…#m=1.…`. The `m` may be any letter. */
  | { readonly kind: 'link'; readonly link: string }
  /** A file's contents: JSON, or a lesson or challenge in YAML. */
  | { readonly kind: 'file'; readonly text: string }
  | { readonly kind: 'none'; readonly problem: ReadFailure };

export interface Submitter extends Person {
  /** The source of this identity: a platform's folder or file name, a table row, an email's sender, or a link's `?by=`. */
  readonly saidBy: 'platform' | 'table' | 'mail' | 'link';
}

interface Origin extends Location {
  /** The submitter, as determined independently of the payload. */
  readonly owner: Submitter | null;
}

export interface Submission extends Origin {
  readonly payload: Payload;
}

/** Returns the encoding that the user names for a file that is not UTF-8, or null. */
export type AskEncoding = (path: string, bytes: Uint8Array) => Promise<string | null>;

interface ReadContext extends Origin {
  readonly askEncoding: AskEncoding;
  /** Says how to name an encoding after all, for a file that stays unread without one. */
  readonly encodingAdvice: () => string | null;
  readonly depth: number;
  /** How much may still be unpacked from this source. */
  readonly budget: UnzipBudget;
}

/** Yields submissions in source order, holding one file or archive in memory at a time. Bad input never throws. */
export async function* collect(
  sources: Iterable<Source>,
  askEncoding: AskEncoding = async () => null,
  encodingAdvice: ReadContext['encodingAdvice'] = () => null,
): AsyncGenerator<Submission> {
  for (const source of sources) {
    const budget = newUnzipBudget();
    const top = { path: '', place: [], owner: null, depth: 0, budget, askEncoding, encodingAdvice };
    const at = enterFile(top, source.path);
    try {
      if ('text' in source) yield* fromText(at, normalizeLines(source.text));
      else if (sizeProblem(source.size) === null) yield* fromBytes(at, await source.read());
      else yield rejected(at, 'nothing', () => sizeProblem(source.size) ?? '');
    } catch (error) {
      yield failed(at, error);
    }
  }
}

function enterFile(outer: ReadContext, name: string): ReadContext {
  const path = outer.path === '' ? name : `${outer.path}/${name}`;
  const person = personOfPath(path);
  const owner: Submitter | null = person === null ? outer.owner : { ...person, saidBy: 'platform' };
  return { ...outer, path, owner, depth: outer.depth + 1 };
}

const submission = ({ path, place, owner }: Origin, payload: Payload): Submission => ({
  path,
  place,
  owner,
  payload,
});

const rejected = (at: Origin, kind: ReadFailure['kind'], reason: () => string): Submission =>
  submission(at, { kind: 'none', problem: readFailure(kind, reason) });

const askAgain = (problem: string): string =>
  paragraph([problem, t('Ask for the link, or for the file that Loom saves.')]);

const tooDeep = (at: Origin): Submission =>
  rejected(at, 'nothing', () =>
    t('This is packed more than {most} levels deep. Unpack it yourself, and add the folder.', {
      most: NESTING_MAX,
    }),
  );

const failed = (at: Origin, error: unknown): Submission =>
  rejected(at, 'damaged', () =>
    t('This file cannot be read: {error}', { error: (error as Error).message }),
  );

/** Reads one file, turning an error into a failed submission so that the rest of its archive is still read. */
async function* fromBytes(at: ReadContext, bytes: Uint8Array): AsyncGenerator<Submission> {
  try {
    yield* fromBytesByKind(at, bytes);
  } catch (error) {
    yield failed(at, error);
  }
}

async function* fromBytesByKind(at: ReadContext, bytes: Uint8Array): AsyncGenerator<Submission> {
  if (isZip(bytes)) return yield* fromZip(at, bytes);
  const kind = binaryKind(bytes);
  if (kind !== null)
    return yield rejected(at, kind === 'picture' ? 'picture' : 'nothing', () =>
      askAgain(t('This is {what}, which Loom does not read.', { what: binaryName(kind) })),
    );
  const read = readFileText(bytes);
  return yield* read.ok ? fromText(at, read.text) : fromOtherEncoding(at, bytes);
}

/**
 * Reads a file that is not UTF-8. Links are ASCII and count in any case, so the user is asked for the encoding only if
 * more depends on it, such as the names in a table.
 */
async function* fromOtherEncoding(at: ReadContext, bytes: Uint8Array): AsyncGenerator<Submission> {
  // Bytes of another encoding can form a valid UTF-8 character by chance, so trust nothing but ASCII.
  const ascii = peekText(bytes).replace(/\P{ASCII}/gu, REPLACEMENT);
  const found = await Array.fromAsync(fromText(at, ascii));
  const intact = found.filter(({ payload }) => !isGarbled(payload));
  const isTable = found.some(({ path, place }) => path === at.path && place.some(isRow));
  if (intact.length === found.length && !isTable && !hasManyZeros(ascii)) return yield* found;
  const encoding = (await at.askEncoding(at.path, bytes)) ?? 'utf-8';
  const read = readFileText(bytes, encoding);
  if (read.ok) return yield* fromText(at, read.text);
  const usable = intact.filter(({ payload }) => payload.kind !== 'none');
  yield* usable;
  return yield rejected(at, 'damaged', () =>
    paragraph([
      textProblem(bytes, encoding),
      read.needsEncoding === true && !hasManyZeros(ascii) ? at.encodingAdvice() : null,
      usable.length > 0 ? t('Only its links were read.') : null,
    ]),
  );
}

const isRow = ({ unit }: FilePart): boolean => unit === 'row';

const isGarbled = (payload: Payload): boolean =>
  payload.kind !== 'none' &&
  ('link' in payload ? payload.link : payload.text).includes(REPLACEMENT);

async function* fromZip(at: ReadContext, bytes: Uint8Array): AsyncGenerator<Submission> {
  if (at.depth > NESTING_MAX) return yield tooDeep(at);
  const read = readZip(bytes, at.budget);
  if (!read.ok) return yield rejected(at, read.kind, read.reason);
  const sheets = workbookSheets(read.files).filter((rows) => rows.length > 0);
  for (const [i, rows] of sheets.entries()) {
    const place: FilePart[] = sheets.length > 1 ? [{ unit: 'sheet', number: i + 1 }] : [];
    yield* fromTable({ ...at, place }, rows);
  }
  if (sheets.length > 0) return undefined;
  const markup = readDocument(read.files);
  if (markup !== null) return yield* fromMarkup(at, markup, 'document');
  const visible = read.files
    .filter(({ path }) => !path.split('/').some(isHidden))
    .toSorted((a, b) => (a.path < b.path ? -1 : Number(a.path > b.path)));
  // Drop the entries of non-empty folders. After sorting, a folder's contents come right after it.
  const files = visible.filter(
    ({ path }, i) => !path.endsWith('/') || visible[i + 1]?.path.startsWith(path) !== true,
  );
  for (const file of files)
    if (file.bytes !== null) yield* fromBytes(enterFile(at, file.path), file.bytes);
    else
      yield rejected(enterFile(at, file.path), 'damaged', () =>
        t('This file cannot be unpacked. Ask for it again.'),
      );
  if (files.length === 0) yield rejected(at, 'nothing', () => t('This archive is empty.'));
  if (files.some(({ path }) => personOfPath(path)?.name.includes(REPLACEMENT)))
    yield rejected(at, 'damaged', () =>
      t(
        'Some students’ names in this archive are not UTF-8. Unpack it yourself, and add the folder instead.',
      ),
    );
  return undefined;
}

const isJson = (text: string): boolean => /^\s*\{\s*(?:["“]|$)/.test(text);
const hasLink = (text: string): boolean => /#[a-z]=\d+\.[\w-]{20}/.test(text);

async function* fromText(at: ReadContext, text: string): AsyncGenerator<Submission> {
  if (text.trim() === '')
    return yield rejected(at, 'nothing', () =>
      at.path.endsWith('/') ? t('This folder is empty.') : t('This file is empty.'),
    );
  const kind = fileKindOf(text);
  if (kind === 'class-file')
    return yield rejected(at, 'assignment', () =>
      t(
        'This is the copy of Loom that the class got, and the student’s work is not in it. Ask the student to press “Save a file to hand in”.',
      ),
    );
  if ((isJson(text) && !hasLink(text)) || (kind === 'lesson' && hasFormatLine(text)))
    return yield submission(at, { kind: 'file', text });
  if (isMail(text)) return yield* fromMailbox(at, text);
  const isPage = /^\s*</.test(text) && !/\.[ct]sv$/i.test(at.path);
  const rows = isPage ? null : tableIn(at, text);
  if (rows !== null) return yield* fromTable(at, rows);
  if (isMarkup(text)) return yield* fromMarkup(at, readHtml(text), 'text');
  return yield* fromLinks(at, findLinks(text), 'text', isList(at, text));
}

/**
 * Whether the text lists several people's submissions, so that duplicate links count separately. Duplicates in one
 * person's text or in a quoted reply count once.
 */
const isList = ({ owner }: Origin, text: string): boolean =>
  owner === null && !/^(?:>|-+ ?Original|From: )/m.test(text);

function* fromMarkup(at: ReadContext, markup: Markup, container: Container): Generator<Submission> {
  const { text, tables, textBesideTables, hasQuote } = markup;
  const rows = filledRows(tables.flat());
  if (hasColumns(rows)) {
    const outside = findLinks(textBesideTables).filter(hasWorkFragment);
    yield* fromTable(at, rows);
    return outside.length > 0 ? yield* fromLinks(at, outside, container, true) : undefined;
  }
  // Handle a JSON file whose contents were pasted into a learning platform's text editor.
  if (isJson(text) && !hasLink(text)) return yield submission(at, { kind: 'file', text });
  return yield* fromLinks(at, findLinks(text), container, isList(at, text) && !hasQuote);
}

/** Parses text as a table if its file name, a header or tabs in every row suggest one. Commas alone could be prose. */
function tableIn({ path }: Origin, text: string): SheetRow[] | null {
  if (/\.[ct]sv$/i.test(path)) return readTable(text);
  const rows = readTable(text);
  const lines = text.split('\n', 100).filter((line) => line.trim() !== '');
  const isTabbed = lines.length > 1 && lines.every((line) => line.trimStart().includes('\t'));
  return isTabbed || hasColumns(rows) ? rows : null;
}

function hasColumns(rows: readonly SheetRow[]): boolean {
  const width = headerOf(rows)?.cells.length ?? 0;
  return width > 1 && rows.filter(({ cells }) => cells.length === width).length > 1;
}

function* fromTable(at: ReadContext, rows: readonly SheetRow[]): Generator<Submission> {
  const people = peopleOf(peopleTableOf(rows));
  if (people.length === 0) yield rejected(at, 'nothing', () => t('This table has no rows.'));
  for (const { number, cells, person } of people) {
    const isNamed = person.name !== '' || person.email !== '' || person.id !== '';
    const owner: Submitter | null = isNamed ? { ...person, saidBy: 'table' } : null;
    const rowContext = { ...enterPart(at, 'row', number), owner: at.owner ?? owner };
    const files = cells.filter((cell) => isJson(cell) && !hasLink(cell));
    const links = cells.flatMap((cell) => findLinks(isMarkup(cell) ? readHtml(cell).text : cell));
    for (const text of files) yield submission(rowContext, { kind: 'file', text });
    if (files.length === 0 || links.length > 0) yield* fromLinks(rowContext, links, 'row', false);
  }
}

const enterPart = (at: ReadContext, unit: FilePart['unit'], number: number): ReadContext => ({
  ...at,
  place: [...at.place, { unit, number }],
});

const isAssignment = ({ fragment }: FoundLink): boolean => fragment.startsWith('#a=');
/** Whether the link has a fragment that is neither a scene (`#s=`) nor an assignment (`#a=`). */
const hasWorkFragment = ({ fragment }: FoundLink): boolean => /^#[^sa]/.test(fragment);
const isHandIn = (link: FoundLink): boolean =>
  /\b(?:by|hints)=/.test(link.query) || hasWorkFragment(link);

const NO_LINK = {
  text: () => t('There is no link to a run in this text.'),
  document: () => t('There is no link to a run in this document.'),
  row: () => t('There is no link to a run in this row.'),
  mail: () => t('There is no link to a run in this mail.'),
};

type Container = keyof typeof NO_LINK;

function* fromLinks(
  at: ReadContext,
  found: readonly FoundLink[],
  container: Container,
  keepsDuplicates: boolean,
): Generator<Submission> {
  // If the text contains a submitted run, ignore the link that the teacher sent to assign the task.
  const hasRun = found.some(({ fragment }) => fragment !== '' && !fragment.startsWith('#s='));
  const hasHandIn = found.some(isHandIn);
  const all = found
    .filter(({ isEcho }) => !isEcho)
    .filter((link) => !hasRun || isHandIn(link) || (isAssignment(link) && !hasHandIn))
    .map(linkText);
  const links = keepsDuplicates ? all : [...new Set(all)];
  if (links.length === 0) yield rejected(at, 'nothing', () => askAgain(NO_LINK[container]()));
  for (const [i, link] of links.entries())
    yield submission(links.length > 1 ? enterPart(at, 'link', i + 1) : at, { kind: 'link', link });
}

async function* fromMailbox(mailbox: ReadContext, text: string): AsyncGenerator<Submission> {
  const messages = messagesOf(text);
  for (const [i, message] of messages.entries()) {
    const place = messages.length > 1 ? enterPart(mailbox, 'mail', i + 1) : mailbox;
    const mail = mailbox.depth > NESTING_MAX ? null : await readMail(message).catch(() => null);
    if (mail === null) {
      if (mailbox.depth > NESTING_MAX) yield tooDeep(place);
      else yield rejected(place, 'damaged', () => askAgain(t('This mail is damaged.')));
      continue;
    }
    const sender: Submitter | null = mail.from === null ? null : { ...mail.from, saidBy: 'mail' };
    const at = { ...place, owner: mailbox.owner?.saidBy === 'platform' ? mailbox.owner : sender };
    const [plain = [], html = []] = mail.texts.map(findLinks);
    const links = html.some(({ fragment }) => fragment !== '') ? html : plain;
    const hasRun = links.some((link) => link.fragment !== '' && !isAssignment(link));
    // Skip image attachments, such as a logo in an email signature.
    const files = mail.attachments.filter(({ bytes }) => binaryKind(bytes) !== 'picture');
    const [body = ''] = mail.texts;
    if (!hasRun && isJson(body)) yield submission(at, { kind: 'file', text: body });
    else if (hasRun || files.length === 0) yield* fromLinks(at, links, 'mail', false);
    for (const { name, bytes } of files) yield* fromBytes(enterFile(at, name), bytes);
  }
}
