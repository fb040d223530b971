// Models ways to guess a multiple-choice answer, and warns authors whose options reward guessing. Loom does not shuffle
// options, because only the author knows whether “Neither” must come last, and a class must see the same numbering on
// every screen and on paper.

import type { FieldProblem } from '../lab/syntax/field-path.ts';
import { inLanguage, languagesOf } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import type { Scene } from './scene-format.ts';
import type { SceneStepResult } from './scene-run.ts';

/** An option in one language. Its note is empty if it has none. */
interface ShownOption {
  readonly text: string;
  readonly note: string;
  readonly isRight: boolean;
}

type Options = readonly ShownOption[];

/** Returns the options that a guessing student would choose among, which is all of them if there is no clue. */
export type GuessingStrategy = (options: Options) => Options;

type Measure = (option: ShownOption) => number;

/** The positions that a guesser might always choose, where -1 is the last option. */
export const PLACES = [0, 1, 2, 3, -1];

export const byPlace =
  (place: number): GuessingStrategy =>
  (options) => {
    const picked = options.at(place);
    return picked === undefined ? options : [picked];
  };

/** A strategy that picks the options with a given trait, as long as at most half of the options have it. */
export const oddOneOut =
  (has: (option: ShownOption) => boolean): GuessingStrategy =>
  (options) => {
    const picked = options.filter(has);
    return picked.length > 0 && picked.length * 2 <= options.length ? picked : options;
  };

export const BY_NOTE = [oddOneOut(({ note }) => note !== ''), oddOneOut(({ note }) => note === '')];

/** Estimates a text's display width, counting each East Asian character and each `{{…}}` placeholder as two letters. */
const widthOf = (text: string): number =>
  text.replaceAll(/\{\{.*?\}\}|[\u2E80-\uD7A3\uFF01-\uFF60]/g, '..').length;

export const WIDTHS: readonly Measure[] = [
  ({ text }) => widthOf(text),
  ({ text, note }) => widthOf(text + note),
];

export const EXTREMES = ['longest', 'shortest'] as const;

type Extreme = (typeof EXTREMES)[number];

/** Two texts look different in length if they differ by at least this many letters and by this factor. */
interface Gap {
  readonly letters: number;
  readonly factor: number;
}

const ANY: Gap = { letters: 1, factor: 1 };
/** The smallest difference in length that students notice. “Yes” and “No”, or “One” and “Three”, look alike. */
export const VISIBLE: Gap = { letters: 4, factor: 1.1 };
const GLARING: Gap = { letters: 15, factor: 1.5 };

export function byLength(extreme: Extreme, measure: Measure, gap = ANY): GuessingStrategy {
  const isLonger = (a: ShownOption, b: ShownOption): boolean =>
    measure(a) >= Math.max(measure(b) + gap.letters, measure(b) * gap.factor);
  return (options) =>
    options.filter(
      (a) => !options.some((b) => (extreme === 'longest' ? isLonger(b, a) : isLonger(a, b))),
    );
}

/** The chance that a strategy gets this question right. */
export function chanceOf(strategy: GuessingStrategy, options: Options): number {
  const picked = strategy(options);
  return picked.filter(({ isRight }) => isRight).length / picked.length;
}

export interface GuessableQuestion {
  readonly step: string;
  readonly path: FieldProblem['path'];
  readonly options: Options;
}

const hitsOf = (
  strategy: GuessingStrategy,
  questions: readonly GuessableQuestion[],
): GuessableQuestion[] => questions.filter(({ options }) => chanceOf(strategy, options) === 1);

/** The highest success rate allowed for a guessing strategy. With three two-option questions, 2 of 3 is unavoidable. */
const FAIR_SHARE = 2 / 3;

/** If a strategy succeeds too often, returns the second question that it gets right, which receives the warning. */
function patternOf(
  strategy: GuessingStrategy,
  questions: readonly GuessableQuestion[],
): (GuessableQuestion & { readonly hits: number })[] {
  const hits = hitsOf(strategy, questions);
  if (hits.length / questions.length <= FAIR_SHARE) return [];
  return hits.slice(1, 2).map((question) => ({ ...question, hits: hits.length }));
}

const placeProblems = (questions: readonly GuessableQuestion[]): FieldProblem[] =>
  PLACES.flatMap((place) =>
    patternOf(byPlace(place), questions).map(({ path, step, hits }) => ({
      path,
      message: t(
        'Always choosing {place, plural, =0 {the last option} other {option #}} gets {hits} of {all} questions right. Move the right option in step {step} to another place.',
        { place: place + 1, hits, all: questions.length, step },
      ),
    })),
  ).slice(0, 1);

/** Checks whether only some options have a note. This is a clue whether or not the odd one out is correct. */
const hasOddNote = ({ options }: GuessableQuestion): boolean =>
  BY_NOTE.some((strategy) => strategy(options).length < options.length);

const noteProblems = (questions: readonly GuessableQuestion[]): FieldProblem[] =>
  questions.filter(hasOddNote).map(({ path, step }) => ({
    path,
    message: t(
      'In step {step}, only some options have a `note`, so students can guess from the odd one out. Give every option a note, or none.',
      { step },
    ),
  }));

function lengthProblems(extreme: Extreme, questions: readonly GuessableQuestion[]): FieldProblem[] {
  const glaring = new Set(
    WIDTHS.flatMap((width) => hitsOf(byLength(extreme, width, GLARING), questions)),
  );
  if (glaring.size > 0)
    return [...glaring].map(({ path, step }) => ({
      path,
      message: t(
        'In step {step}, the right option is by far the {extreme, select, longest {longest} other {shortest}}. Reword the options to a similar length.',
        { step, extreme },
      ),
    }));
  return WIDTHS.flatMap((width) => patternOf(byLength(extreme, width, VISIBLE), questions))
    .slice(0, 1)
    .map(({ path, step, hits }) => ({
      path,
      message: t(
        'Always choosing the {extreme, select, longest {longest} other {shortest}} option gets {hits} of {all} questions right. Reword the options in step {step} to a similar length.',
        { extreme, hits, all: questions.length, step },
      ),
    }));
}

/** Strips the notes if only some options have one. That case has its own warning, and must not skew the lengths. */
const withoutOddNotes = (question: GuessableQuestion): GuessableQuestion =>
  hasOddNote(question)
    ? { ...question, options: question.options.map((option) => ({ ...option, note: '' })) }
    : question;

export const cluesIn = (questions: readonly GuessableQuestion[]): FieldProblem[] => [
  ...placeProblems(questions),
  ...noteProblems(questions),
  ...EXTREMES.flatMap((extreme) => lengthProblems(extreme, questions.map(withoutOddNotes))),
];

function problemsIn(
  language: string,
  { script }: Scene,
  played: readonly SceneStepResult[],
): FieldProblem[] {
  const questions = script.flatMap(({ id, ask }, index): GuessableQuestion[] => {
    if (ask === null) return [];
    const step = played.find((each) => each.id === id);
    const named = ask.options.find((option) => ask.answer === `'${option.id}'`);
    const right = named?.id ?? (step?.ok ? step.answer : null);
    const options = ask.options.map((option) => ({
      text: inLanguage(option.text, language),
      note: inLanguage(option.note ?? '', language),
      isRight: option.id === right,
    }));
    return [{ step: id, path: ['script', index, 'ask', 'options'], options }];
  });
  return cluesIn(questions);
}

/**
 * Returns warnings about guessable questions. Answers that are expressions are taken from the steps in `played`. A
 * warning names its language unless it applies to all of them.
 */
export function guessingProblems(scene: Scene, played: readonly SceneStepResult[]): FieldProblem[] {
  const options = scene.script.flatMap(({ ask }) => ask?.options ?? []);
  const [first = 'en', ...others] = languagesOf(
    options.flatMap(({ text, note }) => [text, note ?? '']),
  );
  const found = [first, ...others].flatMap((language) =>
    problemsIn(language, scene, played).map((problem) => ({ ...problem, language })),
  );
  return found.flatMap(({ path, message, language }) => {
    if (found.filter((each) => each.message === message).length > others.length)
      return language === first ? [{ path, message }] : [];
    const problem = t('In the language {language}: {problem}', { language, problem: message });
    return [{ path, message: problem }];
  });
}
