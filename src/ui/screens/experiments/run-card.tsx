// The details card for the selected run in a chart. It appears beside the run's dot, or above or below if space is tight.

import type { ReactNode } from 'react';
import type { Dot } from '../../../experiments/chart/dots.ts';
import { seriesStyle } from '../../../experiments/chart/series-styles.ts';
import {
  lineMark,
  type ChartMark,
  type ChartSize,
  type ChartPoint,
} from '../../../experiments/chart/marks.ts';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { typeScale, useSize } from '../../components/use-size.ts';
import { ChartSvg } from './frame/chart-svg.tsx';
import { openRun } from './open-run.ts';
import { runDetails, runOrigin, runTitle } from './run-words.ts';

interface Props {
  readonly plotted: PlotData;
  readonly dot: Dot;
  readonly size: ChartSize;
}

const WIDTH = 300;
/** The card keeps these distances from its dot, so that the neighboring dots stay visible. */
const GAP_X = 64;
const GAP_Y = 24;

const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(value, high));

function cornerOf({ x, y }: ChartPoint, card: ChartSize, chart: ChartSize): ChartPoint {
  const top = clamp(y - 48, 0, chart.height - card.height);
  if (x + GAP_X + card.width <= chart.width) return { x: x + GAP_X, y: top };
  if (x - GAP_X - card.width >= 0) return { x: x - GAP_X - card.width, y: top };
  return {
    x: clamp(x - card.width / 2, 0, chart.width - card.width),
    y: y > chart.height / 2 ? y - GAP_Y - card.height : y + GAP_Y,
  };
}

export function RunCard({ plotted, dot, size }: Props): ReactNode {
  const [ref, measured] = useSize<HTMLDivElement>();
  const scale = typeScale();
  const card = { width: Math.min(WIDTH, size.width), height: (measured?.height ?? 0) / scale };
  const corner = cornerOf(dot, card, size);
  const { x, y, run } = dot;
  const edge = {
    x: clamp(x, corner.x, corner.x + card.width),
    y: clamp(y, corner.y, corner.y + card.height),
  };
  const marks: ChartMark[] = [
    lineMark(dot, edge, { stroke: 'ink', strokeWidth: 1.5 }),
    { kind: 'circle', x, y, radius: 9, fill: 'paper', stroke: 'ink', strokeWidth: 2 },
    { kind: 'circle', x, y, radius: 4, fill: run.ok ? seriesStyle(dot.series).paint : 'fault' },
  ];
  return (
    <>
      <ChartSvg drawing={{ ...size, marks }} aria-hidden="true" pointerEvents="none" />
      <div
        className="run-card"
        ref={ref}
        style={{ left: corner.x * scale, top: corner.y * scale, width: card.width * scale }}
      >
        <h3>{runTitle(plotted, run)}</h3>
        {[runOrigin(plotted, run), ...runDetails(plotted, run)].map((line, i) => (
          <p key={i}>{line}</p>
        ))}
        <Button look="primary" icon="play" onClick={() => void openRun(plotted, run)}>
          {t('Watch this run')}
        </Button>
      </div>
    </>
  );
}
