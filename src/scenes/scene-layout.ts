// Formats a scene (a lesson or challenge) as YAML the way a teacher would write it: no defaults, fields in the manual's
// order, short lists on one line, and a blank line between steps. The YAML library decides what needs quotes.

import { Document, isCollection, isMap, isScalar, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { isRecord } from '../base/plain.ts';
import { answerExpression } from './scene-answer.ts';
import { fieldsUnder } from './scene-fields.ts';
import type { SceneQuestion, ReasonSource } from './scene-format.ts';

type Node = Scalar | YAMLMap | YAMLSeq;

export interface YamlLayout {
  /** The number of spaces per indentation level. */
  readonly indent?: number;
  /** Writes everything on one line, for use between brackets. */
  readonly isFlow?: boolean;
}

/** Writes the fields of an object. `parent` is the field that holds it: `script` for a step, and empty for a scene. */
export function writeFields(parent: string, fields: object, layout: YamlLayout = {}): string {
  const map = mapOf(parent, withoutDefaults(fields) as object);
  map.flow = layout.isFlow ?? false;
  return print(map, layout.indent);
}

/** Serializes a YAML node without wrapping long lines, because the editor does its own wrapping. */
const print = (node: Node, indent = 2): string =>
  new Document(node).toString({ indent, lineWidth: 0, doubleQuotedMinMultiLineLength: Infinity });

export function withoutDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDefaults);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(
    ([name, each]) => [name, withoutDefaults(each)] as const,
  );
  return Object.fromEntries(fields.filter(([name, field]) => !isDefault(name, field)));
}

/** Checks whether a field can be omitted. An empty `show` must be kept, because it overrides the lesson's own `show`. */
const isDefault = (name: string, field: unknown): boolean =>
  field === null ||
  (name === 'within' && field === '30s') ||
  (name !== 'show' && typeof field === 'object' && Object.keys(field).length === 0);

function nodeOf(field: string, value: unknown): Node {
  if (Array.isArray(value)) return listOf(field, value);
  if (isRecord(value)) return mapOf(field, value);
  const scalar = new Scalar(value);
  if (typeof value === 'string' && value.includes('\n')) scalar.type = 'QUOTE_DOUBLE';
  return scalar;
}

function mapOf(parent: string, fields: object): YAMLMap {
  const order = Object.keys(fieldsUnder(parent));
  const map = new YAMLMap<Scalar, Node>();
  // The sort is stable, so bindings, settings and languages keep their own order.
  const sorted = Object.entries(fields).toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b));
  for (const [name, value] of sorted) {
    const short = shorthandOf(name, value);
    if (short === undefined) continue;
    const key = new Scalar(name);
    key.spaceBefore = parent === '' && (name === 'script' || name === 'challenge');
    map.items.push(new Pair(key, nodeOf(name, short)));
  }
  const values = map.items.map(({ value }) => value);
  map.flow = parent !== 'script' && fitsOnOneLine(map, values);
  return map;
}

/** Prints lists as `[a, b]` while maps stay `{ a: 1 }`. The YAML library's padding option applies to both or neither. */
class UnpaddedList extends YAMLSeq<Node> {
  override toString(...[context, ...rest]: Parameters<YAMLSeq['toString']>): string {
    const isUnpadded = context !== undefined && this.items.every(isScalar);
    const options = isUnpadded ? { ...context, flowCollectionPadding: '' } : context;
    return super.toString(options, ...rest);
  }
}

function listOf(field: string, values: readonly unknown[]): YAMLSeq {
  const list = new UnpaddedList();
  list.items = values.map((value) => nodeOf(field, value));
  if (field === 'script') for (const step of list.items.slice(1)) step.spaceBefore = true;
  // If any map in the list needs block style, use it for all of them, so that they are easier to compare.
  const maps = list.items.filter(isMap);
  if (maps.some(({ flow }) => flow !== true)) for (const map of maps) map.flow = false;
  // Always put hints on separate lines, because `[a, b]` would read as one sentence with a comma.
  list.flow = field !== 'hints' && fitsOnOneLine(list, list.items);
  return list;
}

const LONGEST_INLINE = 60;

/**
 * Checks whether a collection is short and simple enough to inline. Values with commas or brackets are not: they would
 * need quotes, and such conditions read better on their own lines.
 */
const fitsOnOneLine = (collection: Node, values: readonly (Node | null)[]): boolean =>
  values.every((node) => !isCollection(node) && !/[,()[\]{}]/.test(String(node?.value))) &&
  print(collection).length <= LONGEST_INLINE;

/** Returns the shortest form of a field that parses to the same value, or undefined to omit the field. */
function shorthandOf(name: string, value: unknown): unknown {
  const only: unknown = Array.isArray(value) && value.length === 1 ? value[0] : undefined;
  switch (name) {
    case 'clients':
      return value === 1 ? undefined : value;
    case 'do':
    case 'expect':
    case 'highlight':
      return only ?? value;
    case 'action':
      return isRecord(value) && value['on'] === undefined ? value['label'] : value;
    case 'because': {
      const reason = only as ReasonSource | undefined;
      return reason !== undefined && reason.when === undefined ? reason.text : value;
    }
    case 'ask':
      return withShortAnswer(value as SceneQuestion);
    default:
      return value;
  }
}

function withShortAnswer(ask: SceneQuestion): SceneQuestion {
  const named = ask.options.find(
    ({ id }) => answerExpression({ ...ask, answer: id }) === ask.answer,
  );
  return { ...ask, answer: named?.id ?? ask.answer };
}
