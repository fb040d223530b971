// Finds a lesson's steps in its text, and adds fields to them. The YAML library gives the positions, and the rest of
// the text is left alone, so the author's comments and layout stay as they are.

import { isMap, isScalar, isSeq, type ParsedNode, type YAMLMap } from 'yaml';
import { SCENE_FIELDS } from './scene-fields.ts';
import type { StepSource } from './scene-format.ts';
import { writeFields } from './scene-layout.ts';
import { parseScene, readSceneText } from './scene-yaml.ts';
import { withPlainSpaces } from './yaml-text.ts';

/** Replaces the text between two offsets. */
export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** The parser tolerates unusual spaces and a Markdown fence. Here they are blanked out, so that no offset changes. */
function stepsIn(text: string): ParsedNode[] {
  const plain = text
    .replace(/\s/g, (space) => withPlainSpaces(space) || space)
    .replace(/^```.*/gm, (fence) => ' '.repeat(fence.length));
  const script = parseScene(plain).document.get('script', true);
  return isSeq<ParsedNode>(script) ? script.items : [];
}

const lineStart = (text: string, offset: number): number => text.lastIndexOf('\n', offset - 1) + 1;

/** Counts the steps that begin at or before the cursor. A step's indentation and hyphen belong to it. */
export function stepAt(text: string, cursor: number): number {
  const skipped = text.slice(cursor).search(/[^ -]|$/);
  return stepsIn(text).filter(({ range }) => range[0] <= cursor + skipped).length;
}

/** `edits` must be in the order of their offsets. */
export const withEdits = (text: string, edits: readonly TextEdit[]): string =>
  edits.reduceRight(
    (now, { from, to, insert }) => now.slice(0, from) + insert + now.slice(to),
    text,
  );

/** Returns the edits that give the step at `index` these fields, or null if the result could not be read. */
export function addToStep(
  text: string,
  index: number,
  fields: Partial<StepSource>,
): TextEdit[] | null {
  const step = stepsIn(text)[index];
  if (!isMap(step)) return null;
  const edits = Object.entries(fields)
    .map(([name, value]) => addField(text, step, name, value))
    .toSorted((a, b) => a.from - b.from);
  return readSceneText(withEdits(text, edits)).ok ? edits : null;
}

type Field = YAMLMap.Parsed['items'][number];

const nameOf = ({ key }: Field): string => (isScalar(key) ? String(key.value) : '');
const endOf = ({ key, value }: Field): number => (value ?? key).range[1];

const ORDER = Object.keys(SCENE_FIELDS.step);

function addField(text: string, step: YAMLMap.Parsed, name: string, value: unknown): TextEdit {
  const [start] = step.range;
  const isFlow = step.flow === true;
  const margin = text.slice(lineStart(text, start), start);
  const newLine = (text.includes('\r\n') ? '\r\n' : '\n') + ' '.repeat(margin.length);
  // The hyphen of a step is one level deep, unless the author does not indent lists.
  const indent = Math.max(2, margin.indexOf('-'));
  const block = writeFields('script', { [name]: value }, { indent, isFlow }).slice(0, -1);
  const written = isFlow ? block.slice('{ '.length, -' }'.length) : block.replaceAll('\n', newLine);

  // An existing field is replaced. A lesson that was printed as JSON has every field, with null for the unset ones.
  const old = step.items.find((field) => nameOf(field) === name);
  if (old !== undefined) {
    const to = text.slice(0, endOf(old)).trimEnd().length;
    return { from: old.key.range[0], to, insert: written };
  }

  const earlier = ORDER.slice(0, ORDER.indexOf(name));
  const end = Math.max(...step.items.filter((field) => earlier.includes(nameOf(field))).map(endOf));
  if (isFlow) return { from: end, to: end, insert: `, ${written}` };
  // A block's range includes its last line break, and a comment after a value must stay on that value's line.
  const last = text.slice(0, end).trimEnd().length;
  const at = last + text.slice(last).search(/[\r\n]|$/);
  return { from: at, to: at, insert: newLine + written };
}
