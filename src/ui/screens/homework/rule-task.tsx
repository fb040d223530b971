// Shows a rule exercise as a task in the open assignment.

import { useMemo } from 'react';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { registerExercise } from '../../state/library/custom-exercises.ts';
import { RulePage } from '../exercises/rule-page.tsx';
import { useTask } from './homework-store.ts';

export function RuleTask({ body, task }: { readonly body: string; readonly task: string }) {
  const found = useTask(body, task);
  const name = useMemo(() => (found?.kind === 'rule' ? registerExercise(found) : null), [found]);
  // Wait until the task is open, because the editor starts from its owner's work.
  const owner = useOpenTask((open) => open?.owner);
  return name === null || owner === undefined ? null : <RulePage key={owner} name={name} />;
}
