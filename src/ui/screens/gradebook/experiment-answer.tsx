// Shows one student's answer to an experiment in the gradebook, with a chart of the guess that the student drew.

import type { ReactNode } from 'react';
import { experimentChart } from '../../../experiments/chart/experiment-chart.ts';
import { plottedOf, WHOLE_VIEW } from '../../../experiments/chart/plotted.ts';
import type { ExperimentTask } from '../../../grading/experiment-task.ts';
import { givenIn, guessWords } from '../../../grading/experiment-work.ts';
import { questionOf } from '../../../grading/marks.ts';
import type { ExperimentWork } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { ChartRoom, Drawn } from '../experiments/frame/drawn.tsx';
import { LessonAnswers } from './lesson-answers.tsx';

interface Props {
  readonly task: ExperimentTask;
  readonly work: ExperimentWork;
}

export function ExperimentAnswer({ task, work }: Props): ReactNode {
  const { experiment } = task;
  const { guess } = givenIn(experiment, work);
  const plotted = plottedOf(experiment, [], { ...WHOLE_VIEW, series: 0, guess });
  const answers = work.answer === null ? {} : { [task.id]: work.answer };
  return (
    <>
      <LessonAnswers answers={answers} questions={[questionOf(task)]} earlier={null} />
      <p>
        <strong>{t('The guess for “{measure}”', { measure: plotted.measure.label })}</strong>
        <br />
        {guessWords(experiment, work.guess) || t('An answer counts only after a guess.')}
      </p>
      {guess !== null && (
        <ChartRoom>
          {(size) => <Drawn drawing={experimentChart(plotted, size)} aria-hidden />}
        </ChartRoom>
      )}
    </>
  );
}
