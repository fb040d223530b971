// Lists the ten built-in rule exercises. This file does not load the engine, so a page can list them cheaply.

import { perLanguage } from '../language/translate.ts';
import type { Exercise } from './exercise.ts';
import { raftExercises } from './raft-exercises.ts';
import { txnExercises } from './txn-exercises.ts';

/** Returns the same objects until the language changes, so an exercise can be used as a cache key. */
export const builtInExercises: () => readonly Exercise[] = perLanguage(() => [
  ...raftExercises(),
  ...txnExercises(),
]);

/** Finds an exercise by its name or its number. */
export const findExercise = (which: string | number): Exercise | null =>
  builtInExercises().find(
    ({ name, number }) => name === which || String(number) === String(which),
  ) ?? null;
