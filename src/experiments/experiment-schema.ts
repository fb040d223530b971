// The schema of a `loom-experiment/1` file, with its shorthand forms and defaults. (experiments.md#the-experiment-file)

import * as v from 'valibot';
import { integer } from '../lab/commands/atoms.ts';
import { t } from '../language/translate.ts';
import {
  ACTING_FIELDS,
  keyword,
  oneOrMore,
  bound,
  line,
  lines,
  slug,
  text,
  words,
  preprocessed,
} from '../scenes/field-schemas.ts';
import { STEPS_MAX } from '../scenes/scene-reader.ts';
import { COLUMNS_MAX, RUNS_MAX } from './limits.ts';
import { isRecord } from '../base/plain.ts';
import { EXPERIMENT_FORMAT } from '../lab/files/formats.ts';

/** Converts numbers and booleans to text, because YAML parses an unquoted `20` or `true` that was meant as a string. */
const asText = (given: unknown): unknown =>
  typeof given === 'number' || typeof given === 'boolean' ? `${given}` : given;

const expression = preprocessed(asText, line);
const bindings = v.optional(v.record(bound, expression), {});
const prose = (longest: number) => preprocessed(asText, words(longest));
const number = v.pipe(
  v.number(() => t('must be a number')),
  v.finite(() => t('must be a number')),
);
const variedValue = v.union([number, v.boolean(), v.pipe(v.string(), v.maxLength(200))], () =>
  t('must be a number, a word, true or false'),
);

const notAValue = (): string =>
  t('must be a value, or a placeholder in quotes, such as "\'{{$stores}}\'"');
const count = v.union([number, line], notAValue);

const cluster = v.strictObject({
  stores: v.optional(count, 3),
  clients: v.optional(count, 1),
  pds: v.optional(count, 1),
  config: v.optional(v.record(v.string(), v.union([number, v.boolean(), line], notAValue)), {}),
  mutations: lines,
  accounts: lines,
});

const AXIS_FIELDS = {
  label: v.optional(prose(80)),
  unit: v.optional(prose(20)),
  scale: v.optional(keyword('linear', 'log'), 'linear'),
};

const varied = preprocessed(
  (given) => (isRecord(given) ? given : { values: given }),
  v.strictObject({
    values: v.pipe(
      v.array(variedValue, () => t('must be a list of values, such as [1, 2, 3]')),
      v.minLength(1, () => t('is empty. List the values to try')),
      v.maxLength(COLUMNS_MAX, () => t('has more than {most} values', { most: COLUMNS_MAX })),
    ),
    ...AXIS_FIELDS,
    names: v.nullish(oneOrMore(prose(40), COLUMNS_MAX), null),
    apart: v.optional(v.boolean(), false),
  }),
);

const draw = v.union(
  [v.strictObject({ below: expression }), v.strictObject({ of: expression, percent: expression })],
  () => t("must be '{ below: 100 }', or '{ of: \"stores().map(s => s.id)\", percent: 20 }'"),
);

const step = v.strictObject({
  ...ACTING_FIELDS,
  id: v.optional(slug),
  draw: v.optional(v.record(bound, draw), {}),
  late: v.optional(keyword('fail', 'measure'), 'fail'),
  bind: bindings,
});

const measure = preprocessed(
  (given) => (isRecord(given) ? given : { value: given }),
  v.strictObject({
    value: expression,
    ...AXIS_FIELDS,
    summary: v.optional(keyword('median', 'share')),
    percent: v.optional(v.boolean(), false),
    range: v.nullish(
      v.strictTuple([number, number], () => t('must be two numbers, such as [0, 500]')),
      null,
    ),
  }),
);

const measureName = v.pipe(
  v.string(),
  v.regex(/^\p{L}[\p{L}\d_ -]{0,39}$/u, () =>
    t('must be a name of letters and digits, such as latency'),
  ),
);

const theoryPoint = v.strictTuple([variedValue, number], () =>
  t('must be a varied value and a result, such as [3, 0.9]'),
);

const theory = v.strictObject({
  name: prose(80),
  source: v.nullish(words(300), null),
  points: v.optional(oneOrMore(theoryPoint, 200)),
  value: v.optional(expression),
  bind: bindings,
});

const remark = v.strictObject({
  when: v.optional(expression, 'true'),
  title: prose(100),
  say: oneOrMore(prose(500), 4),
});

const optionId = preprocessed(
  asText,
  v.pipe(
    text(40),
    v.regex(/^[a-z0-9][a-z0-9-]*$/, () =>
      t('must be a name of lowercase letters and digits, such as four'),
    ),
  ),
);

const ask = v.strictObject({
  question: prose(200),
  options: v.pipe(
    oneOrMore(v.strictObject({ id: optionId, text: prose(120) }), 5),
    v.minLength(2, () => t('needs at least two options')),
  ),
  answer: v.nullish(optionId, null),
});

/** The rows may be written as a map or a list. Only a list allows translated labels. */
const same = v.lazy((given) =>
  Array.isArray(given)
    ? v.array(v.strictObject({ label: prose(40), value: prose(80) }))
    : v.pipe(
        v.record(text(40), prose(80)),
        v.transform((rows) => Object.entries(rows).map(([label, value]) => ({ label, value }))),
      ),
);

export const FILE_SCHEMA = v.strictObject({
  format: v.literal(EXPERIMENT_FORMAT),
  id: slug,
  title: prose(120),
  question: v.optional(prose(300)),
  about: v.nullish(prose(500), null),
  same: v.optional(same),
  cluster: v.nullish(cluster, {}),
  vary: v.record(bound, varied, () =>
    t("must give a name its values, such as '{ $stores: [3, 5, 7] }'"),
  ),
  seeds: integer(1, RUNS_MAX),
  script: v.pipe(
    oneOrMore(step, STEPS_MAX),
    v.minLength(1, () => t('is empty. Add a step, such as - until: 2s')),
  ),
  measure: v.record(measureName, measure, () =>
    t("must give a name its expression, such as '{ time: now }'"),
  ),
  theory: v.optional(oneOrMore(theory, 4), []),
  conclusion: v.optional(oneOrMore(remark, 8), []),
  note: v.optional(oneOrMore(remark, 8), []),
  ask: v.nullish(ask, null),
});

export type FileFields = v.InferOutput<typeof FILE_SCHEMA>;
