// Turns gradable built-in items into assignment tasks, and estimates how long a task takes.

import { builtInTask, puzzleTask, questionCount, type Task } from '../grading/assignment.ts';
import { experimentTask } from '../grading/experiment-task.ts';
import { LIBRARY } from './library.ts';
import { familyOf, isOpeningOrClosing, placeOf, type ItemPlace } from './road.ts';

/** Returns null for an item that has nothing to grade. */
export function taskAt(place: ItemPlace): Task | null {
  switch (familyOf(place)) {
    case 'rule':
      return LIBRARY.rules.find(({ id }) => id === place.id) ?? null;
    case 'experiment': {
      const experiment = LIBRARY.experiment(place.id);
      const result = experiment && experimentTask(experiment, false);
      return result?.ok ? result.task : null;
    }
    case 'puzzle': {
      const puzzle = LIBRARY.puzzles.find(({ id }) => id === place.id);
      return puzzle === undefined ? null : puzzleTask(puzzle, false);
    }
    case 'scene': {
      const scene = LIBRARY.revisions(place.id).at(-1);
      if (scene === undefined) return null;
      const task = builtInTask(scene, LIBRARY);
      if (task.kind === 'lesson') return questionCount(scene) > 0 ? task : null;
      return task.needsFixedSeed ? { ...task, seed: 'fixed' } : task;
    }
  }
}

export const isCustomTask = (task: Task): boolean =>
  task.kind === 'rule' ? task.own !== null : task.isOwn;

export const placeOfTask = (task: Task): ItemPlace | null =>
  isCustomTask(task) ? null : placeOf(task.id, 'scene' in task ? 'scene' : task.kind);

/** Only lessons and challenges can override these defaults with their own estimate. */
const DEFAULT_MINUTES = { lesson: 5, experiment: 5, puzzle: 5, challenge: 10, rule: 10 } as const;

/** Chapter openings and closings are short: at most four steps and no questions. */
const OPENING_OR_CLOSING_MINUTES = 2;

export function taskMinutes(task: Task): number {
  const place = placeOfTask(task);
  if (place !== null && isOpeningOrClosing(place)) return OPENING_OR_CLOSING_MINUTES;
  return ('scene' in task ? task.scene.minutes : null) ?? DEFAULT_MINUTES[task.kind];
}

export const totalMinutes = (tasks: readonly Task[]): number =>
  tasks.reduce((sum, task) => sum + taskMinutes(task), 0);
