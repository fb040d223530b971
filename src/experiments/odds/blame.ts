// Determines which of an input's random draws changed the odds. One input can make several: a candidate draws a timeout,
// and the time that saving its vote takes. Among the continuations (reruns) from just before the input, those with a
// similar value for the draw that matters also end like the original run.

import { must } from '../../base/assert.ts';
import { oddsOf, type OddsStep } from './odds.ts';
import { drawnValue, type Draw } from './work/draws.ts';

/** A draw stands out if it moves the odds by this many standard errors. */
const CLEAR = 2.5;
/** A draw can matter in a narrow or a wide range of results, so several shares of the continuations count as near. */
const NEAR = [0.05, 0.15, 0.4];

/** If no draw stands out, those with the widest ranges come first. */
const BY_RANGE: readonly Draw['kind'][] = [
  'timeout',
  'pd-timeout',
  'pd-choice',
  'load',
  'backoff',
  'first-tick',
  'message',
  'held',
  'disk',
  'cut',
];

type Change = Pick<OddsStep, 'before' | 'after'>;

/** Returns how far the odds move toward `after` among the continuations whose result is near the run's, or on one side of it, in standard errors. */
function influenceOf(
  draw: Draw,
  values: readonly (number | null)[],
  { before, after }: Change,
): number {
  const base = oddsOf(before);
  if (base === 0 || base === 1) return 0;
  const distances = values.map((value) => Math.abs((value ?? Infinity) - drawnValue(draw)));
  const sorted = Float64Array.from(distances).toSorted();
  const reaches = NEAR.map((share) => sorted[Math.floor(share * sorted.length)] ?? 0);
  const groups = [
    ...reaches.map((reach) => distances.map((distance) => distance <= reach)),
    values.map((value) => value !== null && value <= drawnValue(draw)),
    values.map((value) => value !== null && value >= drawnValue(draw)),
  ];
  const scores = groups.map((isIn) => {
    const near = before.continued.filter((_, run) => isIn[run]);
    if (near.length === 0) return 0;
    const shift = near.filter(({ holds }) => holds).length / near.length - base;
    return (shift * Math.sign(oddsOf(after) - base)) / Math.sqrt((base * (1 - base)) / near.length);
  });
  return Math.max(...scores);
}

/** `redrawn` has a row for each continuation of `before`, and a column for each draw. */
export function responsibleDraws(
  draws: readonly Draw[],
  redrawn: readonly (readonly (number | null)[])[],
  change: Change,
): OddsStep['draws'] {
  const ranked = draws
    .map((draw, column) => {
      const values = redrawn.map((row) => row[column] ?? null);
      return { draw, influence: influenceOf(draw, values, change) };
    })
    .toSorted((a, b) => b.influence - a.influence);
  const least = Math.max(CLEAR, (ranked[0]?.influence ?? 0) / 2);
  const clear = ranked.filter(({ influence }) => influence >= least).map(({ draw }) => draw);
  const [first, ...others] =
    clear.length > 0
      ? clear
      : draws.toSorted((a, b) => BY_RANGE.indexOf(a.kind) - BY_RANGE.indexOf(b.kind));
  return [must(first, 'a draw at every moment but the first'), ...others];
}
