// The one reader of the formats that teachers write: lessons, rule exercises, experiments, puzzles and assignments. It
// checks the `format` field, migrates old shapes, and validates the result. `format-text.ts` and `format-link.ts` get
// the data from a text or a link. They are separate files, so that a built-in lesson plays without their libraries.

import type * as v from 'valibot';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import {
  fieldOf,
  problemWords,
  type FieldPath,
  type FieldProblem,
} from '../lab/syntax/field-path.ts';
import { misspelled, readShape } from '../lab/syntax/schema-problem.ts';
import type { Refused } from '../lab/verbs/refusals.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import type { YamlRules } from './yaml-text.ts';

export type FileData = Readonly<Record<string, unknown>>;

/**
 * Turns an old shape into today's. The data has a known `format` but is not validated yet, so a migration passes on
 * whatever it does not recognize. It never changes its argument.
 */
export type Migration = (data: FileData) => FileData;

export interface FileFormat<Fields, Value> {
  readonly kind: 'lesson' | 'exercise' | 'experiment' | 'puzzle' | 'assignment';
  /** The values of the `format` field that this version reads, oldest first. */
  readonly names: readonly string[];
  /** What a link's fragment begins with, such as `#s=`. */
  readonly mark: string;
  /** Says that the data is not of this kind. `format` is the newest name. */
  readonly notThisKind: (format: string) => string;
  readonly yaml: YamlRules<Value>;
  /** Applied in order. Nothing after them knows an old shape. */
  readonly migrations?: readonly Migration[];
  readonly schema: v.GenericSchema<unknown, Fields> & { readonly entries: object };
  /** Returns a message for an unknown field, or null for the usual one. */
  readonly adviceFor?: (field: string) => string | null;
  /** Builds the value from the validated fields. Throws a `FieldError` for a mistake that the schema cannot catch. */
  readonly build: (fields: Fields, data: FileData) => Value;
}

/** A refusal's `reason` names the faulty field. A form that shows the message beside that field uses `problem`. */
export type DataRead<Value> =
  | ({ readonly ok: true } & Value)
  | (Refused & { readonly problem: FieldProblem });

/** Stops reading at the first mistake. `readData` turns it into a refusal. */
export class FieldError extends Error {
  readonly problem: FieldProblem;

  /** `inContext` may add when the mistake happens, such as at which point of an experiment. */
  constructor(path: FieldPath, message: string, inContext: string = message) {
    super(inContext);
    this.problem = { path, message };
  }

  static of(problem: FieldProblem): FieldError {
    return Object.assign(new FieldError(problem.path, problem.message), { problem });
  }
}

/** Throws if a check found a problem, and does nothing for null. */
export function refuseField(path: FieldPath, problem: string | null): void {
  if (problem !== null) throw new FieldError(path, problem);
}

export function accepted<Found>(path: FieldPath, read: Read<Found>): Found {
  if (!read.ok) throw new FieldError(path, read.reason);
  return read;
}

/** Returns the value, or the first problem with its place and remedy. Never throws on invalid data. */
export function readData<Fields, Value>(
  format: FileFormat<Fields, Value>,
  given: unknown,
): DataRead<Value> {
  try {
    checkFormatField(format, given);
    const data = migrated(format, given as FileData);
    const shape = readShape(format.schema, data, format.adviceFor);
    if (!shape.ok) throw FieldError.of(shape.problem);
    return { ok: true, ...format.build(shape.value, data) };
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    const { problem, message } = error;
    return { ...refuse(problemWords({ ...problem, message }, given)), problem };
  }
}

export const migrated = (
  { migrations = [] }: Pick<FileFormat<unknown, unknown>, 'migrations'>,
  data: FileData,
): FileData => migrations.reduce((older, migrate) => migrate(older), data);

function checkFormatField<Fields, Value>(format: FileFormat<Fields, Value>, data: unknown): void {
  const { names, schema, notThisKind } = format;
  const given = fieldOf(data, 'format');
  if (names.some((name) => name === given)) return;
  const typo = misspelled(data, ['format'], Object.keys(schema.entries));
  if (typo !== null) throw FieldError.of(typo);
  const newest = names.at(-1) ?? '';
  const [family, version] = newest.split('/');
  const named = typeof given === 'string' ? /^(.+)\/(\d{1,6})$/.exec(given) : null;
  if (named !== null && named[1] === family && Number(named[2]) > Number(version))
    throw new FieldError(
      ['format'],
      t(
        'This file has format {given}, and this version of Loom reads only {format}. Open it with a newer version.',
        { given: named[0], format: series(names) },
      ),
    );
  throw new FieldError(given === undefined ? [] : ['format'], notThisKind(newest));
}
