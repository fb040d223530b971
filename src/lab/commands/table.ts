// Helpers for the tables that define each command's schema in a recording and its console line. A table compiles only if
// it has an entry for every type of its union, and each entry covers every field and value of that type.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';

interface Typed {
  readonly type: string;
}

/** The fields of one union member, without `type`, which is the entry's key in the table. */
type FieldsOf<Union extends Typed, Type> = Union extends Typed
  ? Type extends Union['type']
    ? { readonly [Name in keyof Union as Name extends 'type' ? never : Name]: Union[Name] }
    : never
  : never;

type Frozen<T> = { readonly [Name in keyof T]: Frozen<T[Name]> };
type DeepRequired<T> = { readonly [Name in keyof T]-?: DeepRequired<T[Name]> };

/** How one command type is validated and printed. `Context` is data that `line` needs from the enclosing command. */
export interface CommandSpec<Fields, Context = unknown, All = DeepRequired<Fields>> {
  readonly fields: v.ObjectEntries;
  readonly line: (command: Fields & Typed, context: Context) => string;
  /** Never set. It exists only so that the compiler rejects an entry that omits an optional field. */
  readonly all?: All;
}

export type SpecTable<
  Union extends Typed,
  Type extends Union['type'] = Union['type'],
  Context = unknown,
> = {
  readonly [Each in Type]: CommandSpec<FieldsOf<Union, Each>, Context>;
};

type ParsedFields<Fields extends v.ObjectEntries> = Frozen<
  v.InferOutput<v.StrictObjectSchema<Fields, undefined>>
>;

/** Creates a table entry from the schemas of the stored fields and a function that prints the line. */
export const entry = <Fields extends v.ObjectEntries, Context = unknown>(
  fields: Fields,
  line: (command: ParsedFields<Fields> & Typed, context: Context) => string,
): CommandSpec<ParsedFields<Fields>, Context> => ({ fields, line });

/** The schema and line printer for a whole union. */
export interface UnionSpec<Union, Context = unknown> {
  readonly schema: v.GenericSchema<unknown, Union>;
  readonly line: (command: Union, context: Context) => string;
}

/** Combines a table's entries. `unknownType` builds the error for a type that is not in the table. */
export function unionSpec<Union extends Typed, Context = unknown>(
  table: SpecTable<Union, Union['type'], Context>,
  unknownType: () => string,
): UnionSpec<Union, Context> {
  type AnySpec = CommandSpec<never, Context, unknown>;
  const entries = new Map(Object.entries(table as Readonly<Record<string, AnySpec>>));
  const schemas = new Map(
    [...entries].map(([type, { fields }]) => [
      type,
      v.strictObject({ type: v.literal(type), ...fields }),
    ]),
  );
  const unknownTypeSchema = v.looseObject({ type: v.never(unknownType) }, () =>
    t('must be a record with a `type`'),
  );
  const schemaOf = (input: unknown) => schemas.get((input as Partial<Typed> | null)?.type ?? '');
  return {
    schema: v.lazy((input) => schemaOf(input) ?? unknownTypeSchema) as v.GenericSchema<
      unknown,
      Union
    >,
    line: (command, context) => entries.get(command.type)?.line(command as never, context) ?? '',
  };
}
