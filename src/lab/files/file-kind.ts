// Guesses what kind of file a text is: by its `format` line, or else by its fields or its shape. The guess picks a reader
// and explains a refusal. It does not say whether the file is valid.
// Untranslated file: it holds only names of formats and fields.

import { looksLikeSchedule } from '../console/schedule-shape.ts';
import { isScriptText, JAVASCRIPT } from './is-script.ts';
import { topFieldsOf, type TopFields } from './top-fields.ts';

/** The kinds that have a `format` line, by the part of it before the version. */
const KIND_OF_FORMAT = {
  loom: 'lesson',
  'loom-puzzle': 'puzzle',
  'loom-experiment': 'experiment',
  'loom-rule': 'exercise',
  'loom-assignment': 'assignment',
  'loom-recording': 'recording',
  'loom-hand-in': 'hand-in',
  'loom-work': 'work',
  'loom-history': 'history',
} as const;

type FormattedKind = (typeof KIND_OF_FORMAT)[keyof typeof KIND_OF_FORMAT];

export type FileKind =
  | FormattedKind
  | 'script'
  | 'schedule'
  | 'link'
  | 'film'
  | 'demo'
  | 'class-file'
  | 'web-page'
  | 'table'
  | 'unknown';

/** Fields that point to a kind. The first row that matches wins, so a kind comes before those whose fields it shares. */
const TELLING_FIELDS: readonly (readonly [FormattedKind, readonly string[]])[] = [
  ['assignment', ['tasks']],
  ['recording', ['commands']],
  ['experiment', ['vary', 'measure', 'seeds']],
  ['exercise', ['rule', 'facts']],
  ['lesson', ['script', 'steps']],
  ['puzzle', ['allow', 'story', 'roles', 'harm']],
];

/**
 * The fields that every valid file of a handwritten kind has. They overrule a `format` line that was copied from another
 * kind of file. An experiment comes before a lesson, because it has a `script` too.
 */
const REQUIRED_FIELDS: ReadonlyMap<FormattedKind, readonly string[]> = new Map([
  ['experiment', ['script', 'vary']],
  ['lesson', ['script']],
  ['puzzle', ['schedule']],
  ['exercise', ['rule']],
  ['assignment', ['tasks']],
]);

const CLASS_FILE = /^\s*<!doctype html>\s*<html data-single/i;
const WEB_PAGE = /^\s*<(?:!doctype html|html|head|body|iframe)\b/i;
const LINK = /^\s*[^\s#]*#[a-z]=\d+\.[\w-]/;
const FILM_EXPORT = /^export\b.*\bfilm\b/m;
const TEST_CALL = /^[ \t]*test(?:\.\w+)*\(/m;

/** A file's shape shows in this many characters, and the patterns would be slow on a whole large file. */
const START_LENGTH = 20_000;

export function fileKindOf(text: string): FileKind {
  const start = text.slice(0, START_LENGTH);
  if (CLASS_FILE.test(start)) return 'class-file';
  if (WEB_PAGE.test(start)) return 'web-page';
  if (JAVASCRIPT.test(start))
    return TEST_CALL.test(start) && !FILM_EXPORT.test(start) ? 'demo' : 'film';
  const fields = topFieldsOf(text);
  const declared = declaredKind(fields);
  if (declared !== null) return overrulingKind(declared, fields) ?? declared;
  return kindByFields(fields) ?? kindByShape(start);
}

/** Returns another kind, if the file has all of its required fields and they say more than those of the declared kind. */
function overrulingKind(declared: FormattedKind, fields: TopFields): FormattedKind | null {
  const own = REQUIRED_FIELDS.get(declared);
  if (own === undefined) return null;
  const hasAll = (names: readonly string[]): boolean => names.every((name) => fields.has(name));
  // An experiment that only lacks `vary` stays an experiment, so that its reader names the missing field.
  const present = own.filter((name) => fields.has(name));
  const explainsMore = (names: readonly string[]): boolean =>
    names.length > present.length && present.every((name) => names.includes(name));
  return (
    [...REQUIRED_FIELDS].find(([, names]) => hasAll(names) && explainsMore(names))?.[0] ?? null
  );
}

/** The kind that the file's `format` line names, even if its version is too new for this Loom. */
export const declaredKindOf = (text: string): FileKind | null => declaredKind(topFieldsOf(text));

export const hasFormatLine = (text: string): boolean => declaredKindOf(text) !== null;

function declaredKind(fields: TopFields): FormattedKind | null {
  return kindNamed(/^(.+)\/\d+$/.exec(fields.get('format') ?? '')?.[1]);
}

const kindNamed = (name = ''): FormattedKind | null =>
  Object.entries(KIND_OF_FORMAT).find(([format]) => format === name)?.[1] ?? null;

function kindByFields(fields: TopFields): FormattedKind | null {
  const names = new Set([...fields.keys()].map((name) => name.toLowerCase()));
  // A format with the wrong case or no version, or under a misspelled name, still says what its author meant.
  const meant = [...fields.values()].find((word) => /^loom[a-z-]*\/\d/i.test(word));
  return (
    kindNamed((meant ?? fields.get('format'))?.toLowerCase().split('/')[0]) ??
    TELLING_FIELDS.find(([, telling]) => telling.some((name) => names.has(name)))?.[0] ??
    // A textbook's schedule may have the label `Schedule:`, so that field alone does not make a puzzle.
    (names.has('schedule') && (names.has('id') || names.has('title')) ? 'puzzle' : null)
  );
}

function kindByShape(start: string): FileKind {
  if (LINK.test(start)) return 'link';
  if (isScriptText(start)) return 'script';
  if (looksLikeSchedule(start)) return 'schedule';
  return isTable(start) ? 'table' : 'unknown';
}

/** Whether the first rows have the same number of cells. */
function isTable(start: string): boolean {
  if (/^\s*[{[<#]/.test(start)) return false;
  const rows = start
    .trimStart()
    .replace(/"[^"]*"/g, '')
    .split(/[\r\n]+/, 5)
    .filter(Boolean);
  return [',', ';', '\t'].some((separator) => {
    const [first = 0, ...others] = rows.map((row) => row.split(separator).length);
    return first > 1 && others.length > 0 && others.every((cells) => cells === first);
  });
}
