// Stores teachers' custom rule exercises, from a file, a link or the server, in this browser as their original text.

import { findExercise, builtInExercises } from '../../../exercises/catalog.ts';
import { exerciseIn, type ExerciseFile } from '../../../exercises/exercise-file.ts';
import { readExerciseText } from '../../../exercises/exercise-text.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { exerciseFileOf } from '../../../grading/custom-rule.ts';
import { readBody, writeBody } from '../../../lab/recording/link-body.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import type { RuleTask } from '../../../grading/assignment.ts';
import { storedCollection, type StoredEntry } from '../../platform/stored-collection.ts';
import { storageFullWords } from '../../platform/web-storage.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { fetchBeside } from '../../platform/read-body.ts';
import { addressOf } from '../../platform/public-address.ts';

export interface CustomExercise extends ExerciseFile {
  readonly text: string;
}

export type ExerciseLookup = Read<{ readonly exercise: Exercise }>;

const FRAGMENT_PREFIX = '#x=';

export const storedExercises = storedCollection<CustomExercise>('exercise', (text, name) => {
  const read = readExerciseText(text);
  return read.ok ? { ok: true, value: { ...read, text } } : { ...read, name };
});

/** Returns the exercises with their text in the current language, which may have changed since they were parsed. */
export const useCustomExercises = (): CustomExercise[] =>
  storedExercises
    .use(({ entries }) => entries)
    .map(({ value }) => ({ ...value, exercise: exerciseIn(value.file) }));

const entryNamed = (name: string): StoredEntry<CustomExercise> | undefined =>
  storedExercises.use.getState().entries.find(({ value }) => value.exercise.name === name);

/**
 * An assignment's exercises. They are kept only in memory, so that a teacher who tries the student link does not
 * overwrite their own copy, which includes the answer.
 */
const assigned = new Map<string, CustomExercise>();

/** Makes a task's exercise available, and returns the name under which it opens and the student's rule is stored. */
export function registerExercise({ id, own }: RuleTask): string {
  if (own === null) return id;
  const { forStudents, workName: name } = own;
  assigned.set(name, { ...exerciseFileOf(forStudents), text: JSON.stringify(forStudents) });
  return name;
}

function customNamed(name: string): CustomExercise | undefined {
  const custom = assigned.get(name) ?? entryNamed(name)?.value;
  // Give an assigned exercise the name under which the student's work is stored.
  return custom && { ...custom, exercise: { ...exerciseIn(custom.file), name } };
}

/** Null if this browser has no exercise with this name or number. */
export const exerciseTitle = (name: string): string | null =>
  (findExercise(name) ?? customNamed(name)?.exercise)?.title ?? null;

/** Stores an exercise, replacing any with the same name (with undo). The student's rule is preserved. */
export function storeExercise(text: string): ExerciseLookup {
  const read = readExerciseText(text);
  if (!read.ok) return read;
  const { exercise } = read;
  const old = customNamed(exercise.name);
  if (storedExercises.put(text, { name: exercise.name }).refusal !== null)
    showNotice({
      topic: 'lesson',
      text: t('This exercise is not stored. {reason}', { reason: storageFullWords() }),
    });
  else if (old !== undefined && old.text !== text)
    offerUndo(
      t('This replaced your earlier version of “{title}”', { title: old.exercise.title }),
      () => storeExercise(old.text),
    );
  return read;
}

export function removeExercise(custom: CustomExercise): void {
  const entry = entryNamed(custom.exercise.name);
  if (entry !== undefined) storedExercises.remove([entry]);
  offerUndo(t('Removed the exercise “{title}”', { title: custom.exercise.title }), () =>
    storeExercise(custom.text),
  );
}

/** Finds an exercise by name, by number, or by the path of a file hosted next to Loom. `fragment` may hold a custom one. */
export async function exerciseAt(nameOrPath: string, fragment: string): Promise<ExerciseLookup> {
  const builtIn = findExercise(nameOrPath);
  if (builtIn !== null) return { ok: true, exercise: builtIn };
  if (fragment.startsWith(FRAGMENT_PREFIX)) {
    const body = readBody(fragment.slice(FRAGMENT_PREFIX.length), 'exercise');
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
    `?${query}${custom === undefined ? '' : FRAGMENT_PREFIX + writeBody(JSON.stringify(custom.text))}`,
  );
}
