// Renders an experiment's results as a chart or a table, with its switches, sources and export buttons.

import { Fragment, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { readingWords, seriesName } from '../../../experiments/chart/chart-words.ts';
import { experimentSvg } from '../../../experiments/chart/experiment-svg.ts';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import { experimentCsv } from '../../../experiments/csv.ts';
import type { Theory } from '../../../experiments/experiment.ts';
import { seedsProblem } from '../../../experiments/limits.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { showNotice } from '../../platform/notices.ts';
import { ChartFiles } from './frame/chart-files.tsx';
import { ChartArea } from './frame/chart-frame.tsx';
import { ChartViewport } from './frame/chart-svg.tsx';
import { RunsChart } from './runs-chart.tsx';
import { RunsTable } from './runs-table.tsx';
import type { TrialStore } from './trial.ts';

interface Props {
  readonly trial: TrialStore;
  readonly plotted: PlotData;
  /** Extra buttons for the footer. */
  readonly children?: ReactNode;
}

export function RunsArea({ trial, plotted, children }: Props): ReactNode {
  const { stage, seeds, chosen, isTable } = useStore(trial);
  const { phone } = useScreenKind();
  const hint = phone
    ? t('Tap a dot to see what happened.')
    : t('Click a dot to see what happened.');
  const count = plotted.points.reduce((sum, { runs }) => sum + runs.length, 0);
  return (
    <ChartArea
      title={plotted.measure.label}
      about={
        <>
          {isTable ? t('Each row sums up the runs at one point.') : readingWords(plotted, hint)}
          {plotted.theories.map((theory, i) => (
            <Fragment key={i}>
              {' '}
              <Source theory={theory} />
            </Fragment>
          ))}
        </>
      }
      switches={<Switches trial={trial} />}
      status={
        stage === 'result' &&
        t('{count, plural, one {# run} other {# runs}}, {seeds, number} at each point', {
          count,
          seeds,
        })
      }
      tools={<Tools trial={trial}>{children}</Tools>}
    >
      {isTable ? (
        <RunsTable plotted={plotted} />
      ) : (
        <ChartViewport>
          {(size) => (
            <RunsChart
              plotted={plotted}
              size={size}
              chosen={chosen}
              onChoose={(run) => trial.setState({ chosen: run })}
            />
          )}
        </ChartViewport>
      )}
    </ChartArea>
  );
}

/** Credits a theoretical curve's source, as a link if it is a URL and otherwise as plain text. */
function Source({ theory: { name, source } }: { readonly theory: Theory }): ReactNode {
  if (source === null) return null;
  if (!/^https?:\/\//.test(source))
    return <span className="trial-source">{t('Source: {name}', { name: source })}</span>;
  return (
    <a className="trial-source" href={source} target="_blank" rel="noreferrer">
      {t('Source: {name}', { name })}
    </a>
  );
}

function Switches({ trial }: Pick<Props, 'trial'>): ReactNode {
  const { experiment, series: shown, measure } = useStore(trial);
  const { series, measures } = experiment;
  const opener = (
    <Button look="small">
      {t('Measure (context: noun)')}
      <Icon name="down" />
    </Button>
  );
  return (
    <>
      {series?.apart === true &&
        series.values.map((_, i) => (
          <Button
            key={i}
            look="small"
            aria-pressed={i === shown}
            onClick={() => trial.setState({ series: i, chosen: null })}
          >
            {seriesName(series, i)}
          </Button>
        ))}
      {measures.length > 1 && (
        <Menu align="end" opener={opener}>
          {measures.map(({ name, label }, i) => (
            <MenuItem
              key={name}
              icon={i === measure ? 'check' : 'zigzag'}
              role="menuitemradio"
              aria-checked={i === measure}
              onSelect={() => trial.setState({ measure: i })}
            >
              {label}
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
}

function Tools({ trial, children }: Omit<Props, 'plotted'>): ReactNode {
  const state = useStore(trial);
  const { experiment, runs, stage, isTable } = state;
  const runMore = (): void => {
    const seeds = state.seeds + experiment.seeds;
    const problem = seedsProblem(experiment, seeds);
    if (problem === null) trial.setState({ seeds, stage: 'running' });
    else showNotice({ text: problem });
  };
  return (
    <>
      <Button disabled={stage !== 'result'} onClick={runMore}>
        {t('Run {count, number} more each', { count: experiment.seeds })}
      </Button>
      <Button onClick={() => trial.setState({ isTable: !isTable })}>
        {isTable ? t('Show as a chart') : t('Show as a table')}
      </Button>
      {children}
      <ChartFiles
        name={experiment.id}
        disabled={stage === 'running'}
        csv={() => experimentCsv(experiment, runs)}
        svg={() => experimentSvg(experiment, runs, state)}
      />
    </>
  );
}
