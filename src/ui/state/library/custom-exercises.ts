// Stores teachers' custom rule exercises, from a file, a link or the server.

import { findExercise, builtInExercises } from '../../../exercises/catalog.ts';
import { fragmentOf } from '../../../scenes/format-link.ts';
import { readText } from '../../../scenes/format-text.ts';
import { EXERCISE_FILE, exerciseIn, type ExerciseFile } from '../../../exercises/exercise-file.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { exerciseFileOf } from '../../../grading/custom-rule.ts';
import { readBody } from '../../../lab/recording/link-body.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import type { RuleTask } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { withChanges } from '../../../scenes/edit-yaml.ts';
import { fetchBeside } from '../../platform/read-body.ts';
import { addressOf } from '../../platform/public-address.ts';
import { storedFiles, type WithText } from './stored-files.ts';

type CustomExercise = WithText<ExerciseFile>;

export type ExerciseLookup = Read<{ readonly exercise: Exercise }>;

export const storedExercises = storedFiles<ExerciseFile>('exercise', {
  read: (text) => readText(EXERCISE_FILE, text),
  nameOf: ({ exercise }) => exercise.name,
  titleOf: ({ file }) => exerciseIn(file).title,
  renamed: ({ text, file }, name) =>
    withChanges(text, {}, { name }) ?? JSON.stringify({ ...file, name }),
  notStoredWords: (reason) => t('This exercise is not stored. {reason}', { reason }),
  removedWords: (title) => t('Removed the exercise “{title}”', { title }),
});

/** Replacing an exercise preserves the student's rule. */
export const storeExercise = storedExercises.store;

/** Returns the exercises with their text in the current language, which may have changed since they were parsed. */
export const useCustomExercises = (): CustomExercise[] =>
  storedExercises
    .use(({ entries }) => entries)
    .map(({ value }) => ({ ...value, exercise: exerciseIn(value.file) }));

/**
 * An assignment's exercises. They are kept only in memory, so that a teacher who tries the student link does not
 * overwrite their own copy, which includes the answer.
 */
const assigned = new Map<string, CustomExercise>();

/** The name under which a task's exercise opens. A custom exercise's name changes with its answer. */
export const exerciseNameOf = ({ id, own }: RuleTask): string => own?.workName ?? id;

/** Makes a task's exercise available, and returns its name. */
export function registerExercise({ id, own }: RuleTask): string {
  if (own === null) return id;
  const { forStudents, workName: name } = own;
  assigned.set(name, { ...exerciseFileOf(forStudents), text: JSON.stringify(forStudents) });
  return name;
}

function customNamed(name: string): CustomExercise | undefined {
  const custom = assigned.get(name) ?? storedExercises.entryNamed(name)?.value;
  // Give an assigned exercise the name under which the student's work is stored.
  return custom && { ...custom, exercise: { ...exerciseIn(custom.file), name } };
}

/** Null if this browser has no exercise with this name or number. */
export const exerciseTitle = (name: string): string | null =>
  (findExercise(name) ?? customNamed(name)?.exercise)?.title ?? null;

/** Finds an exercise by name, by number, or by the path of a file hosted next to Loom. `fragment` may hold a custom one. */
export async function exerciseAt(nameOrPath: string, fragment: string): Promise<ExerciseLookup> {
  const builtIn = findExercise(nameOrPath);
  if (builtIn !== null) return { ok: true, exercise: builtIn };
  if (fragment.startsWith(EXERCISE_FILE.mark)) {
    // The link holds the file's text, which is stored with its comments.
    const body = readBody(fragment.slice(EXERCISE_FILE.mark.length), 'exercise');
    if (!body.ok) return body;
    return storeExercise(typeof body.content === 'string' ? body.content : '');
  }
  if (/[/.]/.test(nameOrPath)) {
    const file = await fetchBeside(nameOrPath, 'exercise');
    return file.ok ? storeExercise(file.text) : file;
  }
  const custom = customNamed(nameOrPath);
  if (custom !== undefined) return { ok: true, exercise: custom.exercise };
  const names = series(builtInExercises().map(({ name }) => name));
  return refuse(
    t('There is no exercise `{name}`. Use one of: {names}.', {
      name: nameOrPath.slice(0, 40),
      names,
    }),
  );
}

/** A link to the exercise that includes `answer` unless it is empty. A custom exercise is embedded in the link. */
export function exerciseAddress({ name }: Exercise, answer: string): string {
  const query = new URLSearchParams({ rule: name, ...(answer !== '' && { answer }) });
  const custom = customNamed(name);
  return addressOf(
    `?${query}${custom === undefined ? '' : fragmentOf(EXERCISE_FILE, JSON.stringify(custom.text))}`,
  );
}
