// Exposes the open homework task to the lesson, challenge, rule and experiment screens, so that they need not load the
// assignment code. `screens/homework/open-task.ts` fills it.

import { create } from 'zustand';

export interface OpenTask {
  /** The task's number in the student's list. */
  readonly number: number;
  /** The ids of the steps whose prediction earns credit even if it is wrong. */
  readonly freePredictions: readonly string[];
  /** The answers that the worksheet has for a lesson, by step id. Null means that the student asked to see the answer. */
  readonly answers: Readonly<Record<string, string | null>>;
  /** The link shown at the end of the task. Its labels are functions, because the language may change. */
  readonly onward: {
    readonly words: () => string;
    /** Null if the link leads back to the task list. */
    readonly nextTitle: (() => string) | null;
    readonly go: () => void;
  };
}

/** The state is null on any screen that is not a task. */
export const useOpenTask = create<OpenTask | null>()(() => null);
