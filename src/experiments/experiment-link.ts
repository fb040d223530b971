// Encodes an experiment as a link.

import type { Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { fragmentOf, unlessTooLong } from '../scenes/format-link.ts';
import { EXPERIMENT_FILE } from './experiment-file.ts';
import type { Experiment } from './experiment.ts';

/** Encodes the file without sorting its fields, because their order determines the x axis and the plotted measure. */
export const experimentFragment = ({ file }: Experiment): string =>
  fragmentOf(EXPERIMENT_FILE, JSON.stringify(file));

export const writeExperimentLink = (experiment: Experiment): Read<{ readonly fragment: string }> =>
  unlessTooLong(experimentFragment(experiment), t('Share the experiment as a file.'));
