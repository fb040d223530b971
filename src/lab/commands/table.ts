// What the lab knows about each command, and about each union inside one: how a recording stores it, and its console
// line. A table needs an entry for each type, and an entry must cover every field and value of its type, or it does not
// compile.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';

interface Typed {
  readonly type: string;
}

/** One type of a union, without the field `type`: that is the entry's name in the table. */
type FieldsOf<Union extends Typed, Type> = Union extends Typed
  ? Type extends Union['type']
    ? { readonly [Name in keyof Union as Name extends 'type' ? never : Name]: Union[Name] }
    : never
  : never;

type Frozen<T> = { readonly [Name in keyof T]: Frozen<T[Name]> };
type Whole<T> = { readonly [Name in keyof T]-?: Whole<T[Name]> };

/** `Around`: what the line has to know of the command that this is a part of. */
export interface Entry<Fields, Around = unknown, All = Whole<Fields>> {
  readonly fields: v.ObjectEntries;
  readonly line: (command: Fields & Typed, around: Around) => string;
  /** Never there. For the compiler alone: an entry that leaves an optional field out is another type. */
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

/** An entry: the fields as a recording holds them, and the line. */
export const entry = <Fields extends v.ObjectEntries, Around = unknown>(
  fields: Fields,
  line: (command: Read<Fields> & Typed, around: Around) => string,
): Entry<Read<Fields>, Around> => ({ fields, line });

/** A union as a whole. */
export interface Described<Union, Around = unknown> {
  readonly schema: v.GenericSchema<unknown, Union>;
  readonly line: (command: Union, around: Around) => string;
}

/** Joins a table. `stranger` is the message for a type that is not in it. */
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
