// Renders the details card for the selected run in an experiment's chart. It appears beside the run's dot, or above or
// below it on a narrow chart.

import type { ReactNode } from 'react';
import type { Dot } from '../../../experiments/chart/dots.ts';
import { seriesLook } from '../../../experiments/chart/looks.ts';
import { lineMark, type Mark, type Size, type Spot } from '../../../experiments/chart/marks.ts';
import type { Plotted } from '../../../experiments/chart/plotted.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { typeScale, useSize } from '../../components/use-size.ts';
import { Drawn } from './frame/drawn.tsx';
import { openRun } from './open-run.ts';
import { runDetails, runOrigin, runTitle } from './run-words.ts';

interface Props {
  readonly plotted: Plotted;
  readonly dot: Dot;
  readonly size: Size;
}

const WIDTH = 300;
/** The card keeps these distances from its dot, so that the neighboring dots stay visible. */
const ASIDE = 64;
const APART = 24;

const within = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(value, high));

function cornerOf({ x, y }: Spot, card: Size, chart: Size): Spot {
  const level = within(y - 48, 0, chart.height - card.height);
  if (x + ASIDE + card.width <= chart.width) return { x: x + ASIDE, y: level };
  if (x - ASIDE - card.width >= 0) return { x: x - ASIDE - card.width, y: level };
  return {
    x: within(x - card.width / 2, 0, chart.width - card.width),
    y: y > chart.height / 2 ? y - APART - card.height : y + APART,
  };
}

export function RunCard({ plotted, dot, size }: Props): ReactNode {
  const [ref, measured] = useSize<HTMLDivElement>();
  const scale = typeScale();
  const card = { width: Math.min(WIDTH, size.width), height: (measured?.height ?? 0) / scale };
  const corner = cornerOf(dot, card, size);
  const { x, y, run } = dot;
  const edge = {
    x: within(x, corner.x, corner.x + card.width),
    y: within(y, corner.y, corner.y + card.height),
  };
  const marks: Mark[] = [
    lineMark(dot, edge, { stroke: 'ink', strokeWidth: 1.5 }),
    { kind: 'circle', x, y, radius: 9, fill: 'paper', stroke: 'ink', strokeWidth: 2 },
    { kind: 'circle', x, y, radius: 4, fill: run.ok ? seriesLook(dot.series).paint : 'fault' },
  ];
  return (
    <>
      <Drawn drawing={{ ...size, marks }} aria-hidden="true" pointerEvents="none" />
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
