// The ten built-in exercises. This file does not load the engine, so a page can list them cheaply.

import type { Exercise } from './exercise.ts';
import { RAFT_EXERCISES } from './raft-exercises.ts';
import { TXN_EXERCISES } from './txn-exercises.ts';

export const EXERCISES: readonly Exercise[] = [...RAFT_EXERCISES, ...TXN_EXERCISES];

/** By its name or its number. */
export const findExercise = (which: string | number): Exercise | null =>
  EXERCISES.find(({ name, number }) => name === which || String(number) === String(which)) ?? null;
