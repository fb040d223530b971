// Computes an experiment's runs while its screen is shown. Leaving the screen pauses them, and returning resumes them.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { errorText } from '../../../base/assert.ts';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { paddedEnds } from '../../../experiments/chart/value-axis.ts';
import type { ExperimentRun } from '../../../experiments/experiment.ts';
import { runExperiment } from '../../../experiments/run-experiment.ts';
import type { TrialStore, TrialState } from './trial.ts';
import { throttled } from '../../clock/timers.ts';

/** Redraw the chart less often as it grows, to leave more CPU time for the runs. */
const pauseMs = (runs: number): number => 250 + runs / 25;

/** Computes the runs that are still missing, for seeds up to `to`. */
async function addRuns(trial: TrialStore, to: number, signal: AbortSignal): Promise<void> {
  const before = trial.getState();
  const runs = [...before.runs];
  const threads = experimentThreads();
  const show = (): void => {
    throttle.cancel();
    trial.setState({ runs: [...runs] });
  };
  const throttle = throttled(show);
  const stop = (): void => {
    show();
    threads.cancel();
  };
  const onRuns = (added: readonly ExperimentRun[]): void => {
    throttle.request(runs.length === 0 ? 0 : pauseMs(runs.length));
    runs.push(...added);
  };
  signal.addEventListener('abort', stop);
  try {
    await runExperiment(before.experiment, { threads, done: before.runs, to, onRuns, signal });
  } finally {
    signal.removeEventListener('abort', stop);
    if (!signal.aborted) show();
  }
}

function afterPilot({ experiment, runs, ends }: TrialState): Partial<TrialState> {
  const sample = runs.flatMap((run) => (run.ok ? (run.values[0] ?? []) : []));
  return { hasPilot: true, ends: ends ?? paddedEnds(experiment.measures[0], sample) };
}

/** Computes the pending runs and returns the state update. The student may finish guessing during the pilot run (seed 1). */
async function runPending(trial: TrialStore, signal: AbortSignal): Promise<Partial<TrialState>> {
  const isGuessing = (): boolean => trial.getState().stage === 'guess';
  if (isGuessing()) await addRuns(trial, 1, signal);
  if (isGuessing()) return afterPilot(trial.getState());
  await addRuns(trial, trial.getState().seeds, signal);
  return { stage: 'result' };
}

/** Ignores errors in the pilot run, so that the student can keep guessing. The real runs will report them. */
function afterError(state: TrialState, error: unknown): Partial<TrialState> {
  if (state.stage === 'guess') return afterPilot(state);
  return { stage: 'stopped', problem: errorText(error) };
}

const needsRuns = ({ stage, hasPilot }: TrialState): boolean =>
  stage === 'running' || (stage === 'guess' && !hasPilot);

export function useRuns(trial: TrialStore): void {
  const isNeeded = useStore(trial, needsRuns);
  useEffect(() => {
    if (!isNeeded) return undefined;
    const controller = new AbortController();
    void runPending(trial, controller.signal)
      .catch((error: unknown) => afterError(trial.getState(), error))
      .then((change) => controller.signal.aborted || trial.setState(change));
    return () => controller.abort();
  }, [trial, isNeeded]);
}
