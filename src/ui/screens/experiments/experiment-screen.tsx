// Renders an experiment in three stages: the student guesses, the runs are computed, and the results are shown. `trial`
// is the state store that tracks this progress.

import { useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { plotDataOf } from '../../../experiments/chart/plot-data.ts';
import type { Experiment } from '../../../experiments/experiment.ts';
import { findingsOf } from '../../../experiments/findings.ts';
import { t } from '../../../language/translate.ts';
import { placeOf } from '../../../lessons/road.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { openList, useNavigation } from '../../navigation/navigate.ts';
import { isBuiltIn, shareExperiment } from '../../actions/lesson/experiment-address.ts';
import { listOf } from '../../actions/lesson/exit-links.ts';
import { FailedRuns } from './failed-runs.tsx';
import { ChartFrame, FootNote, Paragraphs, RunProgress } from './frame/chart-frame.tsx';
import { GuessActions, GuessArea, GuessWords, SameInEveryRun } from './guess-stage.tsx';
import { ResultActions } from './result-actions.tsx';
import { RunsArea } from './runs-area.tsx';
import type { SetupDraft } from './setup/draft.ts';
import {
  plannedRuns,
  trialOf,
  type ExperimentHomework,
  type TrialStore,
  type TrialState,
} from './trial.ts';
import { useRuns } from './use-runs.ts';

// The dialog includes an editor, so it is loaded on demand.
const SetupDialog = lazily(() => import('./setup/setup-dialog.tsx'), 'SetupDialog');

interface Props {
  readonly experiment: Experiment;
  readonly task?: ExperimentHomework | undefined;
  /** Whether the user is creating a new experiment, in which case the “Change the setup” dialog starts open. */
  readonly isNew?: boolean;
}

export function ExperimentScreen({ experiment: opened, task, isNew = false }: Props): ReactNode {
  const { visit, route } = useNavigation();
  const [trial] = useState(() => trialOf(visit, opened, task));
  useRuns(trial);
  const state = useStore(trial);
  const { experiment, stage, runs, measure, series, guess, ends } = state;
  const plotted = useMemo(
    () => plotDataOf(experiment, runs, { measure, series, guess, ends }),
    [experiment, runs, measure, series, guess, ends],
  );
  const findings = useMemo(
    () =>
      stage === 'result'
        ? findingsOf(experiment, runs, { guess, series: series ?? 0, measure })
        : null,
    [stage, experiment, runs, guess, series, measure],
  );
  const isHomework = task !== undefined;
  const place = !isHomework && isBuiltIn(experiment) ? placeOf(experiment.id, 'experiment') : null;
  const isCustom = place === null && !isHomework;
  const note = findings?.note ?? null;
  const [tab, setTab] = useState<SetupDraft['tab'] | null>(
    isNew && stage === 'guess' ? 'form' : null,
  );
  const closeSetup = (): void => setTab(null);
  const changeSetup = (): void => setTab('form');
  const showScript = <Button onClick={() => setTab('script')}>{t('Show the script')}</Button>;
  return (
    <ChartFrame
      back={isCustom ? { words: t('Course'), go: openList } : listOf(place, route)}
      group={t('Experiment')}
      title={experiment.title}
      onShare={isHomework ? undefined : () => shareExperiment(experiment)}
      stage={stage}
      kicker={
        <div className="lesson-count">
          <span role="status">{STAGE_NAMES[stage]()}</span>
          <span className="lesson-dots" aria-hidden="true">
            <i data-done />
            <i data-done={stage === 'result'} data-now={stage !== 'guess'} />
          </span>
        </div>
      }
      headline={findings?.title ?? experiment.question}
      words={
        <>
          {findings === null && experiment.about !== null && <p>{experiment.about}</p>}
          {findings !== null && <Paragraphs of={findings.paragraphs} />}
          {stage === 'guess' && <GuessWords state={state} />}
          {stage !== 'guess' && <FailedRuns plotted={plotted} runs={runs} />}
        </>
      }
      actions={
        <>
          {stage === 'guess' && <GuessActions trial={trial} task={task} />}
          {(stage === 'running' || stage === 'stopped') && <Progress trial={trial} />}
          {stage === 'result' && (
            <ResultActions trial={trial} task={task}>
              {!isHomework && <BigButton onClick={changeSetup}>{t('Change the setup')}</BigButton>}
            </ResultActions>
          )}
        </>
      }
      note={
        note === null ? (
          <SameInEveryRun experiment={experiment} />
        ) : (
          <FootNote title={note.title}>
            <Paragraphs of={note.paragraphs} />
          </FootNote>
        )
      }
    >
      {stage === 'guess' ? (
        <GuessArea trial={trial}>
          {/* Hide these in homework, because a student could run the script from the dialog and skip the guess. */}
          {!isHomework && (
            <>
              <Button onClick={changeSetup}>{t('Change the setup')}</Button>
              {showScript}
            </>
          )}
        </GuessArea>
      ) : (
        <RunsArea trial={trial} plotted={plotted}>
          {showScript}
        </RunsArea>
      )}
      {tab !== null && (
        <Loading onClose={closeSetup}>
          <SetupDialog experiment={experiment} isCustom={isCustom} tab={tab} onClose={closeSetup} />
        </Loading>
      )}
    </ChartFrame>
  );
}

const STAGE_NAMES: Readonly<Record<TrialState['stage'], () => string>> = {
  guess: () => t('Guess'),
  running: () => t('Running'),
  stopped: () => t('Stopped'),
  result: () => t('Result'),
};

function Progress({ trial }: { readonly trial: TrialStore }): ReactNode {
  const state = useStore(trial);
  const { stage, runs, problem } = state;
  const done = runs.length;
  const total = plannedRuns(state);
  const words = t('{done, number} of {total, number} runs are done.', { done, total });
  if (stage === 'running')
    return (
      <RunProgress
        done={done}
        total={total}
        words={words}
        onCancel={() => trial.setState({ stage: 'stopped' })}
      />
    );
  return (
    <>
      <p>{words}</p>
      {problem !== null && <p role="alert">{t('The runs stopped: {problem}', { problem })}</p>}
      <BigButton
        isPrimary
        icon="play"
        onClick={() => trial.setState({ stage: 'running', problem: null })}
      >
        {t('Continue')}
      </BigButton>
    </>
  );
}
