// Validates data against a schema, and reports the error's location and a suggested fix. Every file format and command is
// checked this way. A schema's message is worded to follow its field's name, without a period: "must be a list".

import * as v from 'valibot';
import { closestWord } from '../../base/closest-word.ts';
import { t } from '../../language/translate.ts';
import { fieldOf, type FieldPath, type FieldProblem } from './field-path.ts';
import { asSentence } from '../../projections/topics/wording/line.ts';

type Issue = v.BaseIssue<unknown>;

type Validated<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: FieldProblem };

/** `advice` returns a format-specific message for an unknown field, or null for the default. */
export function readShape<Value>(
  schema: v.GenericSchema<unknown, Value>,
  data: unknown,
  advice: (field: string) => string | null = () => null,
): Validated<Value> {
  const checked = v.safeParse(schema, data, { abortEarly: true, message: expectedShape });
  if (checked.success) return { ok: true, value: checked.output };
  const [issue] = checked.issues;
  const path = (issue.path ?? []).map(({ key }) => (typeof key === 'number' ? key : String(key)));
  const last = issue.path?.at(-1);
  if (issue.type !== 'strict_object' || last?.origin !== 'key') {
    const message = typingProblem(issue) ?? asSentence(issue.message);
    return { ok: false, problem: { path, message } };
  }
  const known = allowedFields(schema, issue);
  const field = String(last.key);
  const problem: FieldProblem =
    issue.expected === 'never'
      ? { path, message: advice(field) ?? unknownField(closestWord(field, known)), isInName: true }
      : (misspelled(last.input, path, known) ?? { path, message: t('is missing. Add it.') });
  return { ok: false, problem };
}

/** Explains two mistakes that a schema's message would obscure: a quoted number like `"70"`, and an empty field like `title:`. */
function typingProblem({ type, input, path }: Issue): string | null {
  if (input === null && path !== undefined) return t('is empty. Fill it in.');
  if (typeof input !== 'string') return null;
  const isQuoted =
    (type === 'number' && /^-?\d{1,16}(?:\.\d{1,16})?$/.test(input)) ||
    (type === 'boolean' && /^(?:true|false)$/.test(input));
  return isQuoted
    ? t('is in quotes, which makes it text. Write {value} without them.', { value: input })
    : null;
}

/** Looks for a misspelling of a missing field, such as `Say` for `say`, among the fields that are not in `known`. */
export function misspelled(
  fields: unknown,
  path: FieldPath,
  known: readonly string[],
): FieldProblem | null {
  const wanted = String(path.at(-1));
  const names = typeof fields === 'object' && fields !== null ? Object.keys(fields) : [];
  const unknown = names.filter((name) => !known.includes(name));
  const typed = closestWord(wanted, unknown);
  if (typed === null || names.includes(wanted)) return null;
  return { path: [...path.slice(0, -1), typed], message: unknownField(wanted), isInName: true };
}

export const unknownField = (meant: string | null): string =>
  meant === null
    ? t('is not a field here. Remove it.')
    : t('is not a field here. Did you mean `{meant}`?', { meant });

/** Returns the default error message for a schema that does not define one. */
function expectedShape({ type, expected }: Issue): string {
  if (type === 'strict_object') return t("must have fields, such as '{' name: value '}'");
  if (type === 'record') return t("must have names and values, such as '{' name: value '}'");
  if (type === 'array' || type === 'strict_tuple') return t('must be a list');
  if (type === 'string') return t('must be text. Put it in quotes');
  if (type === 'boolean') return t('must be true or false');
  return expected === null ? t('must be another value') : t('must be {expected}', { expected });
}

/** The properties in which valibot schemas keep their nested schemas. */
interface SchemaNode {
  readonly type: string;
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly item?: SchemaNode;
  readonly items?: readonly SchemaNode[];
  readonly wrapped?: SchemaNode;
  readonly pipe?: readonly SchemaNode[];
  readonly getter?: (input: unknown) => SchemaNode;
}

/** Returns the allowed field names of the object that a validation issue refers to. The issue itself does not list them. */
function allowedFields(root: SchemaNode, { path }: Issue): string[] {
  let schemas = [root];
  let fields: string[] = [];
  for (const { key, input } of path ?? []) {
    const parents = schemas.flatMap((schema) => unwrapped(schema, input));
    fields = parents.flatMap(({ entries = {} }) => Object.keys(entries));
    schemas = parents.flatMap(
      ({ entries, items, item }) =>
        (fieldOf(entries ?? items, String(key)) as SchemaNode | undefined) ?? item ?? [],
    );
  }
  return fields;
}

function unwrapped(schema: SchemaNode, input: unknown): SchemaNode[] {
  const inner = schema.pipe ?? [schema.wrapped ?? schema.getter?.(input) ?? []].flat();
  return inner.length === 0 ? [schema] : inner.flatMap((each) => unwrapped(each, input));
}
