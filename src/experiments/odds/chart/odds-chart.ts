// Draws the chart of an outcome's odds over the course of a run, labeling each jump with the random draw that caused it.

import { area, groups, line, pairs } from 'd3';
import { must } from '../../../base/assert.ts';
import { clippedTo, textWidth, wrapped } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { earlierMark } from '../../../projections/topics/commands/command-words.ts';
import {
  lineMark,
  PILL_HEIGHT,
  pillMarks,
  textMark,
  type Drawing,
  type ChartMark,
  type ChartSize,
  type ChartPoint,
} from '../../chart/marks.ts';
import { svgText } from '../../chart/svg-text.ts';
import { shareOf } from '../../statistics.ts';
import { stepLabel } from '../draw-words.ts';
import {
  biggestStep,
  oddsOf,
  settledPoint,
  type Odds,
  type OddsPoint,
  type OddsSample,
  type OddsStep,
} from '../odds.ts';
import { oddsHeading, oddsWords } from '../outcome-words.ts';
import { beside, LabelPlacer, LINE_HEIGHT, type OddsLabelLine } from './labels.ts';
import { oddsLayoutOf, type OddsLayout } from './layout.ts';
import { timelineMarks } from './timeline.ts';
import { isSetup } from '../../../sim/mark.ts';

const FILE_SIZE: ChartSize = { width: 944, height: 620 };
/** Only this many of the latest commands are drawn, because more would obscure the curve. */
const COMMANDS_MAX = 8;
/** The widths to try, in order, when wrapping the label for a jump in the odds, until the label fits. */
const LABEL_WIDTHS = [300, 200, 130, 105];
/** The minimum label width for including the extra note. */
const NOTE_WIDTH = 200;

const positionAt = ({ x, y }: OddsLayout, at: number, sample: OddsSample): ChartPoint => ({
  x: x(at),
  y: y(oddsOf(sample)),
});

function gridMarks({ y, left, width, textSize: size }: OddsLayout): ChartMark[] {
  return [0, 0.25, 0.5, 0.75, 1].flatMap((share) => {
    const stroke = share === 0 ? 'line2' : 'line';
    return [
      lineMark({ x: left, y: y(share) }, { x: width, y: y(share) }, { stroke }),
      textMark(
        oddsWords(share),
        { x: left - 8, y: y(share) },
        { size, fill: 'muted', anchor: 'end' },
      ),
    ];
  });
}

function curveMarks({ points, runs }: Odds, layout: OddsLayout, labels: LabelPlacer): ChartMark[] {
  const { x, y } = layout;
  const positions = points.map((point) => positionAt(layout, point.at, point));
  for (const [from, to] of pairs(positions)) labels.avoid(from, to);
  for (const { at, hits } of points) {
    const { low, high } = shareOf(hits, runs);
    labels.avoid({ x: x(at), y: y(low) }, { x: x(at), y: y(high) });
  }
  const band = area<OddsPoint>(
    ({ at }) => x(at),
    ({ hits }) => y(shareOf(hits, runs).low),
    ({ hits }) => y(shareOf(hits, runs).high),
  );
  const curve = line<ChartPoint>(
    (position) => position.x,
    (position) => position.y,
  );
  return [
    { kind: 'path', d: band.digits(1)(points) ?? '', fill: 'election', opacity: 0.15 },
    { kind: 'path', d: curve.digits(1)(positions) ?? '', stroke: 'election', strokeWidth: 2.5 },
    ...positions.map((at): ChartMark => ({ kind: 'circle', ...at, radius: 3, fill: 'election' })),
  ];
}

function headingPill(
  words: string,
  at: number,
  { width: maxWidth, textSize: size }: OddsLayout,
): ChartMark[] {
  const text = clippedTo(words, size, maxWidth - PILL_HEIGHT, true);
  const width = textWidth(text, size, true) + PILL_HEIGHT;
  const x = Math.max(0, Math.min(maxWidth - width, at - width / 2));
  return pillMarks(text, size, { x: x + width / 2, y: PILL_HEIGHT / 2 }, width);
}

function biggestStepMarks(
  { survey: scan }: Odds,
  step: OddsStep,
  layout: OddsLayout,
  labels: LabelPlacer,
): ChartMark[] {
  const before = positionAt(layout, step.at, step.before);
  const after = positionAt(layout, step.at, step.after);
  const top = { x: after.x, y: PILL_HEIGHT / 2 };
  const bottom = { x: after.x, y: layout.lanesBottom };
  labels.avoid(top, bottom);
  const oddsLabel = (sample: OddsSample, { x, y }: ChartPoint): ChartMark[] => {
    const text = oddsWords(oddsOf(sample));
    return labels.place(
      [{ text, size: layout.textSize + 4, fill: 'election-text', isBold: true }],
      [0, -24, 24, -48, 48].flatMap((shift) => beside({ x, y: y + shift })),
    );
  };
  return [
    lineMark(top, bottom, { stroke: 'ink', strokeWidth: 1.5 }),
    lineMark(before, after, { stroke: 'election', strokeWidth: 6 }),
    ...headingPill(t('Biggest step: {draw}', { draw: stepLabel(scan, step) }), after.x, layout),
    ...oddsLabel(step.before, before),
    ...oddsLabel(step.after, after),
  ];
}

function stepMarks(
  odds: Odds,
  step: OddsStep,
  layout: OddsLayout,
  labels: LabelPlacer,
): ChartMark[] {
  const size = layout.textSize;
  const settles = settledPoint(odds)?.index === step.after.index;
  const note = t('From here, all {runs, number} runs agree.', { runs: odds.runs });
  const x = layout.x(step.at);
  const top = layout.y(Math.max(oddsOf(step.before), oddsOf(step.after)));
  const bottom = layout.y(Math.min(oddsOf(step.before), oddsOf(step.after)));
  for (const maxWidth of LABEL_WIDTHS) {
    const label = wrapped(stepLabel(odds.survey, step), size, maxWidth);
    const lines: OddsLabelLine[] = label.map((text) => ({
      text,
      size,
      fill: 'ink2',
      isBold: settles,
    }));
    if (settles && maxWidth >= NOTE_WIDTH)
      for (const text of wrapped(note, size, maxWidth)) lines.push({ text, size, fill: 'muted' });
    const heights = [top + 22, top + 10, top - lines.length * size * LINE_HEIGHT, bottom + 22];
    const places = heights.flatMap((y) => beside({ x, y }));
    const marks = labels.place(lines, places);
    if (marks.length > 0) return marks;
  }
  return [];
}

function commandMarks(
  { survey: scan }: Odds,
  layout: OddsLayout,
  labels: LabelPlacer,
): ChartMark[] {
  const { recording, first } = scan.question;
  const commands = recording.commands
    .slice(first.commands)
    .filter((timed) => timed.at <= scan.end.at && !isSetup(timed));
  // Give simultaneous commands of the same type one label, because their lines would coincide.
  return groups(commands, ({ at, command }) => `${at} ${command.type}`)
    .slice(-COMMANDS_MAX)
    .toReversed()
    .flatMap(([, [timed, ...others]]) => {
      const { at, command } = must(timed, 'a command');
      const { text, kind } = earlierMark(scan, at, command);
      const more = others.length === 0 ? [] : [t('and {count} more', { count: others.length })];
      const fill = kind === 'fault' ? 'fault-text' : 'muted';
      const x = layout.x(at);
      const places = [18, 38, 58, 78].flatMap((rise) => beside({ x, y: layout.y(0) - rise }, 6));
      const textStyle = { size: layout.textSize, fill, isBold: true } as const;
      const lines = [text, ...more].map((each) => ({ text: each, ...textStyle }));
      const label = labels.place(lines, places);
      if (label[0] === undefined) return [];
      const top = { x, y: label[0].y - 6 };
      const bottom = { x, y: layout.y(0) + 12 };
      labels.avoid(top, bottom);
      const lineStyle = { stroke: fill, strokeWidth: 1.5, dash: [3, 4] } as const;
      return [
        lineMark(top, bottom, lineStyle),
        lineMark({ x, y: layout.lanesTop }, { x, y: layout.lanesBottom }, lineStyle),
        ...label,
      ];
    });
}

export function oddsChart(odds: Odds, size: ChartSize): Drawing {
  const layout = oddsLayoutOf(odds, size);
  const labels = new LabelPlacer({
    left: layout.left,
    right: size.width,
    top: PILL_HEIGHT,
    bottom: layout.y(0) + 12,
  });
  const biggest = biggestStep(odds);
  const others = odds.steps.filter((step) => step !== biggest).toReversed();
  const marks = [
    ...gridMarks(layout),
    ...curveMarks(odds, layout, labels),
    ...(biggest === null ? [] : biggestStepMarks(odds, biggest, layout, labels)),
    ...commandMarks(odds, layout, labels),
    ...others.flatMap((step) => stepMarks(odds, step, layout, labels)),
    ...timelineMarks(odds, layout),
  ];
  return { ...size, marks };
}

export const oddsSvg = (odds: Odds): string =>
  svgText(oddsChart(odds, FILE_SIZE), oddsHeading(odds.survey.question.outcome));
