// Shows one student's answer to an experiment in the gradebook, with a chart of the guess that the student drew.

import type { ReactNode } from 'react';
import { experimentChart } from '../../../experiments/chart/experiment-chart.ts';
import { plotDataOf, DEFAULT_CHART_VIEW } from '../../../experiments/chart/plot-data.ts';
import type { ExperimentTask } from '../../../grading/experiment-task.ts';
import { responseIn, guessWords } from '../../../grading/experiment-work.ts';
import { questionOf } from '../../../grading/work-grader.ts';
import type { ExperimentWork } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { ChartViewport, ChartSvg } from '../experiments/frame/chart-svg.tsx';
import { LessonAnswers } from './lesson-answers.tsx';

interface Props {
  readonly task: ExperimentTask;
  readonly work: ExperimentWork;
}

export function ExperimentAnswer({ task, work }: Props): ReactNode {
  const { experiment } = task;
  const { guess } = responseIn(experiment, work);
  const plotted = plotDataOf(experiment, [], { ...DEFAULT_CHART_VIEW, series: 0, guess });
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
        <ChartViewport>
          {(size) => <ChartSvg drawing={experimentChart(plotted, size)} aria-hidden />}
        </ChartViewport>
      )}
    </>
  );
}
