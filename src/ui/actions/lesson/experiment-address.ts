// Loads the experiment that a URL refers to, and saves or shares an experiment as a file or link.

import { readFileLink } from '../../../scenes/format-link.ts';
import { readData } from '../../../scenes/file-format.ts';
import { EXPERIMENT_FILE, reworded } from '../../../experiments/experiment-file.ts';
import { writeExperimentLink } from '../../../experiments/experiment-link.ts';
import type { Experiment } from '../../../experiments/experiment.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { builtInExperiment, EXPERIMENT_IDS } from '../../../lessons/experiments/all.ts';
import { newExperiment } from '../../../lessons/experiments/new-experiment.ts';
import { series } from '../../../projections/state/format.ts';
import { download } from '../report-and-save.ts';
import { print } from '../../navigation/address.ts';
import { oncePerVisit } from '../../navigation/navigate.ts';
import { copy, offerFileInstead } from '../../platform/copy.ts';
import { readBeside } from '../../platform/read-body.ts';
import { addressOf } from '../../platform/public-address.ts';

export type FoundExperiment = Read<{ readonly experiment: Experiment }>;

/** Whether this is an unmodified built-in experiment. The id is not enough, because an edited copy may keep it. */
export const isBuiltIn = (experiment: Experiment): boolean =>
  builtInExperiment(experiment.id)?.file === experiment.file;

function experimentNamed(name: string): FoundExperiment {
  if (name === newExperiment.id) return readData(EXPERIMENT_FILE, newExperiment);
  const experiment = builtInExperiment(name);
  if (experiment !== null) return { ok: true, experiment };
  return refuse(
    t('There is no experiment “{name}.” Use one of: {names}.', {
      name: name.slice(0, 40),
      names: series(EXPERIMENT_IDS),
    }),
  );
}

async function find(source: string): Promise<FoundExperiment> {
  if (source.startsWith(EXPERIMENT_FILE.mark)) return readFileLink(EXPERIMENT_FILE, source);
  if (!/[/.]/.test(source)) return experimentNamed(source);
  return readBeside(source, 'experiment', async (text) =>
    (await import('../../../scenes/format-text.ts')).readText(EXPERIMENT_FILE, text),
  );
}

const findOnce = oncePerVisit(find);

export async function experimentAt(source: string): Promise<FoundExperiment> {
  const found = await findOnce(source);
  // Translate the cached experiment again, because the language may have changed since it was loaded.
  return found.ok ? { ok: true, experiment: reworded(found.experiment) } : found;
}

/** Downloads the experiment as YAML. If `typed` is given, that text is saved verbatim to preserve the author's comments. */
export async function saveExperiment(experiment: Experiment, typed?: string): Promise<void> {
  const { writeExperimentText } = await import('../../../experiments/experiment-text.ts');
  download(typed ?? writeExperimentText(experiment), `${experiment.id}.yaml`, 'application/yaml');
}

export function shareExperiment(experiment: Experiment): void {
  const save = (): void => void saveExperiment(experiment);
  const copyAddress = (source: string): void =>
    void copy({
      text: addressOf(print({ screen: 'experiment', source })),
      title: t('Link to this experiment'),
      about: t('This link opens the experiment at its guess. Everyone gets the same runs.'),
      link: { save },
    });
  if (isBuiltIn(experiment)) return copyAddress(experiment.id);
  const link = writeExperimentLink(experiment);
  if (link.ok) return copyAddress(link.fragment);
  offerFileInstead(link.reason, save);
}
