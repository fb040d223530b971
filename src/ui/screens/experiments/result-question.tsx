// Renders the question about an experiment's results. Only the first answer counts.

import type { ReactNode } from 'react';
import type { ExperimentQuestion } from '../../../experiments/experiment.ts';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';

interface Props {
  readonly ask: ExperimentQuestion;
  readonly answer: string | null;
  readonly onAnswer: (option: string) => void;
}

function feedbackOf(ask: ExperimentQuestion, answer: string): string {
  const right = ask.options.find(({ id }) => id === ask.answer);
  if (right === undefined) return t('Thanks for your answer.');
  return right.id === answer
    ? t('That’s right.')
    : t('Not quite. The answer is: {answer}', { answer: right.text });
}

export const ResultQuestion = ({ ask, answer, onAnswer }: Props): ReactNode => (
  <div className="trial-question" role="group" aria-label={ask.question}>
    <h2>{ask.question}</h2>
    {ask.options.map(({ id, text }) => (
      <button
        key={id}
        type="button"
        aria-pressed={id === answer}
        aria-disabled={answer !== null}
        onClick={() => answer === null && onAnswer(id)}
      >
        {text}
        {answer !== null && id === ask.answer && <Icon name="check" />}
      </button>
    ))}
    <p role="status">{answer !== null && feedbackOf(ask, answer)}</p>
  </div>
);
