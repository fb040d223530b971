// Declares the file of a scene (a lesson or challenge) for `readData`, and writes a scene as canonical JSON.

import * as v from 'valibot';
import { APIS } from '../lab/dialects/meanings.ts';
import { CLIENTS_MAX, STORES_AT_START } from '../sim/cluster-config.ts';
import { integer, listOf, nonEmptyListOf } from '../lab/commands/atoms.ts';
import { edition as knownEdition } from '../lab/commands/settings.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { MODES } from '../sim/mark.ts';
import { SEED_MAX } from '../sim/recording.ts';
import { isRecord } from '../base/plain.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { FIGURE_NAMES, PICTURES } from '../projections/pictures/views/names.ts';
import {
  ACTING_FIELDS,
  LANGUAGE,
  anyCase,
  bindings,
  bound,
  duration,
  line,
  lines,
  LINES_MAX,
  slug,
  text,
  words,
  keyword,
} from './field-schemas.ts';
import { FieldError, type FileFormat } from './file-format.ts';
import { figureProblem } from './validate-figures.ts';
import { answerExpression, answerProblem } from './scene-answer.ts';
import { namesRead, orderBindings } from './scene-bindings.ts';
import { SCENE_MIGRATIONS } from './scene-migrations.ts';
import { SCENE_FORMATS, SCHEDULE_SHOWS, type Scene } from './scene-format.ts';
import { semanticProblem } from './validate-scene.ts';

/** Serializes a scene so that equal scenes give the same text. Fields are sorted, unless their order matters. */
export const writeScene = (scene: Scene): string =>
  JSON.stringify(scene, (field, value: unknown) => {
    if (!isRecord(value) || isOrdered(field, value as Record<string, string>)) return value;
    return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  });

/**
 * Whether the order of an object's fields matters. Election timeouts go into one console line in the order in which
 * they are written, and a binding may depend on an earlier one.
 */
const isOrdered = (field: string, value: Readonly<Record<string, string>>): boolean =>
  field === 'electionTimeout' ||
  (field === 'bind' && Object.values(value).some((text) => namesRead(text, value).length > 0));

export const STEPS_MAX = 60;
export const LONGEST_SAY = 400;
export const LONGEST_TITLE = 80;
export const LONGEST_QUESTION = 160;

const node = v.pipe(
  v.string(() => t('must name a node')),
  v.maxLength(8, () => t('must name a node, such as s1')),
);

/** A schema for a list that defaults to empty and has at most `most` items. */
const optionalList = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.optional(listOf(item, most), []);

const steer = v.union(
  [
    v.strictObject({ electionTimeout: v.record(node, duration) }),
    v.strictObject({
      latency: v.strictObject({ from: node, to: node, ms: integer(1, 60_000) }),
    }),
    v.strictObject({
      hold: v.strictObject({
        kind: v.pipe(v.string(), v.maxLength(60)),
        from: v.exactOptional(node),
        to: v.exactOptional(node),
      }),
    }),
    v.strictObject({ drop: v.strictObject({ from: node, to: node }) }),
  ],
  () =>
    t(
      "must be '{ electionTimeout: { s1: 1200ms } }', '{ latency: { from: s1, to: s2, ms: 40 } }' with ms from 1 to 60,000, '{ hold: { kind: MsgAppend, from: s1 } }' or '{ drop: { from: s1, to: s2 } }'",
    ),
);

const pictureAmong = <const Names extends readonly string[]>(names: Names) =>
  anyCase(
    v.picklist(names, () => t('must be {pictures}, or left out', { pictures: series(names) })),
  );

const flag = v.exactOptional(v.boolean());
const picture = pictureAmong(PICTURES);
const show = v.exactOptional(lines.wrapped);
const setup = v.exactOptional(lines.wrapped);

const HANDLES_MAX = 8;
const VALUES_MAX = 40;
const SCHEDULE_MAX = 2000;

const handleValue = v.union([v.number(), text(100)], () => t('must be a number or a word'));

const handle = v.strictObject({
  name: bound,
  on: v.exactOptional(text(40)),
  values: v.pipe(
    v.array(handleValue, () => t('must be a list of values, such as [0, 100, 200]')),
    v.minLength(1, () => t('is empty. A handle needs a value')),
    v.maxLength(VALUES_MAX, () => t('has more than {most} values', { most: VALUES_MAX })),
  ),
  start: v.exactOptional(handleValue),
  label: v.union([words(60), v.array(words(60))], () =>
    t('must be a short text, or a list with one text for each value'),
  ),
  do: lines,
});

const trial = v.strictObject({
  say: words(160),
  from: v.exactOptional(slug),
  handles: nonEmptyListOf(handle, HANDLES_MAX, () => t('is empty. A try needs a handle')),
  bind: v.exactOptional(bindings),
  do: lines,
  goal: v.exactOptional(v.strictObject({ when: line, say: words(200) })),
});

/**
 * Whether an action is written as plain text or as a map from language codes to translations. The action's `on` field
 * looks like a language code, so it has to be excluded.
 */
const isText = (raw: unknown): boolean =>
  !isRecord(raw) || Object.keys(raw).every((key) => key !== 'on' && LANGUAGE.test(key));

/** The schema for a step's action button. `action: Kill S1` is shorthand for `action: { label: Kill S1 }`. */
const action = v.pipe(
  v.custom<unknown>(
    (raw) => typeof raw === 'string' || isRecord(raw),
    () => t('must be the words on its button, such as `action: Kill S1`'),
  ),
  v.transform((raw) => (isText(raw) ? { label: raw } : raw)),
  v.strictObject({ label: words(40), on: v.exactOptional(text(80)) }),
);

const mode = keyword(...MODES);

const schedule = v.strictObject({
  text: text(SCHEDULE_MAX),
  mode: v.optional(mode, 'optimistic'),
  show: v.optional(keyword(...SCHEDULE_SHOWS), 'run'),
  compare: v.exactOptional(v.array(mode, () => t('must be a list of modes, such as [none]'))),
});

const stepFields = {
  id: slug,
  chapter: v.exactOptional(words(LONGEST_TITLE)),
  setup,
  ...ACTING_FIELDS,
  highlight: lines,
  title: v.nullish(words(LONGEST_TITLE), null),
  say: v.nullish(words(LONGEST_SAY), null),
  verbatim: flag,
  picture: v.exactOptional(picture),
  show,
  keys: v.exactOptional(v.array(text(100), () => t('must be a list of keys'))),
};

const worldStep = v.strictObject({ ...stepFields, ask: v.optional(v.null(), null) });

const option = v.strictObject(
  {
    id: v.pipe(
      v.union([v.string(), v.number(), v.boolean()], () => t('must be a name')),
      v.transform(String),
      v.regex(/^[a-z0-9][a-z0-9-]{0,39}$/, () =>
        t('must be a name of lowercase letters, such as s2 or nobody'),
      ),
    ),
    text: words(60),
    note: v.nullish(words(120), null),
    why: v.nullish(words(LONGEST_SAY), null),
    world: v.nullish(
      v.strictObject({
        name: words(80),
        script: nonEmptyListOf(worldStep, 8, () => t('is empty. A world needs at least one step')),
      }),
      null,
    ),
  },
  () => t("must have an id and a text, such as '{ id: yes, text: It does }'"),
);

const ruleId = text(200, () => t('must be the id of one rule, such as raft/vote-log'));

const ruleLink = v.strictObject({
  rule: ruleId,
  holds: flag,
  step: v.exactOptional(slug),
});

const writtenAsk = v.strictObject({
  question: words(LONGEST_QUESTION),
  options: v.pipe(
    listOf(option, 5),
    v.minLength(2, () => t('needs at least two options')),
  ),
  answer: v.union([line, v.number(), v.boolean()], () =>
    t('must be the id of one option, or an expression in quotes'),
  ),
  rule: v.nullish(words(200), null),
  decidedBy: v.exactOptional(v.lazy((raw) => (isRecord(raw) ? ruleLink : ruleId))),
  tag: v.nullish(words(30), null),
});

const ask = v.pipe(
  writtenAsk,
  v.forward(
    v.check(
      (raw) => answerProblem(raw) === null,
      ({ input }) => answerProblem(input) ?? '',
    ),
    ['answer'],
  ),
  v.transform((raw) => ({ ...raw, answer: answerExpression(raw) })),
);

const step = v.strictObject({
  ...stepFields,
  ask: v.nullish(ask, null),
  action: v.exactOptional(action),
  try: v.exactOptional(trial),
  schedule: v.exactOptional(schedule),
});

const goal = { text: words(120), when: line };
const attempt = v.pipe(
  v.array(line, () =>
    t('must be a list of lines inside the list of attempts, such as [[kill s1, wait 3s]]'),
  ),
  v.maxLength(LINES_MAX),
);
const ATTEMPTS_MAX = 12;

/**
 * The schema for a challenge's `because` field: a list of explanations, each with an optional condition. A single text
 * is shorthand for a list with one unconditional explanation.
 */
const reasons = v.pipe(
  v.unknown(),
  v.transform((raw) => (Array.isArray(raw) ? raw : [{ text: raw }])),
  listOf(v.strictObject({ text: words(LONGEST_SAY), when: v.exactOptional(line) }), 8),
);

const figure = pictureAmong(FIGURE_NAMES);

const challenge = v.strictObject({
  task: words(120),
  solved: words(120),
  because: v.optional(reasons, []),
  moment: v.exactOptional(
    v.strictObject({ before: v.exactOptional(line), figure: v.exactOptional(figure) }),
  ),
  goals: nonEmptyListOf(
    v.pipe(
      v.strictObject({ ...goal, end: flag, then: flag }),
      // Drop `false`. It is the default, so writing it out must not change the scene's revision.
      v.transform(({ end, then, ...rest }) => ({
        ...rest,
        ...(end === true && { end }),
        ...(then === true && { then }),
      })),
    ),
    8,
    () => t('is empty. A challenge needs a goal'),
  ),
  never: optionalList(v.strictObject(goal), 8),
  allow: v.pipe(
    v.array(anyCase(text(40))),
    v.minLength(1, () => t('is empty. Allow at least one command')),
  ),
  rules: optionalList(v.strictObject({ rule: text(60), text: words(120) }), 8),
  budget: v.optional(
    v.strictObject({
      actions: v.nullish(integer(1, 100), null),
      time: v.nullish(duration, null),
    }),
    { actions: null, time: null },
  ),
  hints: optionalList(words(200), 6),
  solution: nonEmptyListOf(attempt, ATTEMPTS_MAX, () =>
    t('is empty. Show that the challenge can be solved'),
  ),
  wrong: optionalList(attempt, ATTEMPTS_MAX),
});

const edition = v.pipe(
  v.unknown(),
  v.check(
    (raw) => typeof raw !== 'number' || raw <= NEWEST_EDITION,
    () =>
      t('is newer than this version of Loom. Use a newer version, or write {newest}', {
        newest: NEWEST_EDITION,
      }),
  ),
  knownEdition,
);

export const SceneSchema = v.strictObject({
  format: v.picklist(SCENE_FORMATS),
  id: slug,
  title: words(LONGEST_TITLE),
  minutes: v.nullish(integer(1, 120), null),
  edition: v.exactOptional(edition),
  api: v.exactOptional(keyword(...APIS)),
  manualTime: flag,
  seed: integer(0, SEED_MAX),
  cluster: v.strictObject(
    {
      stores: integer(1, STORES_AT_START),
      clients: v.optional(integer(1, CLIENTS_MAX), 1),
      pds: v.exactOptional(v.picklist([1, 3, 5], () => t('must be 1, 3 or 5'))),
      config: v.optional(
        v.record(
          v.string(),
          v.union([v.number(), v.boolean()], () =>
            t('must be a number, true or false: 1200, not 1200ms'),
          ),
        ),
        {},
      ),
      mutations: optionalList(
        v.string(() => t('must name a rule')),
        40,
      ),
      accounts: optionalList(text(100), 100),
    },
    () => t("must have fields, such as '{ stores: 3 }'"),
  ),
  start: v.nullish(anyCase(v.literal('empty', () => t('must be empty, or left out'))), null),
  steer: optionalList(steer, 40),
  setup,
  picture: v.nullish(picture, null),
  show,
  script: v.pipe(
    v.array(step, () => t('must be a list of steps')),
    v.minLength(1, () => t('is empty. A scene needs at least one step')),
    v.maxLength(STEPS_MAX, () =>
      t('has more than {most} steps. Divide this scene in two', { most: STEPS_MAX }),
    ),
  ),
  challenge: v.nullish(challenge, null),
});

/** Field names that are reserved for a future version of Loom. */
const RESERVED_FIELDS =
  /^(?:exercise|checkpoint|handout|invariants|pace|profile|regions|data|snapshot|mystery)$/;

/** Metadata fields that authors may expect from other formats. In a scene, such information goes in a comment. */
const METADATA_FIELDS = /^(?:authors?|description|notes?|comment|source|license|version|date)$/;

export function adviceFor(field: string): string | null {
  if (RESERVED_FIELDS.test(field))
    return t('is not supported by this version of Loom yet. Remove it.');
  return METADATA_FIELDS.test(field)
    ? t('is not a field here. Write it as a comment: # {field}: …', { field })
    : null;
}

export const SCENE_FILE: FileFormat<object, { readonly scene: Scene }> = {
  kind: 'lesson',
  names: SCENE_FORMATS,
  mark: '#s=',
  notThisKind: (format) =>
    t('This is not a scene. A scene begins with format: {format}', { format }),
  yaml: { isPlain: true },
  migrations: SCENE_MIGRATIONS,
  schema: SceneSchema,
  adviceFor,
  build(fields) {
    const written = fields as Scene;
    const scene = { ...written, script: orderBindings(written.script) };
    const problem = semanticProblem(scene) ?? figureProblem(scene);
    if (problem !== null) throw FieldError.of(problem);
    return { scene };
  },
};
