// Parses a scene (a lesson or challenge) from YAML, JSON or a script, and writes it back. Errors include a line and column.

import { isAlias, isNode, LineCounter, parseDocument, visit, type Document } from 'yaml';
import { refuse } from '../lab/recording/recording-format.ts';
import type { Scene } from './scene-format.ts';
import { isScriptText } from '../lab/files/is-script.ts';
import { normalizeLines } from '../lab/files/line-ends.ts';
import { problemWords, type FieldProblem } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import { cutsIn } from './cut-text.ts';
import { statedMeanings } from './scene-dialect.ts';
import { writeFields } from './scene-layout.ts';
import { readScene } from './scene-reader.ts';
import { readStory } from './story-reader.ts';
import { lineAt, sourceLinesOf } from './story-source.ts';
import {
  offsetOf,
  readRepaired,
  refuseAt,
  refuseSyntax,
  withPlainSpaces,
  type YamlLineProblem,
  type YamlRead,
} from './yaml-text.ts';

/** The size limit for a scene file, ten times the longest built-in scene. Parsing can be slow, and it blocks the page. */
export const SCENE_LENGTH_MAX = 60_000;

export type SceneTextRead = YamlRead<{ readonly scene: Scene }>;

/** Parses a scene's text. Never throws on invalid input. */
export function readSceneText(text: string): SceneTextRead {
  if (text.length > SCENE_LENGTH_MAX)
    return refuse(
      t('The scene has {length} characters, and Loom reads at most {most}.', {
        length: text.length,
        most: SCENE_LENGTH_MAX,
      }),
    );
  if (isScriptText(text)) return readStory(text);
  try {
    return readRepaired(normalizeLines(text), readDocument);
  } catch (error) {
    // A `RangeError` means that deep nesting overflowed the parser's stack.
    if (error instanceof RangeError) return refuse(tooDeepWords());
    throw error;
  }
}

const tooDeepWords = (): string =>
  t('This is not a scene: it is nested too deeply. A scene has steps, and steps have fields.');

export function parseScene(text: string): { document: Document.Parsed; lines: LineCounter } {
  const lines = new LineCounter();
  const options = { lineCounter: lines, prettyErrors: false, stringKeys: true };
  return { document: parseDocument(text, options), lines };
}

function readDocument(text: string): SceneTextRead {
  const { document, lines } = parseScene(text);
  const error = document.errors[0];
  if (error !== undefined)
    return /call stack/i.test(error.message)
      ? refuse(tooDeepWords())
      : refuseSyntax(error, text, lines, t('A scene'));
  const alias = aliasIn(document);
  if (alias !== null)
    return refuseAt(
      lines.linePos(alias),
      t(
        'A scene cannot use YAML anchors and aliases. Write the value out, or put the text in quotes.',
      ),
    );
  const data: unknown = document.toJS();
  const read = readScene(data);
  const lineOf = (offset: number | null) => lines.linePos(offset ?? 0).line;
  const cuts = cutsIn(document, text);
  if (read.ok)
    return { ...read, cuts: cuts.map(({ at, message }) => ({ line: lineOf(at), message })) };
  const place = offsetOf(document, read.problem.path);
  // If YAML truncated a value, report that instead. The error about the leftover text would confuse the author.
  const cut = cuts.find(({ at }) => lineOf(at) === lineOf(place));
  if (cut !== undefined) return refuseAt(lines.linePos(cut.at), cut.message);
  const words = problemWords(read.problem, data);
  return place === null
    ? refuse(words)
    : refuseAt(lines.linePos(place), read.problem.message, words);
}

/** Adds line numbers to the problems of a scene that was parsed from `text`. */
export function onLines(problems: readonly FieldProblem[], text: string): YamlLineProblem[] {
  if (problems.length === 0) return [];
  const story = isScriptText(text) ? readStory(text) : null;
  if (story?.ok === true) {
    const source = sourceLinesOf(story.scene);
    return problems.map(({ path, message }) => ({ line: lineAt(source, path) ?? 1, message }));
  }
  const { document, lines } = parseScene(withPlainSpaces(normalizeLines(text)));
  return problems.map(({ path, message }) => ({
    line: lines.linePos(offsetOf(document, path) ?? 0).line,
    message,
  }));
}

/** Serializes a scene in the style of a handwritten file. `readSceneText` parses it back to the same scene. */
export const writeSceneText = (scene: Scene): string =>
  // A script leaves its kind of keys to its lines, and those change once an author extends the lesson.
  writeFields('', { ...scene, ...(sourceLinesOf(scene) && statedMeanings(scene)) });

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
