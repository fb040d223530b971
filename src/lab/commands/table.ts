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
type Whole<T> = { readonly [Name in keyof T]-?: Whole<T[Name]> };

/** `Context` is the data that the line needs from the enclosing command. */
export interface Entry<Fields, Around = unknown, All = Whole<Fields>> {
  readonly fields: v.ObjectEntries;
  readonly line: (command: Fields & Typed, around: Around) => string;
  /** Never set. It exists only so that the compiler rejects an entry that omits an optional field. */
  readonly all?: All;
}

export type Table<
  Union extends Typed,
  Type extends Union['type'] = Union['type'],
  Around = unknown,
> = {
  readonly [Each in Type]: Entry<FieldsOf<Union, Each>, Around>;
};

type Read<Fields extends v.ObjectEntries> = Frozen<
  v.InferOutput<v.StrictObjectSchema<Fields, undefined>>
>;

/** Creates a table entry from the schemas of the stored fields and a function that prints the line. */
export const entry = <Fields extends v.ObjectEntries, Around = unknown>(
  fields: Fields,
  line: (command: Read<Fields> & Typed, around: Around) => string,
): Entry<Read<Fields>, Around> => ({ fields, line });

/** The schema and line printer for a whole union. */
export interface Described<Union, Around = unknown> {
  readonly schema: v.GenericSchema<unknown, Union>;
  readonly line: (command: Union, around: Around) => string;
}

/** Combines a table's entries. `unknownType` builds the error for a type that is not in the table. */
export function describe<Union extends Typed, Around = unknown>(
  table: Table<Union, Union['type'], Around>,
  stranger: () => string,
): Described<Union, Around> {
  type Any = Entry<never, Around, unknown>;
  const entries = new Map(Object.entries(table as Readonly<Record<string, Any>>));
  const schemas = new Map(
    [...entries].map(([type, { fields }]) => [
      type,
      v.strictObject({ type: v.literal(type), ...fields }),
    ]),
  );
  const none = v.looseObject({ type: v.never(stranger) }, () =>
    t('must be a record with a `type`'),
  );
  const schemaOf = (given: unknown) => schemas.get((given as Partial<Typed> | null)?.type ?? '');
  return {
    schema: v.lazy((given) => schemaOf(given) ?? none) as v.GenericSchema<unknown, Union>,
    line: (command, around) => entries.get(command.type)?.line(command as never, around) ?? '',
  };
}
