// Describes an experiment's late runs (those still waiting at their time limit), and where they are most common.

import { must } from '../base/assert.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { rich, t, type TextPart } from '../language/translate.ts';
import type { Experiment, ExperimentRun } from './experiment.ts';
import type { PointSummary } from './results.ts';
import { shareOf } from './statistics.ts';
import { numberWords, pointWords, withUnit } from './value-words.ts';

/** Describes the time limit, giving its value only if the script has just one. */
function limitWords({ script }: Experiment): string {
  const [limit = null, ...others] = new Set(
    script.filter(({ late }) => late === 'measure').map(({ within }) => durationOf(within)),
  );
  return limit === null || others.length > 0
    ? t('a time limit')
    : t('the time limit of {time}', { time: withUnit(numberWords(limit / 1_000_000), 's') });
}

/** Returns a headline if one point clearly has more timed-out runs than another, which a flat median would hide. */
export function lateHeadline(
  experiment: Experiment,
  summaries: readonly PointSummary[],
  points: readonly number[],
): string | null {
  const shares = points
    .map((point) => {
      const { late, runs } = must(summaries[point], 'a summary');
      return { point, late, runs, ...shareOf(late, runs) };
    })
    .toSorted((a, b) => a.value - b.value);
  const least = shares[0];
  const most = shares.at(-1);
  if (least === undefined || most === undefined || least.high >= most.low) return null;
  return t('At {point}, {late, number} of {runs, number} runs hit the time limit.', {
    point: pointWords(experiment, most.point),
    late: most.late,
    runs: most.runs,
  });
}

/** Returns a paragraph about the runs that hit their time limit, or nothing if none did. */
export function lateWords(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  measure: number,
): TextPart[][] {
  const measured = runs.filter((run) => run.ok);
  const late = measured.filter(({ isLate }) => isLate);
  const count = late.length;
  if (count === 0) return [];
  const limit = limitWords(experiment);
  const [value = null, ...others] = new Set(late.map(({ values }) => values[measure]));
  if (experiment.measures[measure]?.summary !== 'share' || value === null || others.length > 0)
    return [
      rich(
        '{count, plural, one {# run was} other {# runs were}} still waiting at {limit}, so Loom measured {count, plural, one {it} other {them}} then.',
        { count, limit },
      ),
    ];
  const alike = measured.filter(({ values }) => values[measure] === value).length;
  return [
    rich(
      'Of the {alike, plural, one {# run} other {# runs}} with the result “{isYes, select, true {yes} other {no}},” {count, plural, one {# was} other {# were}} still waiting at {limit}.{sooner, plural, =0 {} one { The other one ended sooner.} other { The other # ended sooner.}}',
      { alike, isYes: value !== 0, count, limit, sooner: alike - count },
    ),
  ];
}
