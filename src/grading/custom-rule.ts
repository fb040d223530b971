// Reads a teacher's custom rule exercise as an assignment task, and creates the students' copy of it.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { evaluateRule, type Facts } from '../base/flat-rule.ts';
import { inLanguage } from '../language/authored.ts';
import { inEnglish } from '../language/translate.ts';
import type { Read } from '../lab/recording/recording-format.ts';
import type { RuleTask, Task } from './assignment.ts';
import { readTaskFile } from '../scenes/format-text.ts';
import { sceneTitle } from '../scenes/scene-words.ts';
import { compileExerciseRule } from '../exercises/cases.ts';
import { findExercise } from '../exercises/catalog.ts';
import { readData } from '../scenes/file-format.ts';
import {
  EXERCISE_FILE,
  exerciseIn,
  writtenAbout,
  type ExerciseFile,
} from '../exercises/exercise-file.ts';
import type { Exercise, CaseOutcomes } from '../exercises/exercise.ts';
import { everyCase } from '../exercises/outcomes.ts';
import { reworded } from '../experiments/experiment-file.ts';
import { puzzleTitle } from '../puzzles/puzzle-words.ts';
import type { RuleSubmission } from './work.ts';

/** Reads a custom rule exercise from a file's text or its parsed contents. */
export function readCustomRule(given: unknown): Read<{ readonly task: RuleTask }> {
  const read = readTaskFile(EXERCISE_FILE, given);
  return read.ok ? { ok: true, task: ruleTask(read) } : read;
}

export function ruleTask({ file }: Pick<ExerciseFile, 'file'>): RuleTask {
  // Build the exercise in English, so that the students' link does not depend on the teacher's language.
  const exercise = inEnglish(() => exerciseIn(file));
  const { name: id, rule, facts, possible } = exercise;
  const outcomes = exercise.outcomes ?? outcomesOf(exercise, file.mistakes !== undefined);
  const { answer: _answer, right: _right, wrong: _wrong, ...shown } = file;
  // List each fact's values, because the encoded results depend on them and a later release may change the defaults.
  const values = facts.map(
    ({ name, about, values }) =>
      [name, { about: writtenAbout(file, name) ?? about, values }] as const,
  );
  const forStudents = {
    ...shown,
    facts: Object.fromEntries(values),
    possible,
    outcomes,
    ...(file.mistakes && { mistakes: file.mistakes.map(({ when: _when, ...words }) => words) }),
  };
  const identity = [rule, facts.map(({ name }) => name), outcomes.answers];
  const revision = digestOf(identity).slice(0, 8);
  const own = {
    title: file.title,
    file: exercise.outcomes ? null : file,
    forStudents,
    revision,
    workName: `${id}-${revision}`,
  };
  return { kind: 'rule', id, own };
}

/** Builds what a student hands in for a rule exercise. */
export const ruleSubmission = ({ own }: RuleTask, text: string, tries: number): RuleSubmission => ({
  kind: 'rule',
  ...(own && { revision: own.revision }),
  text,
  tries,
});

/** Encodes the answer as a result per test case. The feedback conditions are encoded too, since they would reveal the answer. */
function outcomesOf(exercise: Exercise, hasMistakes: boolean): CaseOutcomes {
  const cases = everyCase(exercise.facts);
  const right = compileExerciseRule(exercise, exercise.answer);
  const possible = compileExerciseRule(exercise, exercise.possible);
  const answerCode = (facts: Facts): string => {
    if (!evaluateRule(possible, facts)) return '-';
    return evaluateRule(right, facts) ? 'y' : 'n';
  };
  const answers = cases.map(answerCode).join('');
  if (!hasMistakes) return { answers };
  const conditions = exercise.mistakes.map(({ when }) => compileExerciseRule(exercise, when));
  const mistakes = cases
    .map((facts) => conditions.findIndex((when) => evaluateRule(when, facts)))
    .map((index) => (index < 0 ? '-' : index));
  return { answers, mistakes: mistakes.join('') };
}

/** Parses an exercise that was already validated as part of an assignment. */
export function exerciseFileOf(data: unknown): ExerciseFile {
  const read = readData(EXERCISE_FILE, data);
  if (!read.ok) throw new Error(read.reason);
  return read;
}

export function taskTitle(task: Task): string {
  if (task.kind === 'experiment') return reworded(task.experiment).title;
  if (task.kind === 'puzzle') return puzzleTitle(task.puzzle);
  if (task.kind !== 'rule') return sceneTitle(task.scene);
  return task.own === null ? exerciseOfTask(task).title : inLanguage(task.own.title);
}

/** Returns a task's exercise. Grading uses the students' copy, so that it always agrees with what the student saw. */
export const exerciseOfTask = ({ id, own }: RuleTask): Exercise =>
  own === null ? must(findExercise(id), 'an exercise') : exerciseFileOf(own.forStudents).exercise;
