// Opens a custom experiment. Its URL contains the whole experiment, so nothing has to be stored.

import type { Done } from '../../browser/protocol/session-types.ts';
import { experimentFragment } from '../../experiments/experiment-link.ts';
import { readExperimentText } from '../../experiments/experiment-text.ts';
import type { Experiment } from '../../experiments/experiment.ts';
import { navigate } from '../navigation/navigate.ts';

export const openExperiment = (experiment: Experiment): void =>
  navigate({ screen: 'experiment', source: experimentFragment(experiment) });

export function openExperimentText(text: string): Done {
  const read = readExperimentText(text);
  if (read.ok) openExperiment(read.experiment);
  return read;
}
