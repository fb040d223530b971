// Writes the summary shown beside an experiment's chart. The author's conclusion comes first if the runs support it.
// Otherwise Loom describes the curve without claiming a reason for it.

import { rich, t, type TextPart } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import {
  curveOf,
  farthestMiss,
  liesBelow,
  shapeOf,
  type CurvePoint,
  type CurveShape,
} from './curve.ts';
import type {
  Experiment,
  CurveGuess,
  Measure,
  ExperimentRemark,
  ExperimentRun,
} from './experiment.ts';
import { resultVocabulary, renderRemark, type RemarkText } from './remarks.ts';
import { lateHeadline, lateWords } from './late-words.ts';
import { summarize, type PointSummary } from './results.ts';
import { labeledWords, measureWords, pointWords } from './value-words.ts';

export interface Findings extends RemarkText {
  /** A note on where the results differ from a theory, and why. */
  readonly note: RemarkText | null;
}

export interface FindingsView {
  readonly guess?: CurveGuess | null;
  /** The indexes of the series and of the measure that the chart shows. */
  readonly series?: number;
  readonly measure?: number;
}

interface Curve {
  readonly series: number;
  readonly points: readonly CurvePoint[];
  readonly shape: CurveShape;
}

export function findingsOf(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  view: FindingsView = {},
): Findings {
  const { guess = null, series = 0, measure = 0 } = view;
  const summaries = summarize(experiment, runs, measure);
  const curves = shownCurves(experiment, summaries, series);
  const shownMeasure = experiment.measures[measure] ?? experiment.measures[0];
  const description = describe(experiment, shownMeasure, curves, summaries);
  const caveats = [...lateWords(experiment, runs, measure), ...emptyWords(summaries)];
  // Leave out the guess, the theories and the author's remarks, which apply only to the first measure.
  if (measure > 0)
    return { ...description, paragraphs: [...description.paragraphs, ...caveats], note: null };
  const vocabulary = resultVocabulary(experiment, runs, series);
  const firstTrue = (remarks: readonly ExperimentRemark[]): RemarkText | null =>
    remarks.map((remark) => renderRemark(experiment, remark, vocabulary)).find((text) => text.ok) ??
    null;
  const { title, paragraphs } = firstTrue(experiment.conclusions) ?? description;
  return {
    title,
    paragraphs: [...paragraphs, ...guessWords(experiment, curves, guess), ...caveats],
    note: firstTrue(experiment.notes) ?? theoryNote(experiment, curves),
  };
}

function shownCurves(
  experiment: Experiment,
  summaries: readonly PointSummary[],
  selectedSeries: number,
): Curve[] {
  const shown =
    experiment.series?.apart === false ? [...experiment.series.values.keys()] : [selectedSeries];
  return shown.flatMap((series) => {
    const points = curveOf(experiment, summaries, series);
    return points.length === 0 ? [] : [{ series, points, shape: shapeOf(experiment, points) }];
  });
}

function describe(
  experiment: Experiment,
  measure: Measure,
  curves: readonly Curve[],
  summaries: readonly PointSummary[],
): RemarkText {
  const { series } = experiment;
  const paragraphs = curves.map((curve) => {
    const range = rangeWords(experiment, measure, curve.shape);
    return series === null
      ? range
      : rich('{series}: {range}', { series: labeledWords(series, curve.series), range });
  });
  const shownPoints = curves.flatMap(({ points }) => points.map(({ point }) => point));
  if (curves.every(isFlat)) {
    const late = lateHeadline(experiment, summaries, shownPoints);
    if (late !== null) return { title: late, paragraphs };
    const contrast = contrastWords(experiment, curves);
    if (contrast !== null) {
      paragraphs.push([{ text: flatWords(experiment), tone: 'plain' }]);
      return { title: contrast, paragraphs };
    }
  }
  if (curves.length > 0 && curves.every(({ shape }) => shape.kind === 'unclear'))
    paragraphs.push(rich('Chance alone could cause a gap of that size. More runs may settle it.'));
  return { title: headline(experiment, measure, curves), paragraphs };
}

const isFlat = ({ shape }: Curve): boolean => shape.kind === 'constant' || shape.kind === 'unclear';

const flatWords = ({ x }: Experiment): string =>
  t('“{label}” makes no clear difference.', { label: x.label });

/** Contrasts the lowest series with those that lie clearly above them, if any do. */
function contrastWords({ series }: Experiment, curves: readonly Curve[]): string | null {
  const [lowest] = curves.toSorted((a, b) => a.shape.lowest.value - b.shape.lowest.value);
  if (series === null || lowest === undefined) return null;
  const high = curves.filter(({ points }) => liesBelow(lowest.points, points));
  if (high.length === 0) return null;
  const low = curves.filter(({ points }) => high.every((each) => liesBelow(points, each.points)));
  const names = (some: readonly Curve[]): string =>
    listed(some.map((curve) => labeledWords(series, curve.series)));
  return t('The result is lower for {low} than for {high}.', {
    low: names(low),
    high: names(high),
  });
}

function headline(experiment: Experiment, measure: Measure, curves: readonly Curve[]): string {
  const all = curves.flatMap(({ points }) => points);
  const [first] = curves;
  if (first === undefined) return t('No run has a result.');
  const { lowest, highest } = shapeOf(experiment, all);
  const isAlike = curves.every(({ shape }) => shape.kind === first.shape.kind);
  const kind = isAlike || curves.every(isFlat) ? first.shape.kind : 'uneven';
  const low = measureWords(measure, lowest.value);
  const high = measureWords(measure, highest.value);
  const isSingleCurve = curves.length === 1;
  if (lowest.value === highest.value) return t('The result is {value} throughout.', { value: low });
  switch (kind) {
    case 'constant':
    case 'unclear':
      return flatWords(experiment);
    case 'rising':
      return isSingleCurve
        ? t('The curve rises from {low} to {high}.', { low, high })
        : t('Every curve rises.');
    case 'falling':
      return isSingleCurve
        ? t('The curve falls from {high} to {low}.', { low, high })
        : t('Every curve falls.');
    case 'valley':
      return t('The result is lowest at {point}.', { point: pointWords(experiment, lowest.point) });
    case 'uneven':
      return t('The result is highest at {point}.', {
        point: pointWords(experiment, highest.point),
      });
  }
}

function rangeWords(
  { x }: Experiment,
  measure: Measure,
  { kind, lowest, highest }: CurveShape,
): TextPart[] {
  const { summary } = measure;
  const low = measureWords(measure, lowest.value);
  if (kind === 'constant')
    return rich(
      '{summary, select, share {The share} other {The median}} is <strong>{low}</strong> in every column.',
      { summary, low },
    );
  return rich(
    '{summary, select, share {The share} other {The median}} is lowest at {lowAt} (<strong>{low}</strong>), and highest at {highAt} (<strong>{high}</strong>).',
    {
      summary,
      low,
      high: measureWords(measure, highest.value),
      lowAt: labeledWords(x, lowest.column),
      highAt: labeledWords(x, highest.column),
    },
  );
}

function guessWords(
  { x, measures: [measure] }: Experiment,
  curves: readonly Curve[],
  guess: CurveGuess | null,
): TextPart[][] {
  const guessed = curves.find(({ series }) => series === 0)?.points ?? [];
  const miss = farthestMiss(measure, guessed, ({ column }) => guess?.[column]);
  if (miss === null) return [];
  const expected = measureWords(measure, miss.expected);
  const result = measureWords(measure, miss.at.value);
  if (expected === result) return [rich('Your guess matches the runs.')];
  return [
    rich(
      'Your guess was farthest off at {point}: you drew {expected}, and the runs gave <strong>{result}</strong>.',
      { point: labeledWords(x, miss.at.column), expected, result },
    ),
  ];
}

function theoryNote(experiment: Experiment, curves: readonly Curve[]): RemarkText | null {
  const [measure] = experiment.measures;
  const all = curves.flatMap(({ points }) => points);
  const paragraphs = experiment.theories.flatMap(({ name, values }) => {
    const miss = farthestMiss(measure, all, ({ point }) => values[point]);
    if (miss === null) return [];
    const expected = measureWords(measure, miss.expected);
    const result = measureWords(measure, miss.at.value);
    if (expected === result) return [rich('“{name}” matches the runs.', { name })];
    return [
      rich('“{name}” is farthest off at {point}: it says {expected}, and the runs gave {result}.', {
        name,
        point: pointWords(experiment, miss.at.point),
        expected,
        result,
      }),
    ];
  });
  return paragraphs.length === 0 ? null : { title: t('How close is the theory?'), paragraphs };
}

function emptyWords(summaries: readonly PointSummary[]): TextPart[][] {
  const count = summaries.reduce((sum, { empty }) => sum + empty, 0);
  const words = rich(
    '{count, plural, one {# run has no value and is} other {# runs have no value and are}} left out.',
    { count },
  );
  return count > 0 ? [words] : [];
}
