// Bar charts of how a class did on one puzzle, shown in the gradebook and on review slides.

import type { ReactNode } from 'react';
import type { PuzzleTally } from '../../../grading/puzzle-tally.ts';
import { t } from '../../../language/translate.ts';
import { fixWords } from '../../../puzzles/puzzle-words.ts';
import { AnswerChart } from './answer-chart.tsx';

interface Props {
  readonly tally: PuzzleTally;
}

export const HalvesChart = ({ tally: { people, broke, fixed } }: Props): ReactNode => (
  <AnswerChart
    question={t('Of {people, plural, one {# person} other {# people}} who handed in', { people })}
    lines={[
      { text: t('Broke it'), count: broke, isRight: false },
      { text: t('Fixed it'), count: fixed, isRight: false },
    ]}
    total={people}
  />
);

export const FixesChart = ({ tally: { task, fixes } }: Props): ReactNode =>
  fixes.length > 0 && (
    <AnswerChart
      question={t('The fixes that work')}
      lines={fixes.map(({ fix, count }) => ({
        text: fixWords(task.puzzle, fix),
        count,
        isRight: false,
      }))}
    />
  );
