// Tracks which rules the student still has to write, so that the page does not show TiKV's code for them.

import { create } from 'zustand';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { keyOf, type Assignment } from '../../../grading/assignment.ts';
import { exerciseOfTask } from '../../../grading/custom-rule.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { Route } from '../../navigation/route.ts';
import { storedExercises } from './custom-exercises.ts';
import { useRuleWork, workOn } from './rule-work.ts';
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
      name: task.own?.workName ?? task.id,
      rule: exerciseOfTask(task).rule,
      task: keyOf(task),
    }));

const posedIn = (exercises: readonly AssignedExercise[], body: string): PosedExercise[] =>
  exercises.map(({ name, rule, task }) => ({ name, rule, route: { screen: 'task', body, task } }));

/** `body` is the assignment as it is encoded in its link. */
export function noteAssignment(assignment: Pick<Assignment, 'tasks'>, body: string): void {
  useAssigned.setState({ exercises: posedIn(exercisesIn(assignment), body) });
}

/**
 * Returns the exercises of every assignment opened in this browser. Returns none in a presentation, because teachers test
 * their own links, or in a SCORM package, which cannot open another assignment.
 */
function assignedInAnyTab(): PosedExercise[] {
  if (routeNow().present === true || isPackaged()) return [];
  return assignments.use
    .getState()
    .entries.flatMap(({ value }) => posedIn(value.exercises, value.body));
}

/** Returns the route to this exercise within the open assignment, or null if it is not assigned. */
export const assignedRoute = (name: string): Route | null =>
  useAssigned.getState().exercises.find((exercise) => exercise.name === name)?.route ?? null;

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

const knownExercises = (): PosedExercise[] => [
  ...builtInExercises().map(withRoute),
  ...storedExercises.use.getState().entries.map(({ value }) => withRoute(value.exercise)),
  ...Object.entries(useRuleWork.getState()).flatMap(([name, { rule }]) =>
    rule === undefined ? [] : { name, rule, route: null },
  ),
];

function isStarted({ name }: PosedExercise): boolean {
  const { text, tries } = workOn(name);
  return tries > 0 || text.trim() !== '';
}

/** Returns an unsolved exercise, assigned or started, whose answer this rule's code would reveal, or null. */
export function unsolvedExercise(id: string): PosedExercise | null {
  const posed = [
    ...useAssigned.getState().exercises,
    ...assignedInAnyTab(),
    ...knownExercises().filter(isStarted),
  ];
  const isAboutRule = ({ rule }: PosedExercise): boolean => topicOf(rule) === topicOf(id);
  return posed.find((each) => isAboutRule(each) && workOn(each.name).solved === null) ?? null;
}
