// Renders the text, buttons and chart of an experiment's first stage, in which the student guesses the result.

import { Fragment, type PropsWithChildren, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { scaleWords, seriesName } from '../../../experiments/chart/chart-words.ts';
import { plotDataOf } from '../../../experiments/chart/plot-data.ts';
import type { Experiment, CurveGuess } from '../../../experiments/experiment.ts';
import { paragraph, rich, t } from '../../../language/translate.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { ChartArea, FootNote, Paragraphs } from './frame/chart-frame.tsx';
import { ChartViewport } from './frame/chart-svg.tsx';
import { GuessChart } from './guess-chart.tsx';
import { plannedRuns, type ExperimentHomework, type TrialStore, type TrialState } from './trial.ts';

const guessOf = ({ experiment, guess }: TrialState): CurveGuess =>
  guess ?? experiment.x.values.map(() => null);

export function GuessWords({ state }: { readonly state: TrialState }): ReactNode {
  const { series } = state.experiment;
  const count = plannedRuns(state);
  const prompt =
    series === null
      ? rich(
          '<strong>Draw what you expect.</strong> Then Loom will try it {count, plural, one {once} other {# times}} and find out.',
          { count },
        )
      : rich(
          '<strong>Draw what you expect</strong> for “{series}.” Then Loom will find out in {count, plural, one {# run} other {# runs}}.',
          { series: seriesName(series, 0), count },
        );
  return <Paragraphs of={[prompt]} />;
}

interface TrialProps {
  readonly trial: TrialStore;
  readonly task?: ExperimentHomework | undefined;
}

export function GuessActions({ trial, task }: TrialProps): ReactNode {
  const guess = guessOf(useStore(trial));
  const run = (): void => {
    task?.onGuess(guess);
    trial.setState({ stage: 'running' });
  };
  return (
    <>
      <BigButton isPrimary icon="play" disabled={guess.includes(null)} onClick={run}>
        {t('Run the experiment')}
      </BigButton>
      {task === undefined && (
        <BigButton onClick={() => trial.setState({ stage: 'running', guess: null, ends: null })}>
          {t('Skip the guess')}
        </BigButton>
      )}
    </>
  );
}

export function SameInEveryRun({ experiment }: { readonly experiment: Experiment }): ReactNode {
  if (experiment.same.length === 0) return null;
  return (
    <FootNote title={t('The same in every run')}>
      <dl className="trial-same">
        {experiment.same.map(([label, value]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
    </FootNote>
  );
}

/** The children are extra buttons for the footer. */
export function GuessArea({ trial, children }: PropsWithChildren<TrialProps>): ReactNode {
  const state = useStore(trial);
  const { phone } = useScreenKind();
  const plotted = plotDataOf(state.experiment, [], { ...state, guess: null });
  const guess = guessOf(state);
  const open = guess.filter((value) => value === null).length;
  const change = (changes: ReadonlyMap<number, number>): void =>
    trial.setState((current) => ({
      guess: guessOf(current).map((value, column) => changes.get(column) ?? value),
    }));
  return (
    <ChartArea
      title={plotted.measure.label}
      about={paragraph([
        plotted.measure.summary === 'share'
          ? t('Your guess, as a share of all runs.')
          : t('Your guess for a typical run.'),
        scaleWords(plotted),
      ])}
      status={
        phone
          ? t('Drag across the chart.')
          : t('Drag across the chart, or use ← → to choose a column and ↑ ↓ to set it.')
      }
      switches={
        <span className="guess-count" role="status">
          {t('{open, plural, =0 {Ready to run} one {# column to go} other {# columns to go}}', {
            open,
          })}
        </span>
      }
      tools={
        <>
          <Button icon="undo" onClick={() => trial.setState({ guess: null })}>
            {t('Start over')}
          </Button>
          {children}
        </>
      }
    >
      <ChartViewport>
        {(size) =>
          state.ends === null ? (
            <p className="guess-wait">{t('Choosing the axes…')}</p>
          ) : (
            <GuessChart plotted={plotted} size={size} guess={guess} onGuess={change} />
          )
        }
      </ChartViewport>
    </ChartArea>
  );
}
