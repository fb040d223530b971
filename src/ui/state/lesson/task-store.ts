// Tells the screens of lessons, challenges, rules and experiments about the task that is open, so that they need not
// load the code of assignments. `screens/homework/open-task.ts` fills it.

import { create } from 'zustand';

export interface OpenTask {
  /** The task has this number in the student's list. */
  readonly number: number;
  /** These steps ask for a prediction that earns its credit even if it is wrong. */
  readonly freePredictions: readonly string[];
  /** The way on from the task's end. Its texts are functions, because the language may change. */
  readonly onward: {
    readonly words: () => string;
    /** This is null if the way leads back to the list. */
    readonly nextTitle: (() => string) | null;
    readonly go: () => void;
  };
}

/** The state is null on any screen that is not a task. */
export const useOpenTask = create<OpenTask | null>()(() => null);
