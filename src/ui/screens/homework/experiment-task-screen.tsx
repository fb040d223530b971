// Shows an experiment as a task of the open assignment, and saves the guess and the answer to the student's worksheet.

import type { ReactNode } from 'react';
import {
  responseIn,
  progressOn,
  withResponse,
  type GuessAnswer,
} from '../../../grading/experiment-work.ts';
import { useLinkAfterTask } from '../../actions/lesson/exit-links.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { ExperimentScreen } from '../experiments/experiment-screen.tsx';
import { saveWork, useHomework, useTask } from './homework-store.ts';

export function ExperimentTask({
  body,
  task: key,
}: Pick<RouteTo<'task'>, 'body' | 'task'>): ReactNode {
  const task = useTask(body, key);
  const saved = useHomework(({ sheet }) => sheet?.work.tasks[key]);
  const visit = useNavigation((navigation) => navigation.visit);
  const onward = useLinkAfterTask();
  if (task?.kind !== 'experiment' || onward === null) return null;
  const { experiment } = task;
  const save = (input: Partial<GuessAnswer>): void => {
    const work = withResponse(experiment, saved, input);
    saveWork(task, work, progressOn(experiment, work));
  };
  return (
    <ExperimentScreen
      key={visit}
      experiment={experiment}
      task={{
        ...responseIn(experiment, saved),
        onGuess: (guess) => save({ guess }),
        onAnswer: (answer) => save({ answer }),
        onward,
      }}
    />
  );
}
