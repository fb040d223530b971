// Tracks which rules the student still has to write, so that the page does not show TiKV's code for them.

import { create } from 'zustand';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import { exerciseOfTask } from '../../../grading/own-rule.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import { storedExercises } from './own-exercises.ts';
import { useRuleWork, workOn } from './rule-work.ts';

/** The name under which the student's work is stored, and the rule that the exercise asks for. */
type Posed = Pick<Exercise, 'name' | 'rule'>;

/**
 * The exercises of the last assignment opened in this tab. Their rules stay hidden when the student leaves the
 * assignment for the workbench or the course.
 */
const useAssigned = create<{ readonly exercises: readonly Posed[] }>()(() => ({ exercises: [] }));

export function noteAssignment({ tasks }: Pick<Assignment, 'tasks'>): void {
  const exercises = tasks
    .filter((task) => task.kind === 'rule')
    .map((task) => ({ name: task.own?.workName ?? task.id, rule: exerciseOfTask(task).rule }));
  useAssigned.setState({ exercises });
}

export const isAssigned = (name: string): boolean =>
  useAssigned.getState().exercises.some((exercise) => exercise.name === name);

/** Maps a rule's id to an exercise about a similar rule. Showing the rule's code would give away that exercise. */
const TWINS: Readonly<Record<string, string>> = {
  'raftstore/read-own-term': 'read',
};

/** Returns a key that groups related rules. Two rules have the same key if the code of one would reveal the other. */
function topicOf(name: string): string {
  const rule = ruleById(name);
  return TWINS[name] ?? (rule?.holds && rule.exercise?.name) ?? name;
}

const knownExercises = (): Posed[] => [
  ...builtInExercises(),
  ...storedExercises.use.getState().entries.map(({ value }) => value.exercise),
  ...Object.entries(useRuleWork.getState()).flatMap(([name, { rule }]) =>
    rule === undefined ? [] : { name, rule },
  ),
];

/**
 * Whether this rule's code would reveal the answer to an unsolved exercise. An exercise counts only if it is assigned,
 * or if the student has tried an answer in the cluster. `written` names the rules that such answers have replaced.
 */
export function isUnsolved(id: string, written: readonly string[]): boolean {
  const tried = knownExercises().filter(({ rule }) => written.includes(rule));
  return [...useAssigned.getState().exercises, ...tried].some(
    ({ name, rule }) => topicOf(rule) === topicOf(id) && workOn(name).solved === null,
  );
}
