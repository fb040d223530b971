// Renders an experiment's runs as dots. The pointer selects the nearest dot, and the arrow keys move between dots.

import { group } from 'd3';
import { useMemo, useState, type KeyboardEvent, type ReactNode } from 'react';
import { dotNear, type Dot } from '../../../experiments/chart/dots.ts';
import { experimentChart, type Chart } from '../../../experiments/chart/experiment-chart.ts';
import type { ChartSize } from '../../../experiments/chart/marks.ts';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import type { ExperimentRun } from '../../../experiments/experiment.ts';
import { t } from '../../../language/translate.ts';
import { hasModifier } from '../../navigation/keys.ts';
import { ChartSvg, pointerPosition } from './frame/chart-svg.tsx';
import { openRun } from './open-run.ts';
import { RunCard } from './run-card.tsx';

interface Props {
  readonly plotted: PlotData;
  readonly size: ChartSize;
  readonly chosen: ExperimentRun | null;
  readonly onChoose: (run: ExperimentRun | null) => void;
}

/** How far a tap or click may be from a dot and still select it. The dots are too small to hit exactly. */
const REACH = 24;

/** How many dots each key moves the selection up. */
const VERTICAL: Readonly<Record<string, number>> = {
  ArrowUp: 1,
  ArrowDown: -1,
  PageUp: 10,
  PageDown: -10,
  Home: -Infinity,
  End: Infinity,
};
const HORIZONTAL: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Returns the dot that a key press moves to. Left and Right go to the median run of the neighboring data point. */
function dotAfter({ dots, points }: Chart, from: Dot | undefined, key: string): Dot | undefined {
  const byPoint = group(
    dots.toSorted((a, b) => b.y - a.y),
    ({ run }) => run.point,
  );
  const stacks = points
    .map(({ index }) => byPoint.get(index))
    .filter((stack) => stack !== undefined);
  const middleOf = (stack: readonly Dot[] = []): Dot | undefined =>
    stack[Math.floor((stack.length - 1) / 2)];
  if (from === undefined) return middleOf(stacks[0]);
  const stack = byPoint.get(from.run.point) ?? [];
  const step = HORIZONTAL[key];
  if (step !== undefined) return middleOf(stacks[stacks.indexOf(stack) + step]) ?? from;
  return stack[Math.max(0, Math.min(stack.indexOf(from) + (VERTICAL[key] ?? 0), stack.length - 1))];
}

export function RunsChart({ plotted, size, chosen, onChoose }: Props): ReactNode {
  const { width, height } = size;
  const chart = useMemo(
    () => experimentChart(plotted, { width, height }),
    [plotted, width, height],
  );
  const [hoveredRun, setHoveredRun] = useState<ExperimentRun>();
  const hovered = chart.dots.find(({ run }) => run === hoveredRun);
  const dot = chart.dots.find(({ run }) => run === chosen);
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event;
    if (hasModifier(event.nativeEvent)) return;
    if (key in VERTICAL || key in HORIZONTAL) onChoose(dotAfter(chart, dot, key)?.run ?? null);
    else if (key === 'Enter' && dot !== undefined) void openRun(plotted, dot.run);
    else return;
    event.preventDefault();
  };
  return (
    <div onKeyDown={({ key }) => key === 'Escape' && onChoose(null)}>
      <ChartSvg
        drawing={chart}
        className="plot-drawing runs-chart"
        role="application"
        aria-label={t('The runs. The arrow keys choose one, and Enter opens it.')}
        tabIndex={0}
        data-dots={chart.dots.length}
        cursor={hovered && 'pointer'}
        onKeyDown={onKeyDown}
        // Not onClick, whose coordinates are rounded to whole pixels and could select the highlighted dot's neighbor.
        onPointerUp={(event) =>
          onChoose(dotNear(chart, pointerPosition(event), REACH)?.run ?? null)
        }
        onPointerMove={(event) => setHoveredRun(dotNear(chart, pointerPosition(event), REACH)?.run)}
        onPointerLeave={() => setHoveredRun(undefined)}
      >
        {hovered !== undefined && (
          <circle className="run-pointed" cx={hovered.x} cy={hovered.y} r={6} />
        )}
      </ChartSvg>
      <div aria-live="polite" aria-atomic="true">
        {dot !== undefined && <RunCard plotted={plotted} dot={dot} size={size} />}
      </div>
    </div>
  );
}
