// Repeats one run of an experiment, and opens its recording in the workbench.

import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import type { ExperimentRun } from '../../../experiments/experiment.ts';
import { t } from '../../../language/translate.ts';
import { asSentence } from '../../../projections/topics/wording/line.ts';
import { repeatedRecording, watchRun } from '../../actions/lesson/watch-run.ts';
import { runOrigin, runTitle } from './run-words.ts';

export async function openRun(plotted: PlotData, run: ExperimentRun): Promise<void> {
  const repeated = experimentThreads().work('recording', { experiment: plotted.experiment, run });
  const recording = await repeatedRecording(repeated.then((each) => each.recording));
  if (recording === null) return;
  // Open the run at the script's last command, which triggers the measured event. A failed run opens at its end.
  const at = run.ok ? recording.commands.at(-1)?.at : undefined;
  await watchRun({
    recording,
    name: t('Seed {seed}', { seed: run.seed }),
    title: runOrigin(plotted, run),
    about: run.ok ? asSentence(runTitle(plotted, run)) : run.reason,
    tellsEnding: run.ok,
    actor: 'experiment',
    at,
  });
}
