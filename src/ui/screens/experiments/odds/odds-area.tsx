// Renders the right side of the Odds screen: a chart or table of an outcome's probability over time, and its controls.

import { useState, type ReactNode } from 'react';
import type { ChartSize } from '../../../../experiments/chart/marks.ts';
import { oddsChart, oddsSvg } from '../../../../experiments/odds/chart/odds-chart.ts';
import { drawSentence, stepLabel, timeWords } from '../../../../experiments/odds/draw-words.ts';
import { oddsCsv, type Odds, type OddsPoint } from '../../../../experiments/odds/odds.ts';
import { oddsHeading, oddsWords } from '../../../../experiments/odds/outcome-words.ts';
import { runsProblem, usualRuns } from '../../../../experiments/odds/plan.ts';
import { shareOf } from '../../../../experiments/statistics.ts';
import { t } from '../../../../language/translate.ts';
import type { Actor } from '../../../../projections/topics/wording/perspective.ts';
import { Button } from '../../../components/button.tsx';
import { TableHead } from '../../../components/table-head.tsx';
import { ChartFiles } from '../frame/chart-files.tsx';
import { ChartArea, ChartTable } from '../frame/chart-frame.tsx';
import { ChartViewport, ChartSvg } from '../frame/chart-svg.tsx';
import { watchFrom } from './odds-actions.ts';
import { measureOdds, measureMore, useOdds } from './odds-store.ts';
import { OutcomeChooser } from './outcome-chooser.tsx';

interface AreaProps {
  readonly visit: string;
  /** The outcome in the URL, or an empty string if it names none. */
  readonly requested: string;
  readonly actor: Actor;
}

export function OddsArea({ visit, requested, actor }: AreaProps): ReactNode {
  const { stage, odds, offers } = useOdds(visit);
  const [isTable, setTable] = useState(false);
  // The last chart and its heading stay while the run is surveyed for another outcome.
  const [last, setLast] = useState(odds);
  const drawn = odds ?? (stage === 'running' ? last : null);
  if (drawn !== last) setLast(drawn);
  const outcome = odds?.survey.question.outcome ?? null;
  const { title, about } =
    drawn === null
      ? { title: stage === 'refused' ? t('Choose an outcome') : t('Odds'), about: '' }
      : oddsHeading(drawn.survey.question.outcome);
  const hasSurvey = odds !== null || offers.length > 0 || stage !== 'running';
  const label = t('{title}, over the time of the run. The table has the numbers.', { title });
  const chart = (size: ChartSize): ReactNode =>
    drawn && (
      <ChartSvg
        drawing={oddsChart(drawn, size)}
        role="img"
        aria-label={label}
        data-points={odds?.points.length}
      />
    );
  return (
    <ChartArea
      title={title}
      about={about}
      status={
        hasSurvey && (
          <OutcomeChooser
            offers={offers}
            requested={requested}
            measured={outcome}
            onChoose={(chosen) => measureOdds(visit, chosen)}
          />
        )
      }
      tools={
        odds && (
          <>
            {stage === 'done' && <MoreRuns visit={visit} odds={odds} />}
            <Button onClick={() => setTable(!isTable)}>
              {isTable ? t('Show as a chart') : t('Show as a table')}
            </Button>
            <ChartFiles
              name="odds"
              disabled={stage !== 'done'}
              csv={() => oddsCsv(odds)}
              svg={() => oddsSvg(odds)}
            />
          </>
        )
      }
    >
      {isTable && odds !== null ? (
        <OddsTable odds={odds} actor={actor} label={title} />
      ) : (
        stage !== 'refused' && <ChartViewport>{chart}</ChartViewport>
      )}
    </ChartArea>
  );
}

function MoreRuns({ visit, odds }: { readonly visit: string; readonly odds: Odds }): ReactNode {
  const more = usualRuns(odds.survey);
  if (runsProblem(odds.runs + more, odds.survey) !== null) return null;
  return (
    <Button onClick={() => measureMore(visit, odds, odds.runs + more)}>
      {t('Run {more} more each', { more })}
    </Button>
  );
}

interface TableProps {
  readonly odds: Odds;
  readonly actor: Actor;
}

function OddsTable({ odds, actor, label }: TableProps & { readonly label: string }): ReactNode {
  return (
    <ChartTable label={label}>
      <TableHead
        names={[t('Time'), t('Odds'), t('95% interval'), t('Step (context: in the odds)')]}
      />
      <tbody>
        {odds.points.map((point) => (
          <Row key={`${point.index}-${point.at}`} odds={odds} actor={actor} point={point} />
        ))}
      </tbody>
    </ChartTable>
  );
}

function Row({ odds, actor, point }: TableProps & { readonly point: OddsPoint }): ReactNode {
  const { value, low, high } = shareOf(point.hits, odds.runs);
  const step = odds.steps.find(({ at, after }) => at === point.at && after.index === point.index);
  return (
    <tr>
      <th scope="row">{timeWords(point.at)}</th>
      <td>{oddsWords(value)}</td>
      <td>{t('{low} to {high}', { low: oddsWords(low), high: oddsWords(high) })}</td>
      <td>
        {step !== undefined && (
          <button
            type="button"
            className="odds-step"
            onClick={() => void watchFrom(odds, actor, step.at, drawSentence(odds.survey, step))}
          >
            {t('Watch: {draw}', { draw: stepLabel(odds.survey, step) })}
          </button>
        )}
      </td>
    </tr>
  );
}
