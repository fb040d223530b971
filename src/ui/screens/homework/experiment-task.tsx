// Shows an experiment as a task of the open assignment. The guess and the answer are saved to the student's worksheet
// immediately.

import type { ReactNode } from 'react';
import { givenIn, standingOn, withGiven, type Given } from '../../../grading/experiment-work.ts';
import { useWayAfterTask } from '../../actions/lesson/item-list.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { ExperimentScreen } from '../experiments/experiment-screen.tsx';
import { keepWork, useHomework, useTask } from './homework-store.ts';

export function ExperimentTask({
  body,
  task: key,
}: Pick<RouteTo<'task'>, 'body' | 'task'>): ReactNode {
  const task = useTask(body, key);
  const kept = useHomework(({ sheet }) => sheet?.work.tasks[key]);
  const visit = useNavigation((navigation) => navigation.visit);
  const onward = useWayAfterTask();
  if (task?.kind !== 'experiment' || onward === null) return null;
  const { experiment } = task;
  const keep = (given: Partial<Given>): void => {
    const work = withGiven(experiment, kept, given);
    keepWork(task, work, standingOn(experiment, work));
  };
  return (
    <ExperimentScreen
      key={visit}
      experiment={experiment}
      task={{
        ...givenIn(experiment, kept),
        onGuess: (guess) => keep({ guess }),
        onAnswer: (answer) => keep({ answer }),
        onward,
      }}
    />
  );
}
