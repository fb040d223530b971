// Shared parsing for the YAML files that teachers write. Repairs word-processor damage such as curly quotes, and reports
// errors with a line number and a suggested fix.

import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  LineCounter,
  parseDocument,
  visit,
  type Document,
  type YAMLError,
} from 'yaml';
import { normalizeLines } from '../lab/files/line-ends.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { CURLY, straightened } from '../lab/syntax/curly-quotes.ts';
import { inLine } from '../lab/script-runs/in-line.ts';
import type { FieldPath, FieldProblem } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import { cutsIn } from './cut-text.ts';

export type YamlRead<T> = Read<T> & {
  /** The line number and the message without its location prefix, if the error has a position. */
  readonly mistake?: YamlLineProblem;
  /** Warnings about values that YAML truncated. The result is still usable. */
  readonly cuts?: readonly YamlLineProblem[];
  /** Whether the error is in the YAML syntax rather than the content. */
  readonly isSyntax?: boolean;
};

export interface YamlLineProblem {
  readonly line: number;
  readonly message: string;
}

/** The usual size limit for a file, ten times the longest built-in scene. Parsing can be slow, and it blocks the page. */
export const YAML_LENGTH_MAX = 60_000;
/** The usual limit for aliases. Nested ones could otherwise make a short text expand to any size. */
const ALIASES_MAX = 20;

/** Where a format's YAML differs from the usual. Stored files must keep opening, so these can never become stricter. */
export interface YamlRules<Value> {
  readonly lengthMax?: number;
  readonly aliasesMax?: number;
  /** Whether every key is text, and anchors are refused. */
  readonly isPlain?: boolean;
  /** Whether to refuse the file because YAML truncated a value in this line. Otherwise that is only a warning. */
  readonly refusesCut?: (value: Value, line: string) => boolean;
}

/** Parses YAML or JSON and validates it. An error gets the line and column of its field. Never throws on invalid input. */
export function readYaml<T>(
  saved: string,
  rules: YamlRules<T>,
  validate: (data: unknown) => Read<T> & { readonly problem?: FieldProblem },
): YamlRead<T> {
  const { lengthMax = YAML_LENGTH_MAX, aliasesMax = ALIASES_MAX, isPlain, refusesCut } = rules;
  if (saved.length > lengthMax)
    return refuse(
      t('The text has {length} characters, and Loom reads at most {most}.', {
        length: saved.length,
        most: lengthMax,
      }),
    );
  const readDocument = (text: string): YamlRead<T> => {
    const { document, lines } = parseYaml(text, rules);
    const [error] = document.errors;
    if (/call stack/i.test(error?.message ?? '')) return refuse(tooDeepWords());
    if (error !== undefined) return refuseSyntax(error, text, lines);
    const alias = isPlain === true ? aliasIn(document) : null;
    if (alias !== null) return refuseAt(lines.linePos(alias), noAliasesWords());
    const found = validate(document.toJS({ maxAliasCount: aliasesMax }));
    const lineAt = (offset: number) => lines.linePos(offset).line;
    const cuts = cutsIn(document, text);
    if (found.ok)
      return { ...found, cuts: cuts.map(({ at, message }) => ({ line: lineAt(at), message })) };
    const { path = [], isInName = false } = found.problem ?? {};
    const place = (isInName ? offsetOfName(document, path) : null) ?? offsetOf(document, path);
    if (place === null) return found;
    // If YAML truncated a value, report that instead. The error about the leftover text would confuse the author.
    const cut = cuts.find(({ at }) => lineAt(at) === lineAt(place));
    return refuseAt(lines.linePos(cut?.at ?? place), cut?.message ?? found.reason);
  };
  try {
    const text = normalizeLines(saved);
    const read = readRepaired(text, readDocument);
    if (!read.ok || refusesCut === undefined) return read;
    const lines = text.split('\n');
    const cut = read.cuts?.find(({ line }) => refusesCut(read, lines[line - 1] ?? ''));
    return cut === undefined ? read : refuseLine(cut);
  } catch (error) {
    // Deep nesting overflows the parser's stack, and too many aliases give a `ReferenceError`.
    if (!(error instanceof RangeError || error instanceof ReferenceError)) throw error;
    return refuse(tooDeepWords());
  }
}

const tooDeepWords = (): string =>
  t('The text cannot be nested this deeply, or use YAML aliases in this way.');

const noAliasesWords = (): string =>
  t(
    'This file cannot use YAML anchors and aliases. Write the value out, or put the text in quotes.',
  );

export function parseYaml(
  text: string,
  { isPlain = false }: Pick<YamlRules<unknown>, 'isPlain'>,
): { document: Document.Parsed; lines: LineCounter } {
  const lines = new LineCounter();
  const options = { lineCounter: lines, prettyErrors: false, logLevel: 'silent' } as const;
  return { document: parseDocument(text, { ...options, stringKeys: isPlain }), lines };
}

/** Returns the offset of the first YAML alias or anchor, or null if there is none. */
export function aliasIn(document: Document.Parsed): number | null {
  let found: number | null = null;
  visit(document, (_, node) => {
    if (!isNode(node) || (!isAlias(node) && !('anchor' in node && node.anchor !== undefined)))
      return undefined;
    found = node.range?.[0] ?? 0;
    return visit.BREAK;
  });
  return found;
}

export const withPlainSpaces = (text: string): string =>
  text.replace(/[\u00A0\u2007\u202F\u3000]/g, ' ').replace(/[\u200B\uFEFF]/g, '');

const curlyQuotesWords = (): string =>
  t('YAML does not take curly quotes for quotes. Write straight ones: " or \'.');
/** The maximum number of lines whose quotes are straightened one by one. Each repair parses the whole text again. */
const REPAIRS_MAX = 12;

/**
 * Parses a text and, if that fails, undoes word-processor damage and retries. Spaces are normalized. Curly quotes are
 * straightened everywhere if the text has no straight quotes, and otherwise only in the failing lines.
 */
function readRepaired<T>(saved: string, readDocument: (text: string) => YamlRead<T>): YamlRead<T> {
  let result = readDocument(saved);
  let text = saved;
  const spaced = withPlainSpaces(saved);
  if (!result.ok && spaced !== saved) result = readDocument((text = spaced));
  if (!result.ok && CURLY.test(text) && !/["']/.test(text)) {
    const retried = readDocument(straightened(text));
    if (retried.ok) return retried;
  }
  for (let round = 0; !result.ok && result.mistake !== undefined; round++) {
    const lines = text.split('\n');
    const { line } = result.mistake;
    const typed = lines[line - 1] ?? '';
    const straight = straightened(typed);
    const openingQuoteColumn = typed.search(/(?<=[:,[{-]\s*)[‘‚“„]/) + 1;
    if (straight === typed) break;
    // Do not guess after a syntax error outside a command or condition, since curly quotes in prose may be intentional.
    const isUnclear =
      result.isSyntax === true && !/^\W*(?:do|until|expect|answer|when)\b/.test(typed);
    if (openingQuoteColumn > 0 && (isUnclear || round >= REPAIRS_MAX))
      return refuseAt({ line, col: openingQuoteColumn }, curlyQuotesWords());
    if (isUnclear || round >= REPAIRS_MAX) break;
    text = lines.with(line - 1, straight).join('\n');
    const again = readDocument(text);
    if (!again.ok && again.mistake?.line === line) break;
    result = again;
  }
  return result;
}

/** Common mistakes, each with the parser's error code, a pattern for the parser's message, and the advice to show. */
const MISTAKES: readonly (readonly [code: string, pattern: RegExp, advice: () => string])[] = [
  [
    'BLOCK_AS_IMPLICIT_KEY',
    /./,
    () => t('Text with a colon must be in quotes, such as "Now: an election".'),
  ],
  ['MULTIPLE_TAGS', /./, () => t('Text that starts with ! must be in quotes.')],
  ['NON_STRING_KEY', /./, () => t("Text that starts with '{' or [ must be in quotes.")],
  [
    'MULTILINE_IMPLICIT_KEY',
    /./,
    () => t('A field needs a colon and a value, such as say: Hello.'),
  ],
  ['TAB_AS_INDENT', /./, () => t('Indent with spaces, not with tabs.')],
  ['DUPLICATE_KEY', /./, () => t('This field is here twice. Remove one of them.')],
  ['BAD_SCALAR_START', /./, () => t('Text that starts with this sign must be in quotes.')],
  [
    'UNEXPECTED_TOKEN',
    /scalar at node end/,
    () =>
      t(
        'Text that starts with a quoted word must be in quotes as a whole, such as \'"Two" leaders\'.',
      ),
  ],
  [
    'MISSING_CHAR',
    /Missing , or :/,
    () =>
      t(
        'Between [ and ], text with quotes in it must be in quotes as a whole. Or write each text on a line of its own, after a hyphen.',
      ),
  ],
];

export function refuseSyntax(error: YAMLError, text: string, lines: LineCounter): YamlRead<never> {
  const [first = ''] = error.message.slice(0, 200).split('\n');
  const problem = first.replace(/ at line \d+, column \d+:?\s*$/, '').replace(/[.:]$/, '');
  const [, , advice] =
    MISTAKES.find(([code, pattern]) => code === error.code && pattern.test(first)) ?? [];
  const message = advice?.() ?? t('{problem}. The text must be valid YAML or JSON.', { problem });
  const dash = /(?<=^ *)[–—•] /m.exec(text);
  const refused =
    dash !== null && dash.index <= error.pos[0]
      ? refuseAt(lines.linePos(dash.index), t('Begin each item of a list with a plain hyphen: -.'))
      : refuseAt(lines.linePos(error.pos[0]), message);
  return { ...refused, isSyntax: true };
}

/** The offset of the node at this path, or of its nearest ancestor if it is missing. */
export function offsetOf(document: Document.Parsed, path: FieldPath): number | null {
  for (let length = path.length; length >= 0; length--) {
    const found: unknown =
      length === 0 ? document.contents : document.getIn(path.slice(0, length), true);
    if (isNode(found) && found.range) return found.range[0];
  }
  return null;
}

/** The offset of the name of the field at this path, or null if the text has no such field. */
export function offsetOfName(document: Document.Parsed, path: FieldPath): number | null {
  const parent = document.getIn(path.slice(0, -1), true);
  const names = isMap(parent) ? parent.items.map(({ key }) => key).filter(isScalar) : [];
  return names.find(({ value }) => String(value) === path.at(-1))?.range?.[0] ?? null;
}

type Place = ReturnType<LineCounter['linePos']>;

export const placedWords = ({ line, col }: Place, problem: string): string =>
  t('Line {line}, column {column}: {problem}', { line, column: col, problem });

const refuseAt = (place: Place, message: string): YamlRead<never> => ({
  ...refuse(placedWords(place, message)),
  mistake: { line: place.line, message },
});

export const refuseLine = (mistake: YamlLineProblem): YamlRead<never> => ({
  ...refuse(inLine(mistake.line, mistake.message)),
  mistake,
});
