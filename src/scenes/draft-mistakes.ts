// Lists the independent mistakes in a lesson draft that fails to parse, so that its author can correct them all at once.

import { isMap } from 'yaml';
import { normalizeLines } from '../lab/files/line-ends.ts';
import { isScriptText } from '../lab/files/is-script.ts';
import { straightened } from '../lab/syntax/curly-quotes.ts';
import { inLine } from '../lab/script-runs/in-line.ts';
import { cutsIn } from './cut-text.ts';
import { DraftFields } from './draft-fields.ts';
import { repairSyntax } from './draft-syntax.ts';
import { SCENE_FORMATS, type Scene } from './scene-format.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { typosOf } from './scene-typos.ts';
import {
  aliasIn,
  parseYaml,
  placedWords,
  withPlainSpaces,
  YAML_LENGTH_MAX,
  type YamlLineProblem,
  type YamlRead,
} from './yaml-text.ts';

export interface DraftReport {
  /** The mistakes, sorted by line. `reason` is the message prefixed with its location. */
  readonly mistakes: readonly (YamlLineProblem & { readonly reason: string })[];
  /** The scene, truncated to the leading steps that still play despite the mistakes. Null if there are none. */
  readonly intact: Scene | null;
}

const PARSE_PASSES_MAX = 60;

/** Finds all the mistakes in a draft that the parser has rejected. `refused` is the parser's error. */
export function examineDraft(
  saved: string,
  refused: YamlRead<object> & { ok: false },
): DraftReport {
  const { reason, mistake = { line: 1, message: reason } } = refused;
  const first = { ...mistake, reason };
  const text = withPlainSpaces(normalizeLines(saved));
  const format = /^\W*format\W+(loom(?:-[a-z]|\/\d+))/m.exec(text)?.[1];
  const isOtherFormat = format !== undefined && !SCENE_FORMATS.some((each) => each === format);
  const isLesson = /\b(?:script|steps)"?:/i.test(text) && !isOtherFormat && !isScriptText(text);
  if (refused.mistake === undefined || !isLesson) return { mistakes: [first], intact: null };
  const asTyped = examine(text);
  // Straighten curly quotes in the failing lines and retry, as the real parser does, so that they are not reported.
  const straight = text
    .split('\n')
    .map((typed, i) => (hasLine(asTyped.mistakes, i + 1) ? straightened(typed) : typed))
    .join('\n');
  const { mistakes, intact } = straight === text ? asTyped : examine(straight);
  return {
    mistakes: mistakes.length === 0 ? [first] : mistakes.toSorted((a, b) => a.line - b.line),
    intact,
  };
}

const hasLine = (mistakes: readonly YamlLineProblem[], line: number): boolean =>
  mistakes.some((each) => each.line === line);

const withReason = ({ line, message }: YamlLineProblem) => ({
  line,
  message,
  reason: inLine(line, message),
});

function examine(draft: string): DraftReport {
  // Allow fewer repairs for a long draft, because each one re-parses the text many times and blocks the editor.
  const { text, mistakes: syntax } = repairSyntax(draft, YAML_LENGTH_MAX / draft.length);
  const { document, lines } = parseYaml(text ?? '', SCENE_FILE.yaml);
  if (!isMap(document.contents) || aliasIn(document) !== null)
    return { mistakes: syntax.map(withReason), intact: null };
  const truncations = cutsIn(document, text ?? '').map(({ at, message }) => ({
    line: lines.linePos(at).line,
    message,
  }));
  const misread = [...syntax, ...truncations];
  const mistakes = misread.map(withReason);
  const fields = new DraftFields(document);
  const scene = fields.read(PARSE_PASSES_MAX);
  for (const typo of scene === null ? [] : typosOf(scene)) fields.report(typo);
  for (const { offset, message, words } of fields.found) {
    const place = lines.linePos(offset);
    // Skip lines that already have a syntax error, because their follow-on errors would only confuse the author.
    if (hasLine(misread, place.line)) continue;
    mistakes.push({ line: place.line, message, reason: placedWords(place, words) });
  }
  const script = scene === null ? [] : fields.intactSteps(scene);
  return { mistakes, intact: scene && script.length > 0 ? { ...scene, script } : null };
}
