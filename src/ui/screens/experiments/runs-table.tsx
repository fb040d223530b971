// Renders an experiment's results as a table. Each data point gets a row, with a few of its runs to watch.

import { groups } from 'd3';
import type { ReactNode } from 'react';
import { STRIP_NAMES } from '../../../experiments/chart/chart-words.ts';
import { stripOf, type PlotData, type PlottedPoint } from '../../../experiments/chart/plot-data.ts';
import type { ExperimentRun } from '../../../experiments/experiment.ts';
import { measureWords, variedWords } from '../../../experiments/value-words.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { TableHead } from '../../components/table-head.tsx';
import { ChartTable } from './frame/chart-frame.tsx';
import { openRun } from './open-run.ts';
import { runOrigin } from './run-words.ts';

interface Field {
  readonly head: string;
  /** Returns the cell's text. A column that is empty in every row is hidden. */
  readonly cell: (point: PlottedPoint) => string;
}

const countText = (count: number): string => (count === 0 ? '' : t('{count, number}', { count }));

function fieldsOf({ experiment, measure, theories, guess, points }: PlotData): Field[] {
  const { series } = experiment;
  const words = (value: number | null = null): string =>
    value === null ? '' : measureWords(measure, value);
  const isShare = measure.summary === 'share';
  const fields: Field[] = [
    {
      head: series?.label ?? '',
      cell: (point) => (series === null ? '' : variedWords(series, point.series)),
    },
    { head: t('Runs'), cell: ({ runs }) => countText(runs.length) },
    { head: STRIP_NAMES.late(), cell: ({ summary }) => countText(summary.late) },
    { head: STRIP_NAMES.empty(), cell: ({ summary }) => countText(summary.empty) },
    { head: STRIP_NAMES.failed(), cell: ({ summary }) => countText(summary.failed) },
    {
      head: isShare ? t('Measured') : t('Median'),
      cell: ({ summary }) => words(summary.estimate?.value),
    },
    {
      head: isShare ? t('95% confidence interval') : t('80% of runs'),
      cell: ({ summary: { estimate } }) =>
        estimate === null
          ? ''
          : t('{low} to {high}', { low: words(estimate.low), high: words(estimate.high) }),
    },
    ...theories.map(({ name, values }): Field => ({
      head: name,
      cell: ({ index }) => words(values[index]),
    })),
    {
      head: t('Your guess'),
      cell: (point) => (point.series === 0 ? words(guess?.[point.column]) : ''),
    },
  ];
  return fields.filter(({ cell }) => points.some((point) => cell(point) !== ''));
}

/** Picks the runs to offer for a point: the lowest, median and highest, and one of each kind that has no plotted value. */
function samplesOf(plotted: PlotData, point: PlottedPoint): { name: string; run: ExperimentRun }[] {
  const samples = groups(point.runs, (run) => stripOf(plotted, run)).flatMap(([strip, runs]) => {
    if (strip !== null) return [{ name: STRIP_NAMES[strip](), run: runs[0] }];
    const median = runs.find((run) => plotted.valueOf(run) === point.summary.estimate?.value);
    return [
      { name: t('Lowest'), run: runs[0] },
      { name: t('Median'), run: median },
      { name: t('Highest'), run: runs.at(-1) },
    ];
  });
  return samples.flatMap(({ name, run }) => (run === undefined ? [] : { name, run }));
}

export function RunsTable({ plotted }: { readonly plotted: PlotData }): ReactNode {
  const { x } = plotted.experiment;
  const fields = fieldsOf(plotted);
  return (
    <ChartTable label={plotted.measure.label}>
      <TableHead names={[x.label, ...fields.map(({ head }) => head), t('Watch a run')]} />
      <tbody className="run-rows">
        {plotted.points.map((point) => (
          <tr key={point.index}>
            <th scope="row">{variedWords(x, point.column)}</th>
            {fields.map(({ cell }, i) => (
              <td key={i}>{cell(point)}</td>
            ))}
            <td>
              {samplesOf(plotted, point).map(({ name, run }) => (
                <Button
                  key={name}
                  look="small"
                  title={runOrigin(plotted, run)}
                  onClick={() => void openRun(plotted, run)}
                >
                  {name}
                </Button>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </ChartTable>
  );
}
