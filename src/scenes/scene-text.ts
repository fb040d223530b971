// Reads a scene from YAML, which includes JSON. Errors have a line and a column.

import { isAlias, isNode, LineCounter, parseDocument, stringify, visit, type Document } from 'yaml';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import type { Scene, ScenePath, SceneProblem } from '../lab/scene-format.ts';
import { plainLines } from '../lab/files/decode.ts';
import { CURLY, straightened } from '../lab/syntax/curly-quotes.ts';
import { cutsIn } from './cut-text.ts';
import { problemWords, readScene } from './scene-reader.ts';

/** Ten times our longest scene. Some texts keep the parser busy for long, and the page waits for it. */
export const LONGEST = 60_000;

type SceneTextRead = Read<{ readonly scene: Scene }> & {
  /** For an error with a position: its line, and the message without the position. */
  readonly mistake?: Mistake;
  /** For a scene that was read: the texts that YAML has cut. It plays all the same. */
  readonly cuts?: readonly Mistake[];
  /** The error is one of YAML, not of the scene. */
  readonly isSyntax?: boolean;
};

export interface Mistake {
  readonly line: number;
  readonly message: string;
}

/** Reads a scene's text. Never throws for what is in it. */
export function readSceneText(text: string): SceneTextRead {
  if (text.length > LONGEST)
    return refuse(`The scene has ${text.length} characters, and Loom reads at most ${LONGEST}.`);
  try {
    return readRepaired(plainLines(text));
  } catch (error) {
    // The parser runs out of room.
    if (error instanceof RangeError) return refuse(TOO_DEEP);
    throw error;
  }
}

const CURLY_QUOTES = 'YAML does not take curly quotes for quotes. Write straight ones: " or \'.';
/** Lines whose quotes are straightened one by one. Each costs a reading of the whole text. */
const REPAIRS_MAX = 12;

/**
 * A text that reads as it is keeps its meaning. One that does not may have been through a word processor, so it is tried
 * with ordinary spaces, and with straight quotes: everywhere if it has none at all, else in each line that is refused.
 */
function readRepaired(saved: string): SceneTextRead {
  let read = readDocument(saved);
  let text = saved;
  const spaced = withPlainSpaces(saved);
  if (!read.ok && spaced !== saved) read = readDocument((text = spaced));
  if (!read.ok && CURLY.test(text) && !/["']/.test(text)) {
    const whole = readDocument(straightened(text));
    if (whole.ok) return whole;
  }
  for (let round = 0; !read.ok && read.mistake !== undefined; round++) {
    const lines = text.split('\n');
    const { line } = read.mistake;
    const typed = lines[line - 1] ?? '';
    const straight = straightened(typed);
    const column = typed.search(/(?<=[:,[{-]\s*)[‘‚“„]/) + 1;
    if (straight === typed) break;
    // Among straight quotes, curly ones around a sentence may be meant to be shown.
    const isUnclear =
      read.isSyntax === true && !/^\W*(?:do|until|expect|answer|when)\b/.test(typed);
    if (column > 0 && (isUnclear || round >= REPAIRS_MAX))
      return refuseAt({ line, col: column }, CURLY_QUOTES);
    if (isUnclear || round >= REPAIRS_MAX) break;
    text = lines.with(line - 1, straight).join('\n');
    const again = readDocument(text);
    if (!again.ok && again.mistake?.line === line) break;
    read = again;
  }
  return read;
}

/** What authors of scenes often get wrong: the parser's code, what it says, and what helps. */
const MISTAKES: readonly (readonly [code: string, says: RegExp, helps: string])[] = [
  [
    'BLOCK_AS_IMPLICIT_KEY',
    /./,
    'Text with a colon must be in quotes, such as "Now: an election".',
  ],
  ['NON_STRING_KEY', /./, 'Text that starts with { or [ must be in quotes.'],
  ['MULTILINE_IMPLICIT_KEY', /./, 'A field needs a colon and a value, such as say: Hello.'],
  ['TAB_AS_INDENT', /./, 'Indent with spaces, not with tabs.'],
  ['DUPLICATE_KEY', /./, 'This field is here twice. Remove one of them.'],
  ['BAD_SCALAR_START', /./, 'Text that starts with this sign must be in quotes.'],
  [
    'UNEXPECTED_TOKEN',
    /scalar at node end/,
    'Text that starts with a quoted word must be in quotes as a whole, such as \'"Two" leaders\'.',
  ],
  [
    'MISSING_CHAR',
    /Missing , or :/,
    'Between [ and ], text with quotes in it must be in quotes as a whole. Or write each text on a line of its own, after a hyphen.',
  ],
];

const TOO_DEEP =
  'This is not a scene: it is nested too deeply. A scene has steps, and steps have fields.';

function readDocument(text: string): SceneTextRead {
  const lines = new LineCounter();
  const options = { lineCounter: lines, prettyErrors: false, stringKeys: true };
  const document = parseDocument(text, options);
  const error = document.errors[0];
  if (error !== undefined) {
    const [first = ''] = error.message.slice(0, 200).split('\n');
    if (/call stack/i.test(first)) return refuse(TOO_DEEP);
    const parsers = first.replace(/ at line \d+, column \d+:?\s*$/, '').replace(/[.:]$/, '');
    const known = MISTAKES.find(([code, says]) => code === error.code && says.test(first));
    const what = known?.[2] ?? `${parsers}. A scene must be valid YAML or JSON.`;
    return { ...refuseAt(lines.linePos(error.pos[0]), what), isSyntax: true };
  }
  const alias = aliasIn(document);
  if (alias !== null)
    return refuseAt(
      lines.linePos(alias),
      'A scene cannot use YAML anchors and aliases. Write the value out, or put the text in quotes.',
    );
  const data: unknown = document.toJS();
  const read = readScene(data);
  const lineAt = (offset: number | null) => lines.linePos(offset ?? 0).line;
  const cuts = cutsIn(document, text);
  if (read.ok)
    return {
      ...read,
      cuts: cuts.map(({ at, message }) => ({ line: lineAt(at), message })),
    };
  const place = offsetOf(document, read.problem.path);
  // What is left of a text that was cut is refused for a reason that its author would not recognize.
  const cut = cuts.find(({ at }) => lineAt(at) === lineAt(place));
  if (cut !== undefined) return refuseAt(lines.linePos(cut.at), cut.message);
  const words = problemWords(read.problem, data);
  return place === null
    ? refuse(words)
    : refuseAt(lines.linePos(place), read.problem.message, words);
}

/** Problems of a scene that was read from this text, each on its line. */
export function onLines(problems: readonly SceneProblem[], text: string): Mistake[] {
  if (problems.length === 0) return [];
  const lineCounter = new LineCounter();
  const document = parseDocument(withPlainSpaces(plainLines(text)), {
    lineCounter,
    stringKeys: true,
  });
  return problems.map(({ path, message }) => ({
    line: lineCounter.linePos(offsetOf(document, path) ?? 0).line,
    message,
  }));
}

const withPlainSpaces = (text: string): string =>
  text.replace(/[\u00A0\u2007\u202F\u3000]/g, ' ').replace(/[\u200B\uFEFF]/g, '');

/** The scene as its author would write it: without what may be left out. */
export const writeSceneText = (scene: Scene): string =>
  stringify(withoutDefaults(scene), { lineWidth: 100 });

export function withoutDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDefaults);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]): [string, unknown] => [
    name,
    withoutDefaults(field),
  ]);
  return Object.fromEntries(fields.filter(([name, field]) => !isDefault(name, field)));
}

const isDefault = (name: string, field: unknown): boolean =>
  field === null ||
  (name === 'within' && field === '30s') ||
  (typeof field === 'object' && Object.keys(field).length === 0);

function aliasIn(document: Document.Parsed): number | null {
  let found: number | null = null;
  visit(document, (_, node) => {
    if (!isNode(node) || (!isAlias(node) && !('anchor' in node && node.anchor !== undefined)))
      return undefined;
    found = node.range?.[0] ?? 0;
    return visit.BREAK;
  });
  return found;
}

/** The offset of the node at this path, or of its nearest ancestor if it is missing. */
function offsetOf(document: Document.Parsed, path: ScenePath): number | null {
  for (let length = path.length; length >= 0; length--) {
    const found: unknown =
      length === 0 ? document.contents : document.getIn(path.slice(0, length), true);
    if (isNode(found) && found.range) return found.range[0];
  }
  return null;
}

function refuseAt(
  { line, col }: { line: number; col: number },
  message: string,
  withPath = message,
): SceneTextRead {
  return { ...refuse(`Line ${line}, column ${col}: ${withPath}`), mistake: { line, message } };
}
