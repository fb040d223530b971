// Writes and reads localStorage samples through the page's own state stores. They read localStorage on import, so import
// this file only after installing `pageGlobals`.

import { must } from '../../base/assert.ts';
import { assignmentBody } from '../../grading/assignment-link.ts';
import { keyOf, type Assignment } from '../../grading/assignment.ts';
import type { ScoreSheet } from '../../grading/score-sheet.ts';
import type { StudentWork } from '../../grading/work.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { adoptAssignment, useGradebook } from '../../ui/screens/gradebook/gradebook-store.ts';
import { decide, setRoster } from '../../ui/screens/gradebook/stored-class.ts';
import {
  saveWork,
  loadHomework,
  signInAs,
  useHomework,
} from '../../ui/screens/homework/homework-store.ts';
import { ownSchedules } from '../../ui/screens/schedule/own-schedules.ts';
import { bookmarks, saveBookmark } from '../../ui/state/library/bookmarks.ts';
import {
  exerciseAddress,
  storeExercise,
  storedExercises,
} from '../../ui/state/library/custom-exercises.ts';
import { storeScene, useCustomScenes } from '../../ui/state/library/custom-scenes.ts';
import { noteAnswer, noteDone, noteSolved, useProgress } from '../../ui/state/library/progress.ts';
import { noteWork, useRuleWork } from '../../ui/state/library/rule-work.ts';
import { accepted } from './testdata.ts';

export { keepSchedule } from '../../ui/screens/schedule/own-schedules.ts';

export function studyLesson(scene: Scene): void {
  storeScene(scene);
  noteAnswer(scene.id, 'alone');
  noteDone(scene.id);
  noteSolved('two-leaders', 2);
  saveBookmark('lose-the-leader', {
    steps: ['written', 'acknowledged', 'killed', 'elected'],
    asking: false,
    answers: { elected: 'yes' },
    first: { elected: 'yes' },
  });
}

/** Stores a custom rule exercise along with a student's attempt, and returns the exercise's link. */
export function shareExercise(text: string): string {
  const { exercise } = accepted(storeExercise(text));
  noteWork(exercise.name, { text: 'entryTerm < term', hints: 1 });
  return exerciseAddress(exercise, '');
}

/** Stores the teacher's gradebook and the student's score sheet. `solved` lists the keys of the solved tasks. */
export function doHomework(
  assignment: Assignment,
  work: StudentWork,
  solved: readonly string[],
): ScoreSheet {
  adoptAssignment(assignment);
  setRoster(`${work.by}\nBen Okafor`, {});
  decide('benny', 'Ben Okafor');
  accepted(loadHomework(assignmentBody(assignment)));
  signInAs(work.by);
  for (const task of assignment.tasks) {
    const key = keyOf(task);
    saveWork(task, must(work.tasks[key], key), [Number(solved.includes(key)), 1]);
  }
  return must(useHomework.getState().sheet, 'a sheet');
}

export const openLibrary = (): object => ({
  progress: useProgress.getState(),
  lessons: useCustomScenes.getState().scenes.map(({ id }) => id),
  exercises: storedExercises.use.getState().entries.map(({ name }) => name),
  rules: useRuleWork.getState(),
  bookmarks: bookmarks.use.getState().entries.map(({ name, value }) => ({ name, ...value })),
  homework: openStoredHomework(),
  schedule: openLastSchedule(),
});

function openLastSchedule(): object | null {
  const last = ownSchedules.use.getState().entries[0]?.value ?? null;
  return last && { text: last.text, mode: last.mode, edition: last.edition };
}

function openStoredHomework(): object | null {
  const { assignment, roster, decisions } = useGradebook.getState();
  if (assignment === null) return null;
  accepted(loadHomework(assignmentBody(assignment)));
  const { work, standings } = must(useHomework.getState().sheet, 'a sheet');
  const kinds = Object.values(work.tasks).map(({ kind }) => kind);
  return { roster, decisions: [...decisions], by: work.by, standings, kinds: kinds.toSorted() };
}
