// Lists the first few failed runs of an experiment. The others can be reached from the chart or the table.

import type { ReactNode } from 'react';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import type { ExperimentRun } from '../../../experiments/experiment.ts';
import { failureWords } from '../../../experiments/value-words.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { openRun } from './open-run.ts';

const NAMED_MAX = 2;

interface Props {
  readonly plotted: PlotData;
  readonly runs: readonly ExperimentRun[];
}

export function FailedRuns({ plotted, runs }: Props): ReactNode {
  const failed = runs
    .filter((run) => !run.ok)
    .toSorted((a, b) => a.seed - b.seed || a.point - b.point);
  if (failed.length === 0) return null;
  return (
    <section className="trial-failed">
      <h2>{t('{count, plural, one {# run} other {# runs}} failed', { count: failed.length })}</h2>
      {failed.slice(0, NAMED_MAX).map((run, i) => (
        <div key={i}>
          <p>{failureWords(plotted.experiment, run)}</p>
          <Button look="small" icon="play" onClick={() => void openRun(plotted, run)}>
            {t('Watch seed {seed}', { seed: run.seed })}
          </Button>
        </div>
      ))}
      {failed.length > NAMED_MAX && <p>{t('Each cross on the chart is a failed run.')}</p>}
    </section>
  );
}
