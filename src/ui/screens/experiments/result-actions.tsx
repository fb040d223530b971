// Renders what follows an experiment's results: the question about them, and the link to the next item.

import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ExperimentQuestion } from '../../../experiments/experiment.ts';
import { t } from '../../../language/translate.ts';
import { EXPERIMENT_IDS } from '../../../lessons/experiments/all.ts';
import { experimentProgressId } from '../../../lessons/road.ts';
import { isBuiltIn } from '../../actions/lesson/experiment-address.ts';
import { linkTo, type NavLink } from '../../actions/lesson/exit-links.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Icon } from '../../components/icon.tsx';
import { noteExperiment } from '../../state/library/progress.ts';
import type { ExperimentHomework, TrialStore } from './trial.ts';

interface Props {
  readonly trial: TrialStore;
  readonly task: ExperimentHomework | undefined;
  /** Additional large buttons. */
  readonly children?: ReactNode;
}

function linkAfter(id: string): NavLink {
  const source = EXPERIMENT_IDS[EXPERIMENT_IDS.indexOf(id) + 1];
  return source === undefined
    ? linkTo(t('Back to the course'), { screen: 'course' })
    : linkTo(t('Next experiment'), { screen: 'experiment', source });
}

function reveal(button: HTMLElement | null): void {
  button?.scrollIntoView({ block: 'nearest' });
}

/** The button to the next item. It scrolls into view when it first appears, because it may be below the fold. */
const NextLink = ({ to, isNew }: { readonly to: NavLink; readonly isNew?: boolean }): ReactNode => (
  <BigButton isPrimary ref={isNew ? reveal : null} onClick={to.go}>
    {to.words}
  </BigButton>
);

export function ResultActions({ trial, task, children }: Props): ReactNode {
  const { experiment, answer } = useStore(trial);
  const { id, ask } = experiment;
  const isInCourse = task === undefined && isBuiltIn(experiment);
  const isRight = answer === null ? null : answer === ask?.answer;
  const [wasUnanswered] = useState(ask !== null && task?.answer === null);
  useEffect(() => {
    if (isInCourse) noteExperiment(experimentProgressId(id), isRight);
  }, [id, isInCourse, isRight]);
  if (task !== undefined)
    return (
      <>
        {ask !== null && <ResultQuestion ask={ask} answer={task.answer} onAnswer={task.onAnswer} />}
        {(ask === null || task.answer !== null) && (
          <NextLink to={task.onward} isNew={wasUnanswered} />
        )}
        {children}
      </>
    );
  return (
    <>
      {isInCourse && <NextLink to={linkAfter(id)} />}
      {children}
      {ask !== null && ask.answer !== null && (
        <details className="trial-check">
          <summary>{t('Test yourself')}</summary>
          <ResultQuestion
            ask={ask}
            answer={answer}
            onAnswer={(option) => trial.setState({ answer: option })}
          />
        </details>
      )}
    </>
  );
}

interface QuestionProps {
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

/** Only the first answer counts. */
const ResultQuestion = ({ ask, answer, onAnswer }: QuestionProps): ReactNode => (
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
