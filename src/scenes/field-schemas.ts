// Validation schemas for the fields that the teachers' formats have in common.

import * as v from 'valibot';
import { listOf } from '../lab/commands/atoms.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { LONGEST_WAIT } from './scene-format.ts';

export const LINES_MAX = 60;
export const LONGEST_LINE = 4000;

export const slug = v.pipe(
  v.string(() => t('must be a name')),
  v.regex(/^[a-z][a-z0-9-]{0,39}$/, () =>
    t('must be a name of lowercase letters, digits and hyphens, such as elect'),
  ),
);
export const text = (
  longest: number,
  typeMessage = (): string => t('must be text. Put it in quotes'),
) =>
  v.pipe(
    v.string(typeMessage),
    v.check(
      (value) => value.trim() !== '',
      () => t('is empty. Fill it in or remove it'),
    ),
    v.maxLength(longest, () => t('is longer than {longest} characters', { longest })),
  );
export const line = text(LONGEST_LINE);
/** Expands a shorthand form before the schema validates it. */
export const preprocessed = <Schema extends v.GenericSchema>(
  rewrite: (given: unknown) => unknown,
  schema: Schema,
) => v.pipe(v.unknown(), v.transform(rewrite), schema);

/** Makes a schema for one of Loom's keywords case-insensitive. */
export const anyCase = <Word extends v.GenericSchema>(schema: Word) =>
  preprocessed((given) => (typeof given === 'string' ? given.toLowerCase() : given), schema);

/** A schema for one of these keywords, in any case. */
export const keyword = <const Words extends readonly string[]>(...words: Words) =>
  anyCase(v.picklist(words, () => t('must be one of: {words}', { words: series(words) })));

/** A schema for a list that also accepts a single item, as shorthand for a list of one. */
export const oneOrMore = <Item extends v.GenericSchema>(item: Item, most: number) =>
  preprocessed((given) => (Array.isArray(given) ? given : [given]), listOf(item, most));

const notADuration = (): string => t('must be a duration of at most 60m, such as 1200ms or 5s');
const isDuration = (value: string): boolean => (durationOf(value) ?? Infinity) <= LONGEST_WAIT;
export const duration = v.pipe(v.string(notADuration), v.check(isDuration, notADuration));
/** A schema for a list of console lines that also accepts a single line. */
export const lines = v.optional(
  v.pipe(
    v.union(
      [
        v.array(line),
        v.pipe(
          line,
          v.transform((one) => [one]),
        ),
      ],
      () => t('must be a list of lines. If a line contains a colon, put it in quotes'),
    ),
    v.maxLength(LINES_MAX, () =>
      t('has more than {most} lines. Divide this step in two', { most: LINES_MAX }),
    ),
  ),
  [],
);

/** The name of a variable that a step binds, such as `$term`. */
export const bound = v.pipe(
  v.string(),
  v.regex(/^\$[A-Za-z][A-Za-z0-9_]{0,30}$/, () =>
    t('must be a name that starts with $, such as $term'),
  ),
);

export const LANGUAGE = /^[a-z]{2}(?:-[A-Za-z]{2,4})?$/;
const LANGUAGES_MAX = 20;

const hasLanguage = (input: unknown): boolean =>
  typeof input === 'object' &&
  input !== null &&
  Object.keys(input).some((code) => LANGUAGE.test(code));

/** Extends the string schema `one` to also accept translations, as in `{ en: …, zh: … }`. */
export const inLanguages = (one: v.GenericSchema<string>) =>
  v.union(
    [
      one,
      v.pipe(
        v.custom<Record<string, string>>(hasLanguage),
        v.record(v.string(), one),
        v.check(
          (languages) =>
            Object.keys(languages).length <= LANGUAGES_MAX &&
            Object.keys(languages).every((code) => LANGUAGE.test(code)),
          () => t("must have language codes, such as '{ en: …, de: … }'"),
        ),
      ),
    ],
    // For a plain string, report the string schema's specific error instead of the union's generic one.
    ({ input, issues }) =>
      (typeof input === 'string' ? issues?.[0]?.message : undefined) ??
      t("must be text in quotes, or '{ en: …, de: … }'"),
  );

export const words = (longest: number) => inLanguages(text(longest));

export const bindings = v.record(bound, line, () =>
  t("must have names and values, such as '{ $term: … }'"),
);

/** The fields of a step that run commands on the cluster or query its state. */
export const ACTING_FIELDS = {
  do: lines,
  until: v.nullish(
    text(LONGEST_LINE, () => t('must be an expression, or a duration such as 500ms')),
    null,
  ),
  within: v.optional(duration, '30s'),
  bind: v.optional(bindings, {}),
  expect: lines,
};
