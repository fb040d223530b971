// Holds a trial, which is one session with an experiment: the guess, the runs and the display options. It outlives its
// screen, so Back from a watched run restores the results.

import { createStore, type StoreApi } from 'zustand';
import type { ChartView } from '../../../experiments/chart/plot-data.ts';
import { givenEnds } from '../../../experiments/chart/value-axis.ts';
import type { Experiment, CurveGuess, ExperimentRun } from '../../../experiments/experiment.ts';
import { reworded } from '../../../experiments/experiment-file.ts';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { ownedNow } from '../../state/lesson/task-store.ts';

/** An experiment as homework. A guess is required, and neither the guess nor the answer can change once submitted. */
export interface ExperimentHomework {
  readonly guess: CurveGuess | null;
  readonly answer: string | null;
  readonly onGuess: (guess: CurveGuess) => void;
  readonly onAnswer: (option: string) => void;
  /** The link to follow once the task is done. */
  readonly onward: NavLink;
}

export interface TrialState extends ChartView {
  readonly experiment: Experiment;
  readonly stage: 'guess' | 'running' | 'stopped' | 'result';
  /** The number of runs for each point. */
  readonly seeds: number;
  /** The runs, in order of completion. */
  readonly runs: readonly ExperimentRun[];
  /** Whether the pilot run (seed 1) is done. It runs while the student guesses, to scale the axis and warm up the threads. */
  readonly hasPilot: boolean;
  /** Why the runs stopped, unless the user stopped them. */
  readonly problem: string | null;
  readonly chosen: ExperimentRun | null;
  readonly isTable: boolean;
  readonly answer: string | null;
}

export type TrialStore = StoreApi<TrialState>;

const TRIALS_MAX = 8;

/** The trials by history entry and owner, least recently shown first. */
const trials = new Map<string, TrialStore>();

const newTrial = (experiment: Experiment, guess: CurveGuess | null): TrialStore =>
  createStore<TrialState>()(() => ({
    experiment,
    stage: guess === null ? 'guess' : 'running',
    seeds: experiment.seeds,
    runs: [],
    hasPilot: false,
    problem: null,
    chosen: null,
    isTable: false,
    answer: null,
    measure: 0,
    series: experiment.series?.apart === true ? 0 : null,
    guess,
    ends: givenEnds(experiment.measures[0]),
  }));

/** Checks that a cached trial still matches the homework's saved guess, which another tab may have made. */
function matchesTask({ stage, guess }: TrialState, task: ExperimentHomework | undefined): boolean {
  if (task === undefined) return true;
  return stage === 'guess' ? task.guess === null : task.guess?.join() === guess?.join();
}

/** Returns or creates the trial for this history entry. Homework that already has a guess skips the guessing stage. */
export function trialOf(
  visit: string,
  experiment: Experiment,
  task?: ExperimentHomework,
): TrialStore {
  const name = ownedNow(visit);
  const saved = trials.get(name);
  const trial =
    saved !== undefined && matchesTask(saved.getState(), task)
      ? saved
      : newTrial(experiment, task?.guess ?? null);
  // Refresh the experiment's text, because the language may have changed since the trial was cached.
  trial.setState({ experiment: reworded(trial.getState().experiment) });
  trials.delete(name);
  trials.set(name, trial);
  for (const old of [...trials.keys()].slice(0, -TRIALS_MAX)) trials.delete(old);
  return trial;
}

export const plannedRuns = ({ experiment, seeds }: TrialState): number =>
  experiment.points.length * seeds;
