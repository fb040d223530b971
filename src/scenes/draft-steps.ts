// Finds a lesson's steps in its text, and adds fields to them. The YAML library gives the positions, and the rest of
// the text is left alone, so the author's comments and layout stay as they are.

import { isMap, isScalar, isSeq, type ParsedNode, type YAMLMap } from 'yaml';
import { SCENE_FIELDS } from './scene-fields.ts';
import type { StepSource } from './scene-format.ts';
import { writeFields } from './scene-layout.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readSceneText } from './scene-yaml.ts';
import { parseYaml } from './yaml-text.ts';
import { withPlainSpaces } from './yaml-text.ts';

/** Replaces the text between two offsets. */
export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Returns the YAML nodes of the steps. Unusual spaces and Markdown fences are blanked out, so offsets are preserved. */
function stepsIn(text: string): ParsedNode[] {
  const plain = text
    .replace(/\s/g, (space) => withPlainSpaces(space) || space)
    .replace(/^```.*/gm, (fence) => ' '.repeat(fence.length));
  const script = parseYaml(plain, SCENE_FILE.yaml).document.get('script', true);
  return isSeq<ParsedNode>(script) ? script.items : [];
}

const lineStart = (text: string, offset: number): number => text.lastIndexOf('\n', offset - 1) + 1;

/** Returns the 1-based number of the step at the cursor, counting its leading indentation and hyphen as part of it. */
export function stepAt(text: string, cursor: number): number {
  const skipped = text.slice(cursor).search(/[^ -]|$/);
  return stepsIn(text).filter(({ range }) => range[0] <= cursor + skipped).length;
}

/** Applies the edits to the text. `edits` must be sorted by offset. */
export const withEdits = (text: string, edits: readonly TextEdit[]): string =>
  edits.reduceRight(
    (now, { from, to, insert }) => now.slice(0, from) + insert + now.slice(to),
    text,
  );

/** Returns the edits that add these fields to the step at `index`, or null if the result would not parse. */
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
  // Infer the indentation width from the step's hyphen, using 2 if the author does not indent lists.
  const indent = Math.max(2, margin.indexOf('-'));
  const block = writeFields('script', { [name]: value }, { indent, isFlow }).slice(0, -1);
  const written = isFlow ? block.slice('{ '.length, -' }'.length) : block.replaceAll('\n', newLine);

  // Replace an existing field. A lesson exported as JSON has every field, with null for those that are unset.
  const old = step.items.find((field) => nameOf(field) === name);
  if (old !== undefined) {
    const to = text.slice(0, endOf(old)).trimEnd().length;
    return { from: old.key.range[0], to, insert: written };
  }

  const earlier = ORDER.slice(0, ORDER.indexOf(name));
  const end = Math.max(...step.items.filter((field) => earlier.includes(nameOf(field))).map(endOf));
  if (isFlow) return { from: end, to: end, insert: `, ${written}` };
  // Insert at the end of the previous field's last line, so that a trailing comment stays with its value.
  const last = text.slice(0, end).trimEnd().length;
  const at = last + text.slice(last).search(/[\r\n]|$/);
  return { from: at, to: at, insert: newLine + written };
}
