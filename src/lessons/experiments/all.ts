// Loads the built-in experiments, in course order. They use the same format as a teacher's experiment file.

import { reworded } from '../../experiments/experiment-file.ts';
import type { Experiment } from '../../experiments/experiment.ts';
import { EXPERIMENT_SOURCES } from './sources.ts';

export const EXPERIMENT_IDS: readonly string[] = EXPERIMENT_SOURCES.map(({ id }) => id);

/** Tests validate the built-in experiments, so loading one only needs to prepare its texts. */
export function builtInExperiment(id: string): Experiment | null {
  const file = EXPERIMENT_SOURCES.find((each) => each.id === id);
  return file === undefined ? null : reworded({ file });
}
