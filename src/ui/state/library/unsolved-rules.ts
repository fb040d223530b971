// Tracks which rules the student still has to write, so that the page does not show TiKV's code for them.
// This prevents spoilers, not cheating: another browser still shows the code.

import { create } from 'zustand';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { keyOf, type Assignment } from '../../../grading/assignment.ts';
import { exerciseOfTask } from '../../../grading/custom-rule.ts';
import { nameKey } from '../../../grading/names.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { Route } from '../../navigation/route.ts';
import { exerciseNameOf, storedExercises } from './custom-exercises.ts';
import { ownedName, ownerOf, withoutOwner } from '../lesson/owners.ts';
import { isStarted, useRuleWork, wasSolvedHere, workOn } from './rule-work.ts';
import { isPackaged, routeNow } from '../../navigation/navigate.ts';
import { assignments, type AssignedExercise } from './joined-assignments.ts';

/** The name under which the student's work is stored, and the rule that the exercise asks for. */
export interface PosedExercise extends Pick<Exercise, 'name' | 'rule'> {
  /** The exercise's route, or null if this browser has the student's work but not the exercise itself. */
  readonly route: Route | null;
}

/** The exercises of this tab's last assignment. Their rules stay hidden in the workbench and the course too. */
const useAssigned = create<{ readonly exercises: readonly PosedExercise[] }>()(() => ({
  exercises: [],
}));

export const exercisesIn = ({ tasks }: Pick<Assignment, 'tasks'>): AssignedExercise[] =>
  tasks
    .filter((task) => task.kind === 'rule')
    .map((task) => ({
      name: exerciseNameOf(task),
      rule: exerciseOfTask(task).rule,
      task: keyOf(task),
    }));

function posedIn(
  exercises: readonly AssignedExercise[],
  body: string,
  owner: string,
): PosedExercise[] {
  return exercises.map(({ name, rule, task }) => ({
    name: ownedName(owner, name),
    rule,
    route: { screen: 'task', body, task },
  }));
}

/** `body` is the assignment as it is encoded in its link, and `owner` is the student who has it open. */
export function noteAssignment(
  assignment: Pick<Assignment, 'tasks'>,
  body: string,
  owner: string,
): void {
  useAssigned.setState({ exercises: posedIn(exercisesIn(assignment), body, owner) });
}

/**
 * Returns the exercises of every assignment opened in this browser. Returns none in a presentation, because teachers test
 * their own links, or in a SCORM package, which cannot open another assignment.
 */
function assignedInAnyTab(): PosedExercise[] {
  if (routeNow().present === true || isPackaged()) return [];
  return assignments.use.getState().entries.flatMap(({ name, value: { exercises, body, by } }) => {
    const [id = ''] = name.split('@');
    return posedIn(exercises, body, ownerOf(id, nameKey(by)));
  });
}

/** Returns the route to this exercise within the open assignment, or null if it is not assigned. */
export const assignedRoute = (name: string): Route | null =>
  useAssigned.getState().exercises.find((exercise) => withoutOwner(exercise.name) === name)
    ?.route ?? null;

/** Maps a rule's id to an exercise on a similar rule, whose answer this rule's code would give away. */
const RELATED_EXERCISES: Readonly<Record<string, string>> = {
  'raftstore/read-own-term': 'read',
};

/** Returns a key that groups related rules. Two rules have the same key if the code of one would reveal the other. */
function topicOf(name: string): string {
  const rule = ruleById(name);
  return RELATED_EXERCISES[name] ?? (rule?.holds && rule.exercise?.name) ?? name;
}

const withRoute = ({ name, rule }: Exercise): PosedExercise => ({
  name,
  rule,
  route: { screen: 'rule', name },
});

/** The exercises that can have work outside assignments. */
const knownExercises = (): PosedExercise[] => [
  ...builtInExercises().map(withRoute),
  ...storedExercises.use.getState().entries.map(({ value }) => withRoute(value.exercise)),
  ...Object.entries(useRuleWork.getState()).flatMap(([name, { rule }]) =>
    rule === undefined || name !== withoutOwner(name) ? [] : { name, rule, route: null },
  ),
];

/** Returns an unsolved exercise, assigned or started, whose answer this rule's code would reveal, or null. */
export function unsolvedExercise(id: string): PosedExercise | null {
  const unsolved = [
    ...[...useAssigned.getState().exercises, ...assignedInAnyTab()].filter(
      ({ name }) => workOn(name).solved === null,
    ),
    ...knownExercises().filter(({ name }) => isStarted(workOn(name)) && !wasSolvedHere(name)),
  ];
  return unsolved.find(({ rule }) => topicOf(rule) === topicOf(id)) ?? null;
}
