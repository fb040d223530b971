// Exposes the open homework task to the lesson, challenge, rule and experiment screens, so that they need not load the
// assignment code. `screens/homework/open-task.ts` fills it.

import { create } from 'zustand';
import { BROWSER, ownedName } from './owners.ts';

export interface OpenTask {
  /** The student and assignment that the work on this screen belongs to. */
  readonly owner: string;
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

/** The name under which the person on this screen stores their work on `name`. */
export const ownedNow = (name: string, task = useOpenTask.getState()): string =>
  ownedName(task?.owner ?? BROWSER, name);

export const useOwnedName = (name: string): string => useOpenTask((task) => ownedNow(name, task));
