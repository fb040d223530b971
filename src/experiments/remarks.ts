// Renders an author's remarks on an experiment's results. Their conditions and numbers are evaluated on the actual runs,
// so a remark that the runs do not support is never shown. (experiments.md#words-about-the-results)

import { must } from '../base/assert.ts';
import { isTrue } from '../base/expression-interpreter.ts';
import {
  BadArgument,
  type CallArgument,
  type Value,
  type Vocabulary,
  type VocabularyFunction,
} from '../base/expression.ts';
import { evaluateText, valueWords } from '../lab/conditions/evaluation.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { t, type TextPart } from '../language/translate.ts';
import { series as inSeries } from '../projections/state/format.ts';
import { textOfParts } from '../projections/topics/wording/line.ts';
import type {
  Experiment,
  Measure,
  ExperimentRemark,
  ExperimentRun,
  VariedParam,
} from './experiment.ts';
import { PLACEHOLDER, vocabularyWith } from './placeholders.ts';
import { summarize } from './results.ts';
import { measureWords, numberWords } from './value-words.ts';

export interface RemarkText {
  readonly title: string;
  readonly paragraphs: readonly (readonly TextPart[])[];
}

/** Exposes each measure, and `theory`, as a function that expressions can call with a point's values. */
export function resultVocabulary(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  defaultSeries: number,
): Vocabulary {
  const { x, series, measures, theories } = experiment;
  const lookUp = (
    name: string,
    values: readonly (number | null)[],
  ): [string, VocabularyFunction] => {
    const call = ([column, row]: readonly CallArgument[]): number => {
      const seriesIndex =
        series === null || row === undefined ? defaultSeries : positionIn(series, row);
      const value =
        values[positionIn(x, column) * (series?.values.length ?? 1) + seriesIndex] ?? null;
      if (value === null) throw new BadArgument(t('There is no value at this point.'));
      return value;
    };
    return [name, { usage: `${name}(${x.name})`, min: 1, max: series === null ? 1 : 2, call }];
  };
  const estimates = (measure: number): (number | null)[] =>
    summarize(experiment, runs, measure).map(({ estimate }) => estimate?.value ?? null);
  const functions = [
    lookUp('theory', theories[0]?.values ?? []),
    ...measures.map(({ name }, i) => lookUp(name, estimates(i))),
  ];
  const names =
    series === null ? {} : { [series.name]: must(series.values[defaultSeries], 'a series') };
  return vocabularyWith(names, Object.fromEntries(functions));
}

function positionIn({ name, values }: VariedParam, given: CallArgument | undefined): number {
  const position = values.findIndex((value) => value === given);
  if (position >= 0) return position;
  throw new BadArgument(
    t('{name} has only the values {values}.', { name, values: inSeries(values.map(valueWords)) }),
  );
}

/** Fills in a remark's placeholders. Returns an error with the reason if the results do not support the remark. */
export function renderRemark(
  experiment: Experiment,
  remark: ExperimentRemark,
  vocabulary: Vocabulary,
): Read<RemarkText> {
  const holds = evaluateText(remark.when, vocabulary);
  if (!holds.ok) return holds;
  if (!isTrue(holds.value))
    return refuse(t('`{condition}` is false for these runs.', { condition: remark.when }));
  const texts: TextPart[][] = [];
  for (const text of [remark.title, ...remark.say]) {
    const filled = withResults(experiment, text, vocabulary);
    if (!filled.ok) return filled;
    texts.push(filled.parts);
  }
  const [title = [], ...paragraphs] = texts;
  return { ok: true, title: textOfParts(title), paragraphs };
}

function withResults(
  experiment: Experiment,
  text: string,
  vocabulary: Vocabulary,
): Read<{ readonly parts: TextPart[] }> {
  const parts: TextPart[] = [];
  // Splitting on a pattern with a capture group puts the placeholder expressions at the odd indexes.
  for (const [i, piece] of text.split(PLACEHOLDER).entries()) {
    if (i % 2 === 0) {
      parts.push({ text: piece, tone: 'plain' });
      continue;
    }
    const found = evaluateText(piece, vocabulary);
    if (!found.ok) return found;
    parts.push({ text: resultWords(found.value, measureIn(experiment, piece)), tone: 'strong' });
  }
  return { ok: true, parts };
}

function resultWords(value: Value, measure: Measure | undefined): string {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') return valueWords(value);
  return measure === undefined ? numberWords(value) : measureWords(measure, value);
}

/** Finds the measure that gives an expression its unit. Only a single call has a unit; a ratio, for example, has none. */
function measureIn({ measures }: Experiment, expression: string): Measure | undefined {
  const called = /^\s*(\w+)\([^()]*\)\s*$/.exec(expression)?.[1];
  return (
    measures.find(({ name }) => name === called) ?? (called === 'theory' ? measures[0] : undefined)
  );
}
