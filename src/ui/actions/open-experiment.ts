// Opens an experiment of one's own. Its address carries all of it, so nothing has to be stored.

import type { Done } from '../../browser/protocol/session-types.ts';
import { experimentFragment } from '../../experiments/experiment-link.ts';
import { readExperimentText } from '../../experiments/experiment-text.ts';
import type { Experiment } from '../../experiments/experiment.ts';
import { t } from '../../language/translate.ts';
import { navigate } from '../navigation/navigate.ts';
import { readChosen } from '../platform/file-text.ts';
import { closeNotice, showNotice } from '../platform/notices.ts';

export const openExperiment = (experiment: Experiment): void =>
  navigate({ screen: 'experiment', source: experimentFragment(experiment) });

export function openExperimentText(text: string): Done {
  const read = readExperimentText(text);
  if (read.ok) openExperiment(read.experiment);
  return read;
}

export async function openExperimentFile(file: File): Promise<void> {
  closeNotice('file');
  const read = await readChosen(file);
  const done = read.ok ? openExperimentText(read.text) : read;
  if (done.ok) return;
  const text = t('Loom could not open {name}. {reason}', { name: file.name, reason: done.reason });
  showNotice({ topic: 'file', text });
}
