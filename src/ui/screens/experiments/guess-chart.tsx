// Renders the empty axes on which a student draws their guess at an experiment's result. Each column has a slider, and
// one drag across the chart sets them all.

import { least, scaleLinear } from 'd3';
import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { axesOf, axisMarks, type Axes } from '../../../experiments/chart/axes.ts';
import type { ChartColumn } from '../../../experiments/chart/columns.ts';
import { guessMarks } from '../../../experiments/chart/curves.ts';
import {
  lineMark,
  pillMarks,
  type ChartMark,
  type ChartSize,
  type ChartPoint,
} from '../../../experiments/chart/marks.ts';
import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import type { CurveGuess } from '../../../experiments/experiment.ts';
import { measureWords, variedWords } from '../../../experiments/value-words.ts';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { useDrag } from '../../components/use-drag.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { ChartSvg, Marks, pointerPosition } from './frame/chart-svg.tsx';

interface Props {
  readonly plotted: PlotData;
  readonly size: ChartSize;
  readonly guess: CurveGuess;
  /** Called with the columns that changed and their new values. */
  readonly onGuess: (changes: ReadonlyMap<number, number>) => void;
}

/** How far each key moves a slider up, as a fraction of the axis. */
const VERTICAL: Readonly<Record<string, number>> = {
  ArrowUp: 0.02,
  ArrowDown: -0.02,
  PageUp: 0.1,
  PageDown: -0.1,
  Home: -1,
  End: 1,
};
const HORIZONTAL: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Converts a y coordinate to a guessed value, snapping to the roundest number nearby. */
function guessAt({ value, top, bottom }: Axes, y: number): number {
  const exact = value.valueAt(y);
  const [low, high] = value.ends;
  const isClose = (round: number): boolean =>
    round >= low &&
    round <= high &&
    Math.abs(value.y(round) - value.y(exact)) <= (bottom - top) / 180;
  return (
    [0, ...[1, 2, 3, 4].map((digits) => Number(exact.toPrecision(digits)))].find(isClose) ?? exact
  );
}

function bubbleMarks(text: string, { x, y }: ChartPoint, axes: Axes): ChartMark[] {
  const width = textWidth(text, 14, true) + 28;
  const center = Math.max(width / 2, Math.min(x, axes.width - width / 2));
  const middle = y < 56 ? y + 38 : y - 38;
  return pillMarks(text, 14, { x: center, y: middle }, width);
}

function marksOf({ plotted, guess }: Props, axes: Axes): ChartMark[] {
  const { columns, top, bottom } = axes;
  const guides = columns
    .filter(({ index }) => guess[index] === null)
    .map(({ x }) => lineMark({ x, y: top }, { x, y: bottom }, { stroke: 'line2', dash: [3, 5] }));
  const places = columns.map(({ index, x }) => ({ column: index, x }));
  return [
    ...axisMarks(plotted, { ...axes, strips: [] }),
    ...guides,
    ...guessMarks(guess, places, axes),
  ];
}

/** The first arrow key focuses the chart, so that the user does not have to find it with Tab. */
const listenForArrows = (focusChart: () => void): (() => void) =>
  listenToKeys('picture', (event) => {
    // Untranslated: This is a selector.
    const isUnfocused = event.target === document.body || isInside(event, '.plot-words > h1');
    // Untranslated: This is a key name prefix.
    return isUnfocused && event.key.startsWith('Arrow') && !hasModifier(event) ? focusChart : null;
  });

interface Stroke {
  last: ChartPoint;
  readonly crossed: Set<number>;
}

export function GuessChart(props: Props): ReactNode {
  const { plotted, size, guess, onGuess } = props;
  const { experiment, measure } = plotted;
  const axes = axesOf(plotted, size, { isBare: useScreenKind().phone });
  const { columns, top, bottom, value } = axes;
  const [active, setActive] = useState<number | null>(null);
  const handles = useRef<(SVGGElement | null)[]>([]);
  useEffect(() => listenForArrows(() => handles.current[0]?.focus()), []);
  const focus = (column: ChartColumn | undefined): void =>
    column && handles.current[column.index]?.focus({ preventScroll: true });
  const heightOf = (column: ChartColumn | undefined): number | null => {
    const guessed = guess[column?.index ?? -1] ?? null;
    return guessed === null ? null : value.y(guessed);
  };
  const wordsAt = (index: number): string => {
    const guessed = guess[index] ?? null;
    return guessed === null
      ? t('No guess yet')
      : t('about {value}', { value: measureWords(measure, guessed) });
  };

  // Sets each column to the height at which the drag crossed it, so that the guess follows the drawn curve. The nearest
  // column also follows the pointer, unless the drag has already crossed it and moved away.
  const draw = (pointer: ChartPoint, stroke: Stroke): void => {
    const { last, crossed } = stroke;
    const yAt = scaleLinear([last.x, pointer.x], [last.y, pointer.y]);
    const justCrossed = columns.filter(({ x }) => (x - last.x) * (x - pointer.x) <= 0);
    const changes = new Map(justCrossed.map(({ index, x }) => [index, guessAt(axes, yAt(x))]));
    for (const { index } of justCrossed) crossed.add(index);
    const nearest = least(columns, ({ x }) => Math.abs(x - pointer.x));
    if (
      nearest !== undefined &&
      (!crossed.has(nearest.index) || Math.abs(nearest.x - pointer.x) < 12)
    )
      changes.set(nearest.index, guessAt(axes, pointer.y));
    stroke.last = pointer;
    onGuess(changes);
    focus(nearest);
  };
  const drag = useDrag({
    onStart(event) {
      event.preventDefault();
      const stroke: Stroke = { last: pointerPosition(event), crossed: new Set() };
      draw(stroke.last, stroke);
      return stroke;
    },
    onMove: (pointer, stroke) => draw(pointerPosition(pointer), stroke),
  });
  const onKeyDown = (event: KeyboardEvent, column: ChartColumn): void => {
    const place = columns.indexOf(column);
    const rise = VERTICAL[event.key];
    const step = HORIZONTAL[event.key];
    if (hasModifier(event.nativeEvent) || (rise ?? step) === undefined) return;
    event.preventDefault();
    const from = heightOf(column) ?? heightOf(columns[place - 1]) ?? (top + bottom) / 2;
    if (step !== undefined) focus(columns[place + step]);
    if (rise !== undefined)
      onGuess(new Map([[column.index, guessAt(axes, from - rise * (bottom - top))]]));
  };

  const focused = columns.find(({ index }) => index === active);
  const focusedY = heightOf(focused);
  return (
    <ChartSvg
      drawing={{ ...size, marks: marksOf(props, axes) }}
      className="plot-drawing guess-chart"
      role="group"
      aria-label={t('Your guess')}
      onPointerDown={drag}
    >
      {columns.map((column, place) => {
        const { index, x } = column;
        const width = Math.min(column.spreadWidth, 52);
        const y = heightOf(column);
        return (
          <g
            key={index}
            ref={(element) => void (handles.current[index] = element)}
            className="guess-handle"
            role="slider"
            tabIndex={(active === null ? place === 0 : index === active) ? 0 : -1}
            aria-label={t('{label}: {value}', {
              label: experiment.x.label,
              value: variedWords(experiment.x, index),
            })}
            aria-orientation="vertical"
            aria-valuemin={value.ends[0]}
            aria-valuemax={value.ends[1]}
            aria-valuenow={guess[index] ?? value.ends[0]}
            aria-valuetext={wordsAt(index)}
            onFocus={() => setActive(index)}
            onBlur={() => setActive(null)}
            onKeyDown={(event) => onKeyDown(event, column)}
          >
            <rect x={x - width / 2} y={top} width={width} height={bottom - top} />
            <circle
              cx={x}
              cy={y ?? (top + bottom) / 2}
              r={Math.min(7, width / 2)}
              data-set={y !== null}
            />
          </g>
        );
      })}
      {focused !== undefined && focusedY !== null && (
        <g aria-hidden="true" pointerEvents="none">
          <Marks marks={bubbleMarks(wordsAt(focused.index), { x: focused.x, y: focusedY }, axes)} />
        </g>
      )}
    </ChartSvg>
  );
}
