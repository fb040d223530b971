// Repeats one run of an experiment, and opens its recording in the workbench.

import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import type { Plotted } from '../../../experiments/chart/plotted.ts';
import type { Run } from '../../../experiments/experiment.ts';
import { readRecording, refuse } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { asSentence } from '../../../projections/topics/wording/line.ts';
import { isCurrent, useNavigation } from '../../navigation/navigate.ts';
import { showNotice } from '../../platform/notices.ts';
import { watchRun } from '../../actions/lesson/watch-run.ts';
import { runOrigin, runTitle } from './run-words.ts';

export async function openRun(plotted: Plotted, run: Run): Promise<void> {
  const { visit } = useNavigation.getState();
  const read = await experimentThreads()
    .work('recording', { experiment: plotted.experiment, run })
    .then(({ recording }) => readRecording(recording))
    .catch(() => refuse(t('Loom could not repeat this run. Try again.')));
  if (!isCurrent(visit)) return;
  if (!read.ok) {
    showNotice({ topic: 'file', text: read.reason });
    return;
  }
  // A script's last command sets off what it measures. A failure is at the end.
  const at = run.ok ? read.recording.commands.at(-1)?.at : undefined;
  await watchRun({
    recording: read.recording,
    name: t('Seed {seed}', { seed: run.seed }),
    title: runOrigin(plotted, run),
    about: run.ok ? asSentence(runTitle(plotted, run)) : run.reason,
    tellsEnding: run.ok,
    actor: 'experiment',
    at,
  });
}
