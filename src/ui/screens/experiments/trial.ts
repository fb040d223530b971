// A trial is what one visit has done with an experiment: the guess, the runs, and how they are shown. It outlives its screen,
// so that Back from a watched run finds the same results.

import { createStore, type StoreApi } from 'zustand';
import type { View } from '../../../experiments/chart/plotted.ts';
import { givenEnds } from '../../../experiments/chart/value-axis.ts';
import type { Experiment, Guess, Run } from '../../../experiments/experiment.ts';
import { reworded } from '../../../experiments/experiment-file.ts';
import type { Way } from '../../actions/lesson/item-list.ts';

/** As homework, an experiment needs a guess, and neither that nor the answer can be changed once it is given. */
export interface ExperimentTask {
  readonly guess: Guess | null;
  readonly answer: string | null;
  readonly onGuess: (guess: Guess) => void;
  readonly onAnswer: (option: string) => void;
  readonly onward: Way;
}

export interface TrialState extends View {
  readonly experiment: Experiment;
  readonly stage: 'guess' | 'running' | 'stopped' | 'result';
  /** Each point gets this many runs. */
  readonly seeds: number;
  /** They are in the order of their arrival. */
  readonly runs: readonly Run[];
  /** Seed 1 runs unseen during the guess. That finds the axis, warms the threads, and has the first dots ready. */
  readonly hasPilot: boolean;
  /** This says why the runs stopped, unless the visitor stopped them. */
  readonly problem: string | null;
  readonly chosen: Run | null;
  readonly isTable: boolean;
  readonly answer: string | null;
}

export type Trial = StoreApi<TrialState>;

const TRIALS_KEPT = 8;

/** The one that was shown longest ago comes first. */
const trials = new Map<string, Trial>();

const newTrial = (experiment: Experiment, guess: Guess | null): Trial =>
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

/** A task's guess can change between two stays, as when another student takes over the browser. */
function agrees({ stage, guess }: TrialState, task: ExperimentTask | undefined): boolean {
  if (task === undefined) return true;
  return stage === 'guess' ? task.guess === null : task.guess?.join() === guess?.join();
}

/** A task that already has its guess begins with the runs. */
export function trialOf(visit: string, experiment: Experiment, task?: ExperimentTask): Trial {
  const kept = trials.get(visit);
  const trial =
    kept !== undefined && agrees(kept.getState(), task)
      ? kept
      : newTrial(experiment, task?.guess ?? null);
  // A trial outlives a change of language too.
  trial.setState({ experiment: reworded(trial.getState().experiment) });
  trials.delete(visit);
  trials.set(visit, trial);
  for (const old of [...trials.keys()].slice(0, -TRIALS_KEPT)) trials.delete(old);
  return trial;
}

export const plannedRuns = ({ experiment, seeds }: TrialState): number =>
  experiment.points.length * seeds;
