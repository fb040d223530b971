// The fields of a teacher's exercise. Every expression in it is checked, and each error has its path.

import * as v from 'valibot';
import { closestWord } from '../base/closest-word.ts';
import { type FactType, type FactValue } from '../base/flat-rule.ts';
import { clusterShapeProblem, refuse, type Read } from '../lab/recording/recording-format.ts';
import { readShape } from '../lab/syntax/schema-problem.ts';
import { inEnglish, paragraph, t } from '../language/translate.ts';
import { series, suggestion } from '../projections/state/format.ts';
import { mistakeWords } from '../projections/wording/expression-mistake-words.ts';
import { WRITABLE_RULES } from '../tikv/writable-rules.ts';
import { rightAnswers, smallCases } from './cases.ts';
import { builtInExercises, findExercise } from './catalog.ts';
import { checkAnswer, type Exercise, type Fact, type Kind } from './exercise.ts';
import { asSentence } from '../projections/wording/line.ts';

const FORMAT = 'loom-rule/1';
const CASES_MAX = 20_000;

const words = (most: number) =>
  v.pipe(
    v.string(() => t('must be text')),
    v.maxLength(most, () => t('must have at most {most} characters', { most })),
  );
const list = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(
    v.array(item, () => t('must be a list')),
    v.maxLength(most, () => t('must have at most {most} items', { most })),
  );
/** YAML reads a bare `true` as a value. */
const expression = v.pipe(
  v.union([v.string(), v.boolean()], () => t('must be an expression')),
  v.transform(String),
);
const value = v.nullable(
  v.union([v.number(), v.boolean(), words(60)], () => t('must be a plain value')),
);
const labels = v.pipe(
  v.record(words(40), expression, () => t('must give each label its condition')),
  v.check(
    (all) => Object.keys(all).length <= 6,
    () => t('must have at most 6 labels'),
  ),
);

const notForTeachers = (): string =>
  t('is for Loom to write. Give the exercise an `answer` instead');

// Untranslated: this default becomes part of the file's fields, which links and assignments store.
const PROMPT = 'Say yes if';

const FILE = v.strictObject({
  format: v.literal(FORMAT, () => t('must be {format}', { format: FORMAT })),
  name: v.pipe(
    words(40),
    v.regex(/^[a-z][a-z0-9-]*$/, () => t('must be lowercase letters, digits and hyphens')),
  ),
  title: words(100),
  intro: v.optional(words(400), ''),
  prompt: v.optional(words(100), PROMPT),
  rule: words(60),
  facts: v.optional(
    v.record(
      v.string(),
      v.union([words(100), v.strictObject({ about: words(100), values: list(value, 20) })], () =>
        t('must be a description, or have the fields about and values'),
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
  hints: v.optional(list(words(300), 5), []),
  table: v.optional(v.strictObject({ rows: labels, columns: labels })),
  mistakes: v.optional(
    list(
      v.strictObject({
        when: v.exactOptional(expression),
        cost: words(300),
        think: words(300),
        unsafe: v.exactOptional(v.literal(true, () => t('must be true, or left out'))),
      }),
      10,
    ),
  ),
  scenes: v.optional(
    list(
      v.strictObject({
        title: words(60),
        script: words(5000),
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
  right: v.optional(list(expression, 10), []),
  wrong: v.optional(list(expression, 20), []),
});

type File = v.InferOutput<typeof FILE>;

export interface ExerciseFile {
  readonly exercise: Exercise;
  /** Answers that `loom check` tries. */
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** Its fields, which read again as the same exercise. */
  readonly file: File;
}

/** It ends the reading early, and never leaves this file. */
class Refused extends Error {
  readonly path: readonly (string | number)[];

  constructor(path: readonly (string | number)[], message: string) {
    super(
      path.length === 0
        ? message
        : t('{place}: {problem}', { place: path.join('.'), problem: message }),
    );
    this.path = path;
  }
}

export type ExerciseRead = Read<ExerciseFile> & { readonly path?: Refused['path'] };

/** Never throws for what it is given. */
export function readExercise(data: unknown): ExerciseRead {
  try {
    const file = fileOf(data);
    return { ok: true, exercise: exerciseOf(file), right: file.right, wrong: file.wrong, file };
  } catch (thrown) {
    if (!(thrown instanceof Refused)) throw thrown;
    return { ...refuse(thrown.message), path: thrown.path };
  }
}

function fileOf(data: unknown): File {
  const read = readShape(FILE, data);
  if (read.ok) return read.value;
  const { path, message } = read.problem;
  if (path.length === 0)
    throw new Refused([], t('An exercise begins with `format: {format}`.', { format: FORMAT }));
  throw new Refused(path, message);
}

const oneOf = (word: string, known: readonly string[]): string =>
  suggestion(closestWord(word, known), known);

// Untranslated: these are the names of types.
const USUAL_VALUES: Readonly<Record<FactType, readonly FactValue[]>> = {
  number: [0, 1, 2, 3, 4],
  'number or null': [null, 1, 2, 3, 4],
  boolean: [false, true],
  text: [],
};

// Untranslated: these are the names of types.
const fits = (type: FactType, given: FactValue): boolean =>
  given === null
    ? type === 'number or null'
    : type.startsWith((typeof given).replace('string', 'text'));

function factsOf(file: File, model: Exercise | undefined): readonly Fact[] {
  const types = WRITABLE_RULES.get(file.rule);
  if (types === undefined) {
    const meant = oneOf(file.rule, [...WRITABLE_RULES.keys()]);
    throw new Refused(
      ['rule'],
      paragraph([t('`{rule}` is not a rule that can be written.', { rule: file.rule }), meant]),
    );
  }
  const names = Object.keys(types);
  const given = Object.entries(file.facts ?? {});
  if (given.length === 0 && model !== undefined) return model.facts;
  if (given.length === 0)
    throw new Refused(['facts'], t('describe some of: {names}.', { names: series(names) }));
  return given.map(([name, fact]) => {
    const type = Object.hasOwn(types, name) ? types[name] : undefined;
    if (type === undefined)
      throw new Refused(
        ['facts', name],
        paragraph([t('this rule has no such fact.'), oneOf(name, names)]),
      );
    const usual = model?.facts.find((each) => each.name === name)?.values ?? USUAL_VALUES[type];
    const { about, values } = typeof fact === 'string' ? { about: fact, values: usual } : fact;
    if (values.length === 0 || !values.every((each) => fits(type, each)))
      throw new Refused(
        ['facts', name],
        t('give it `about`, and `values` of the type {type}.', { type }),
      );
    return { name, type, about, values };
  });
}

function exerciseOf(file: File): Exercise {
  const { name, title, intro, prompt, rule, answer = '', outcomes, hints } = file;
  if (findExercise(name) !== null)
    throw new Refused(
      ['name'],
      t('`{name}` is a built-in exercise. Choose another name.', { name }),
    );
  const findModel = () => builtInExercises().find((each) => each.rule === rule);
  const model = findModel();
  // The students' copy stores these facts, and its link must not depend on the teacher's language.
  const facts = factsOf(file, inEnglish(findModel));
  const count = facts.reduce((product, { values }) => product * values.length, 1);
  if (count > CASES_MAX)
    throw new Refused(
      ['facts'],
      t('their values make more than {most} cases. List fewer.', { most: CASES_MAX }),
    );
  if (outcomes && (answer !== '' || Object.values(outcomes).some(({ length }) => length !== count)))
    throw new Refused(['outcomes'], asSentence(notForTeachers()));
  // What a built-in exercise knows about its rule applies only if all its facts are there.
  const base = model?.facts.length === facts.length ? model : undefined;
  checkExpressions(file, facts);
  const draft: Exercise = {
    name,
    number: null,
    title,
    intro,
    prompt,
    rule,
    facts,
    answer,
    hints,
    ...(outcomes && { outcomes }),
    source: model?.source ?? (rule.startsWith('raft/') ? 'Raft' : 'TiKV'),
    possible: file.possible ?? base?.possible ?? 'true',
    picture: base?.picture ?? 'facts',
    example: base?.example ?? {},
    table: tableOf(file) ?? base?.table ?? plainTable(),
    mistakes: file.mistakes?.map((each) => ({ when: 'false', ...each })) ?? base?.mistakes ?? [],
    scenes: file.scenes.map(({ title, stores, script, config }, i) => {
      const problem = clusterShapeProblem({ stores, clients: 3, settings: config });
      if (problem !== null) throw new Refused(['scenes', i, 'config'], problem);
      return { title, stores, script, settings: config };
    }),
  };
  const cases = smallCases(draft);
  const right = rightAnswers(draft);
  const [example] = cases;
  if (example === undefined) throw new Refused(['possible'], t('no case makes it true.'));
  if (cases.every((each) => right(each) === right(example)))
    throw new Refused(
      ['answer'],
      t('it says the same to every case. Give the facts other values.'),
    );
  return { ...draft, example };
}

const tableWith = (rows: Kind[], columns: Kind[]): Exercise['table'] => ({
  caption: t('What your rule says to each kind of case.'),
  rows,
  columns,
});

const plainTable = (): Exercise['table'] =>
  tableWith([{ label: t('cases'), when: 'true' }], [{ label: t('all'), when: 'true' }]);

const kinds = (conditions: Readonly<Record<string, string>>): Kind[] =>
  Object.entries(conditions).map(([label, when]) => ({ label, when }));

const tableOf = ({ table }: File): Exercise['table'] | undefined =>
  table && tableWith(kinds(table.rows), kinds(table.columns));

function checkExpressions(file: File, facts: readonly Fact[]): void {
  const check = (text: string | undefined, ...path: (string | number)[]): void => {
    if (text === undefined && file.outcomes !== undefined) return;
    if (text === undefined) throw new Refused(path, t('is missing.'));
    const checked = checkAnswer({ facts }, text);
    if (!checked.ok) throw new Refused(path, mistakeWords(checked.problem.mistake));
  };
  check(file.answer, 'answer');
  check(file.possible ?? 'true', 'possible');
  for (const field of ['right', 'wrong'] as const)
    for (const [i, text] of file[field].entries()) check(text, field, i);
  for (const [i, { when }] of (file.mistakes ?? []).entries()) check(when, 'mistakes', i, 'when');
  for (const side of ['rows', 'columns'] as const)
    for (const [label, when] of Object.entries(file.table?.[side] ?? {}))
      check(when, 'table', side, label);
}
