// Which rules the learner still has to write, so that the page does not show TiKV's code for them.

import { create } from 'zustand';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import { exerciseOfTask } from '../../../grading/own-rule.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import { storedExercises } from './own-exercises.ts';
import { useRuleWork, workOn } from './rule-work.ts';

/** The name under which the learner's work is stored, and the rule that the exercise asks for. */
type Posed = Pick<Exercise, 'name' | 'rule'>;

/** The exercises of the assignment that was opened last in this tab. They still count on the workbench and in the course. */
const useAssigned = create<{ readonly exercises: readonly Posed[] }>()(() => ({ exercises: [] }));

export function noteAssignment({ tasks }: Pick<Assignment, 'tasks'>): void {
  const exercises = tasks
    .filter((task) => task.kind === 'rule')
    .map((task) => ({ name: task.own?.workName ?? task.id, rule: exerciseOfTask(task).rule }));
  useAssigned.setState({ exercises });
}

export const isAssigned = (name: string): boolean =>
  useAssigned.getState().exercises.some((exercise) => exercise.name === name);

/** An exercise does not replace these rules, but their code has its answer. */
const TWINS: Readonly<Record<string, string>> = {
  'raftstore/read-own-term': 'read',
};

/** Rules that would give each other away have the same topic. */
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
 * Whether this rule answers an unsolved exercise that is assigned, or that the cluster has run an answer to. `written` has
 * the names under which rules were written in the cluster.
 */
export function isUnsolved(id: string, written: readonly string[]): boolean {
  const tried = knownExercises().filter(({ rule }) => written.includes(rule));
  return [...useAssigned.getState().exercises, ...tried].some(
    ({ name, rule }) => topicOf(rule) === topicOf(id) && workOn(name).solved === null,
  );
}
