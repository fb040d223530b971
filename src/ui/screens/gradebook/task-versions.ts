// Compares an assignment's copies of the teacher's own tasks with their current versions, and brings the copies up to
// date without changing the grades of work that was already handed in.

import { equalPlain } from '../../../base/plain.ts';
import {
  keyOf,
  pointsOf,
  puzzleTask,
  revisionNumber,
  sceneTask,
  type Assignment,
  type Task,
} from '../../../grading/assignment.ts';
import { revisionOf } from '../../../grading/challenge-revision.ts';
import { ruleTask } from '../../../grading/custom-rule.ts';
import { lessonRevisionOf } from '../../../grading/lesson-revision.ts';
import { plannedRevisions } from '../../../lessons/schedule.ts';
import { isCustomTask } from '../../../lessons/tasks.ts';
import { puzzleRevisionOf } from '../../../puzzles/puzzle-revision.ts';
import { puzzleData } from '../../../puzzles/read-puzzle.ts';
import { hidesAnswers, lacksSolution } from '../../../scenes/for-students.ts';
import { statedMeanings } from '../../../scenes/scene-dialect.ts';
import { editionOf, type Scene } from '../../../scenes/scene-format.ts';
import { storedExercises } from '../../state/library/custom-exercises.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import { customLesson, hasMistake, useCustomScenes } from '../../state/library/custom-scenes.ts';
import { isSameScene } from '../../state/library/stored-scenes.ts';
import { assignmentNamed } from './assignments-store.ts';
import { asksAnotherQuestion } from './changed-questions.ts';

export interface ChangedTask {
  /** The assignment's copy. */
  readonly task: Task;
  /** Null if the current version cannot be assigned, because it has a mistake. */
  readonly current: Task | null;
}

/** Returns undefined if the teacher's library has no other version of the task. */
function currentVersionOf(task: Task): Task | null | undefined {
  if (task.kind === 'experiment' || !isCustomTask(task)) return undefined;
  if (task.kind === 'rule') {
    const stored = storedExercises.entryNamed(task.id)?.value;
    const rule = stored && ruleTask(stored);
    const file = rule?.own?.file ?? null;
    return file === null || equalPlain(file, task.own?.file) ? undefined : rule;
  }
  if (task.kind === 'puzzle') {
    const puzzle = storedPuzzles.entryNamed(task.id)?.value.puzzle;
    if (puzzle === undefined) return undefined;
    // A file that names no edition follows Loom's updates, which are not the teacher's changes.
    const copy = { ...task.puzzle, edition: puzzle.edition };
    return equalPlain(puzzleData(puzzle), puzzleData(copy)) ? undefined : puzzleTask(puzzle, true);
  }
  const lesson = customLesson(task.id);
  if (lesson === undefined || lesson.isLinked) return undefined;
  const { scene } = lesson;
  if (scene === null) return null;
  if (isSameScene(scene, task.scene) || lacksSolution(scene) || hidesAnswers(scene))
    return undefined;
  return hasMistake(lesson) ? null : sceneTask(scene, true);
}

export function useChangedTasks({ tasks }: Assignment): ChangedTask[] {
  // Subscribe to the library, which `currentVersionOf` reads.
  useCustomScenes();
  storedExercises.use();
  storedPuzzles.use();
  return tasks.flatMap((task) => {
    const current = currentVersionOf(task);
    return current === undefined ? [] : [{ task, current }];
  });
}

/** Gives the current version of a task what the teacher chose for the assignment's copy. */
function withChoicesOf(task: Task, current: Task): Task {
  const { block } = task;
  const kept = { ...current, points: pointsOf(task), ...(block && { block }) };
  if (kept.kind === 'challenge' && task.kind === 'challenge') return { ...kept, seed: task.seed };
  if (kept.kind === 'lesson' && task.kind === 'lesson') return { ...kept, answers: task.answers };
  return kept;
}

export function withCurrentTasks(
  assignment: Assignment,
  changed: readonly ChangedTask[],
): Assignment {
  const tasks = assignment.tasks.map((task) => {
    const current = changed.find((each) => each.task === task)?.current;
    return current ? withChoicesOf(task, current) : task;
  });
  // A lesson that has gained or lost its challenge may now be the same task as another.
  return withTasks(assignment, [...new Map(tasks.map((task) => [keyOf(task), task])).values()]);
}

/** A lesson's answers are computed by playing it, so they depend on its run as well as on its questions. */
const runOf = (scene: Scene): unknown[] => [
  statedMeanings(scene),
  [editionOf(scene), scene.seed, scene.cluster, scene.start, scene.steer, scene.setup ?? []],
  scene.script.map((step) => [step.setup ?? [], step.do, step.until, step.bind]),
];

/** What a student's work depends on. An `answer` is left out, because correcting one is meant to regrade that work. */
function gradedPartOf(task: Task): unknown {
  switch (task.kind) {
    case 'lesson':
      return [lessonRevisionOf(task.scene), runOf(task.scene)];
    case 'challenge':
      return [revisionOf(task.scene), editionOf(task.scene)];
    case 'rule':
      return task.own?.revision;
    case 'puzzle':
      return puzzleRevisionOf(task.puzzle);
    case 'experiment': {
      const { ask, x } = task.experiment;
      return [ask.options.map(({ id }) => id), x.values];
    }
  }
}

/**
 * Replaces some of an assignment's tasks with other versions, or adds tasks. If that could change the grade of finished
 * work, the result is a new revision, so that the stored one goes on grading its hand-ins.
 */
export function withTasks(assignment: Assignment, tasks: readonly Task[]): Assignment {
  const isGradedAlike = (old: Task): boolean =>
    tasks.some(
      (task) =>
        keyOf(task) === keyOf(old) &&
        equalPlain(gradedPartOf(task), gradedPartOf(old)) &&
        !asksAnotherQuestion(old, task),
    );
  if (assignment.tasks.every(isGradedAlike)) return { ...assignment, tasks };
  const { id } = assignment;
  const newest = Math.max(
    revisionNumber(assignmentNamed(id) ?? assignment),
    plannedRevisions(id).length,
  );
  return { ...assignment, revision: newest + 1, tasks };
}
