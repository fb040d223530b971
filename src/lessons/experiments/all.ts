// The built-in experiments, in the order of the road. Each is data in the format of a teacher's file.

import { reworded } from '../../experiments/experiment-file.ts';
import type { Experiment } from '../../experiments/experiment.ts';
import { EXPERIMENT_SOURCES } from './sources.ts';

export const EXPERIMENT_IDS: readonly string[] = EXPERIMENT_SOURCES.map(({ id }) => id);

/** The tests check the built-in experiments, so reading one only has to word it. */
export function builtInExperiment(id: string): Experiment | null {
  const file = EXPERIMENT_SOURCES.find((each) => each.id === id);
  return file === undefined ? null : reworded({ file });
}
