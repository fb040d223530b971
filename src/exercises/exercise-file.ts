// Declares a teacher's exercise file for `readData`, and checks every expression in it.

import * as v from 'valibot';
import { closestWord } from '../base/closest-word.ts';
import { type FactType, type FactValue } from '../base/flat-rule.ts';
import { listOf } from '../lab/commands/atoms.ts';
import { clusterShapeProblem } from '../lab/recording/recording-format.ts';
import { inLanguage, type LocalizedText } from '../language/authored.ts';
import { inEnglish, paragraph, perLanguage, t } from '../language/translate.ts';
import { series, suggestion } from '../projections/state/format.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import { WRITABLE_RULES } from '../tikv/node/writable-rules.ts';
import { rightAnswers, smallCases } from './cases.ts';
import { builtInExercises, findExercise } from './catalog.ts';
import {
  caption,
  checkAnswer,
  type Exercise,
  type Fact,
  type CaseKind,
  type RuleMistakeAdvice,
} from './exercise.ts';
import { asSentence } from '../projections/topics/wording/line.ts';
import { inLanguages } from '../scenes/field-schemas.ts';
import { FieldError, refuseField, type FileFormat } from '../scenes/file-format.ts';
import { EXERCISE_FORMAT } from '../lab/files/formats.ts';

const CASES_MAX = 20_000;

const plainText = (most: number) =>
  v.pipe(
    v.string(() => t('must be text')),
    v.maxLength(most, () => t('must have at most {most} characters', { most })),
  );
const localizedText = (most: number) => inLanguages(plainText(most));
/** YAML parses an unquoted `true` as a boolean, so booleans are accepted and converted to text. */
const expression = v.pipe(
  v.union([v.string(), v.boolean()], () => t('must be an expression')),
  v.transform(String),
);
const value = v.nullable(
  v.union([v.number(), v.boolean(), plainText(60)], () => t('must be a plain value')),
);
/** A table's row or column labels, with their conditions. Either a map or a list, but only a list can be translated. */
const labels = v.lazy((given) =>
  Array.isArray(given)
    ? listOf(v.strictObject({ label: localizedText(40), when: expression }), 6)
    : v.pipe(
        v.record(plainText(40), expression, () => t('must give each label its condition')),
        v.check(
          (all) => Object.keys(all).length <= 6,
          () => t('must have at most 6 labels'),
        ),
      ),
);
/** A scenario's script: one string or a list of lines. Only a list allows translated captions. */
const script = v.lazy((given) =>
  Array.isArray(given)
    ? listOf(
        v.union([plainText(500), v.strictObject({ caption: localizedText(300) })], notALine),
        100,
      )
    : plainText(5000),
);
const notALine = (): string => t('must be a console line, or have the field caption');

const notForTeachers = (): string =>
  t('is for Loom to write. Give the exercise an `answer` instead');

// Untranslated: this default becomes part of the file's fields, which links and assignments store.
const PROMPT = 'Say yes if';

export const ExerciseSchema = v.strictObject({
  format: v.literal(EXERCISE_FORMAT),
  name: v.pipe(
    plainText(40),
    v.regex(/^[a-z][a-z0-9-]*$/, () => t('must be lowercase letters, digits and hyphens')),
  ),
  title: localizedText(100),
  intro: v.optional(localizedText(400), ''),
  prompt: v.optional(localizedText(100), PROMPT),
  rule: plainText(60),
  facts: v.optional(
    v.record(
      v.string(),
      v.union(
        [
          localizedText(100),
          v.strictObject({ about: localizedText(100), values: listOf(value, 20) }),
        ],
        () => t('must be a description, or have the fields about and values'),
      ),
      () => t('must give each fact its description'),
    ),
  ),
  possible: v.optional(expression),
  answer: v.optional(expression),
  outcomes: v.optional(
    v.strictObject({
      answers: v.pipe(v.string(notForTeachers), v.regex(/^[yn-]*$/, notForTeachers)),
      mistakes: v.exactOptional(
        v.pipe(v.string(notForTeachers), v.regex(/^[\d-]*$/, notForTeachers)),
      ),
    }),
  ),
  hints: v.optional(listOf(localizedText(300), 5), []),
  table: v.optional(v.strictObject({ rows: labels, columns: labels })),
  mistakes: v.optional(
    listOf(
      v.strictObject({
        when: v.exactOptional(expression),
        cost: localizedText(300),
        think: localizedText(300),
        unsafe: v.exactOptional(v.literal(true, () => t('must be true, or left out'))),
      }),
      10,
    ),
  ),
  scenes: v.optional(
    listOf(
      v.strictObject({
        title: localizedText(60),
        script,
        stores: v.optional(
          v.picklist([3, 5], () => t('must be 3 or 5')),
          3,
        ),
        config: v.optional(v.record(v.string(), v.union([v.number(), v.boolean()])), {}),
      }),
      10,
    ),
    [],
  ),
  right: v.optional(listOf(expression, 10), []),
  wrong: v.optional(listOf(expression, 20), []),
});

type File = v.InferOutput<typeof ExerciseSchema>;

export interface ExerciseFile {
  /** The exercise in the language that was active when the file was read. Call `exerciseIn` for the current language. */
  readonly exercise: Exercise;
  /** Sample answers that the teacher considers right or wrong. `loom check` verifies that they are graded that way. */
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** The file's validated fields. Passing them to `readData` gives the same exercise again. */
  readonly file: File;
}

export const EXERCISE_FILE: FileFormat<File, ExerciseFile> = {
  kind: 'exercise',
  names: [EXERCISE_FORMAT],
  mark: '#x=',
  notThisKind: (format) =>
    t('This is not an exercise. An exercise begins with format: {format}', { format }),
  yaml: {},
  schema: ExerciseSchema,
  build: (file) => ({ exercise: exerciseIn(file), right: file.right, wrong: file.wrong, file }),
};

const cache = perLanguage(() => new WeakMap<File, Exercise>());

/** Returns the exercise of a validated file, in the current language. */
export function exerciseIn(file: File): Exercise {
  const exercise = cache().get(file) ?? exerciseOf(file);
  cache().set(file, exercise);
  return exercise;
}

/** Returns the teacher's description of a rule input, in all its languages. */
export function writtenAbout({ facts }: File, name: string): LocalizedText | undefined {
  const fact = facts?.[name];
  return fact !== undefined && hasValues(fact) ? fact.about : fact;
}

type FactFields = NonNullable<File['facts']>[string];

const hasValues = (fact: FactFields): fact is Extract<FactFields, { values: unknown }> =>
  typeof fact === 'object' && 'values' in fact;

const suggestionFor = (word: string, known: readonly string[]): string =>
  suggestion(closestWord(word, known), known);

// Untranslated: these are the names of types.
const USUAL_VALUES: Readonly<Record<FactType, readonly FactValue[]>> = {
  number: [0, 1, 2, 3, 4],
  'number or null': [null, 1, 2, 3, 4],
  boolean: [false, true],
  text: [],
};

// Untranslated: these are the names of types.
const hasType = (type: FactType, given: FactValue): boolean =>
  given === null
    ? type === 'number or null'
    : type.startsWith((typeof given).replace('string', 'text'));

const builtInFor = ({ rule }: File): Exercise | undefined =>
  builtInExercises().find((each) => each.rule === rule);

/**
 * Returns a fact's description in the current language. The students' copy of a file contains the built-in descriptions
 * in English, so a description that matches the built-in one gets the built-in translation.
 */
function aboutOf(file: File, name: string, about: LocalizedText): string {
  const builtInAbout = () => builtInFor(file)?.facts.find((each) => each.name === name)?.about;
  return inLanguage((about === inEnglish(builtInAbout) && builtInAbout()) || about);
}

function factsOf(file: File, builtIn: Exercise | undefined): readonly Fact[] {
  const types = WRITABLE_RULES.get(file.rule);
  if (types === undefined) {
    const hint = suggestionFor(file.rule, [...WRITABLE_RULES.keys()]);
    throw new FieldError(
      ['rule'],
      paragraph([t('`{rule}` is not a rule that can be written.', { rule: file.rule }), hint]),
    );
  }
  const names = Object.keys(types);
  const given = Object.entries(file.facts ?? {});
  if (given.length === 0 && builtIn !== undefined) return builtIn.facts;
  if (given.length === 0)
    throw new FieldError(['facts'], t('describe some of: {names}.', { names: series(names) }));
  return given.map(([name, fact]) => {
    const type = Object.hasOwn(types, name) ? types[name] : undefined;
    if (type === undefined)
      throw FieldError.of({
        path: ['facts', name],
        message: paragraph([t('this rule has no such fact.'), suggestionFor(name, names)]),
        isInName: true,
      });
    const usual = builtIn?.facts.find((each) => each.name === name)?.values ?? USUAL_VALUES[type];
    const { about, values } = hasValues(fact) ? fact : { about: fact, values: usual };
    if (values.length === 0 || !values.every((each) => hasType(type, each)))
      throw new FieldError(
        ['facts', name],
        t('give it `about`, and `values` of the type {type}.', { type }),
      );
    return { name, type, about: aboutOf(file, name, about), values };
  });
}

function exerciseOf(file: File): Exercise {
  const { name, title, intro, prompt, rule, answer = '', outcomes, hints } = file;
  if (findExercise(name) !== null)
    throw new FieldError(
      ['name'],
      t('`{name}` is a built-in exercise. Choose another name.', { name }),
    );
  const builtIn = builtInFor(file);
  const facts = factsOf(file, builtIn);
  const count = facts.reduce((product, { values }) => product * values.length, 1);
  if (count > CASES_MAX)
    throw new FieldError(
      ['facts'],
      t('their values make more than {most} cases. List fewer.', { most: CASES_MAX }),
    );
  if (outcomes && (answer !== '' || Object.values(outcomes).some(({ length }) => length !== count)))
    throw new FieldError(['outcomes'], asSentence(notForTeachers()));
  // The built-in exercise for the same rule supplies defaults, but only if the file uses all of that exercise's inputs.
  const base = builtIn?.facts.length === facts.length ? builtIn : undefined;
  checkExpressions(file, facts);
  const draft: Exercise = {
    name,
    number: null,
    title: inLanguage(title),
    intro: inLanguage(intro),
    prompt: prompt === PROMPT ? t('Say yes if') : inLanguage(prompt),
    rule,
    facts,
    answer,
    hints: hints.map((hint) => inLanguage(hint)),
    ...(outcomes && { outcomes }),
    source: builtIn?.source ?? (rule.startsWith('raft/') ? 'Raft' : 'TiKV'),
    possible: file.possible ?? base?.possible ?? 'true',
    picture: base?.picture ?? 'facts',
    example: base?.example ?? {},
    table: tableOf(file) ?? base?.table ?? plainTable(),
    mistakes: file.mistakes?.map(mistakeOf) ?? base?.mistakes ?? [],
    scenes: file.scenes.map(({ title, stores, script, config }, i) => {
      refuseField(
        ['scenes', i, 'config'],
        clusterShapeProblem({ stores, clients: 3, settings: config }),
      );
      return { title: inLanguage(title), stores, script: scriptOf(script), settings: config };
    }),
  };
  const cases = smallCases(draft);
  const right = rightAnswers(draft);
  const [example] = cases;
  if (example === undefined) throw new FieldError(['possible'], t('no case makes it true.'));
  if (cases.every((each) => right(each) === right(example)))
    throw new FieldError(
      ['answer'],
      t('it says the same to every case. Give the facts other values.'),
    );
  return { ...draft, example };
}

function mistakeOf(mistake: NonNullable<File['mistakes']>[number]): RuleMistakeAdvice {
  const { cost, think, ...rest } = mistake;
  return { when: 'false', ...rest, cost: inLanguage(cost), think: inLanguage(think) };
}

/**
 * Joins a script's lines into one string. Line breaks in a caption become spaces, because the text after a break would
 * otherwise run as a command.
 */
const scriptOf = (lines: File['scenes'][number]['script']): string =>
  [lines]
    .flat()
    .map((line) =>
      typeof line === 'string' ? line : caption(inLanguage(line.caption).replaceAll(/\s+/g, ' ')),
    )
    .join('\n');

const tableWith = (rows: CaseKind[], columns: CaseKind[]): Exercise['table'] => ({
  caption: t('What your rule says to each kind of case.'),
  rows,
  columns,
});

const plainTable = (): Exercise['table'] =>
  tableWith([{ label: t('cases'), when: 'true' }], [{ label: t('all'), when: 'true' }]);

const kinds = (given: v.InferOutput<typeof labels>): CaseKind[] =>
  Array.isArray(given)
    ? given.map(({ label, when }) => ({ label: inLanguage(label), when }))
    : Object.entries(given).map(([label, when]) => ({ label, when }));

const tableOf = ({ table }: File): Exercise['table'] | undefined =>
  table && tableWith(kinds(table.rows), kinds(table.columns));

function checkExpressions(file: File, facts: readonly Fact[]): void {
  const check = (text: string | undefined, ...path: (string | number)[]): void => {
    if (text === undefined && file.outcomes !== undefined) return;
    if (text === undefined) throw new FieldError(path, t('is missing.'));
    const checked = checkAnswer({ facts }, text);
    if (!checked.ok) throw new FieldError(path, mistakeWords(checked.problem.mistake));
  };
  check(file.answer, 'answer');
  check(file.possible ?? 'true', 'possible');
  for (const field of ['right', 'wrong'] as const)
    for (const [i, text] of file[field].entries()) check(text, field, i);
  for (const [i, { when }] of (file.mistakes ?? []).entries()) check(when, 'mistakes', i, 'when');
  for (const side of ['rows', 'columns'] as const)
    for (const [key, kind] of Object.entries(file.table?.[side] ?? {}))
      check(typeof kind === 'string' ? kind : kind.when, 'table', side, key);
}
