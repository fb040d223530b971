// Shows a rule exercise as a task in the open assignment.

import { useMemo } from 'react';
import { registerExercise } from '../../state/library/custom-exercises.ts';
import { RulePage } from '../exercises/rule-page.tsx';
import { useTask } from './homework-store.ts';

export function RuleTask({ body, task }: { readonly body: string; readonly task: string }) {
  const found = useTask(body, task);
  const name = useMemo(() => (found?.kind === 'rule' ? registerExercise(found) : null), [found]);
  return name === null ? null : <RulePage name={name} />;
}
