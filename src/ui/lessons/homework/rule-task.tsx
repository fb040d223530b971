// A rule exercise as a task of the open assignment.

import { useMemo } from 'react';
import { keyOf } from '../../../grading/assignment.ts';
import { lendExercise } from '../../player/own-exercises.ts';
import { RulePage } from '../rules/rule-page.tsx';
import { useHomework } from './homework-store.ts';

export function RuleTask({ body, task }: { readonly body: string; readonly task: string }) {
  const found = useHomework((homework) =>
    homework.body === body && homework.sheet !== null
      ? homework.assignment?.tasks.find((each) => keyOf(each) === task)
      : undefined,
  );
  const name = useMemo(() => (found?.kind === 'rule' ? lendExercise(found) : null), [found]);
  return name === null ? null : <RulePage name={name} />;
}
