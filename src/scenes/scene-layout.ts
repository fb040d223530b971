// Lays out a scene, or a part of one, as a teacher would write it in YAML: no defaults, the fields in the manual's
// order, short lists on one line, and a blank line between steps. The YAML library decides what needs quotes.

import { Document, isCollection, isMap, isScalar, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { isRecord } from '../base/plain.ts';
import { answerExpression } from './scene-answer.ts';
import { fieldsUnder } from './scene-fields.ts';
import type { SceneQuestion, ReasonSource } from './scene-format.ts';

type Node = Scalar | YAMLMap | YAMLSeq;

export interface YamlLayout {
  /** The number of spaces for each level. */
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

/** Never wraps long texts, because the editor wraps lines itself. */
const print = (node: Node, indent = 2): string =>
  new Document(node).toString({ indent, lineWidth: 0, doubleQuotedMinMultiLineLength: Infinity });

export function withoutDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDefaults);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]): [string, unknown] => [
    name,
    withoutDefaults(field),
  ]);
  return Object.fromEntries(fields.filter(([name, field]) => !isDefault(name, field)));
}

/** An empty `show` is not a default: it hides the parts that the lesson shows. */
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

/** The library pads both kinds of brackets or neither, but people write `{ a: 1 }` and `[a, b]`. */
class UnpaddedList extends YAMLSeq<Node> {
  override toString(...[context, ...rest]: Parameters<YAMLSeq['toString']>): string {
    const isUnpadded = context !== undefined && this.items.every(isScalar);
    return super.toString(
      isUnpadded ? { ...context, flowCollectionPadding: '' } : context,
      ...rest,
    );
  }
}

function listOf(field: string, values: readonly unknown[]): YAMLSeq {
  const list = new UnpaddedList();
  list.items = values.map((value) => nodeOf(field, value));
  if (field === 'script') for (const step of list.items.slice(1)) step.spaceBefore = true;
  // Items such as options are easier to compare if they all have the same layout.
  const maps = list.items.filter(isMap);
  if (maps.some(({ flow }) => flow !== true)) for (const map of maps) map.flow = false;
  // Between brackets, two hints would look like one sentence with a comma.
  list.flow = field !== 'hints' && fitsOnOneLine(list, list.items);
  return list;
}

const LONGEST_INLINE = 60;

/** Commas and brackets would need quotes on one line, and conditions are easier to read on lines of their own. */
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
