// Determines which of a simulation step's random draws changed an outcome's odds. For example, a candidate draws both a
// timeout and a disk write time. If a draw matters, reruns that drew a similar value tend to have the original outcome.

import { must } from '../../base/assert.ts';
import { oddsOf, type OddsStep } from './odds.ts';
import { drawnValue, type Draw } from './work/draws.ts';

/** A draw counts as significant if it moves the odds by this many standard errors. */
const SIGNIFICANT = 2.5;
/** The fractions of reruns whose draws count as close to the original. Several are tried, since how close matters varies. */
const NEAR_SHARES = [0.05, 0.15, 0.4];

/** The fallback order if no draw is significant: kinds with the widest range of values come first. */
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

/**
 * Scores a draw by how far the odds move toward `after`, in standard errors, among reruns that drew a value near the
 * original, or on one side of it.
 */
function influenceOf(
  draw: Draw,
  values: readonly (number | null)[],
  { before, after }: Change,
): number {
  const baseOdds = oddsOf(before);
  if (baseOdds === 0 || baseOdds === 1) return 0;
  const distances = values.map((value) => Math.abs((value ?? Infinity) - drawnValue(draw)));
  const sorted = Float64Array.from(distances).toSorted();
  const radii = NEAR_SHARES.map((share) => sorted[Math.floor(share * sorted.length)] ?? 0);
  const groups = [
    ...radii.map((radius) => distances.map((distance) => distance <= radius)),
    values.map((value) => value !== null && value <= drawnValue(draw)),
    values.map((value) => value !== null && value >= drawnValue(draw)),
  ];
  const scores = groups.map((isMember) => {
    const near = before.continued.filter((_, run) => isMember[run]);
    if (near.length === 0) return 0;
    const shift = near.filter(({ holds }) => holds).length / near.length - baseOdds;
    const standardError = Math.sqrt((baseOdds * (1 - baseOdds)) / near.length);
    return (shift * Math.sign(oddsOf(after) - baseOdds)) / standardError;
  });
  return Math.max(...scores);
}

/** Ranks the draws behind a jump in the odds. `redrawn` has a row per rerun from `before` and a column per draw. */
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
  const threshold = Math.max(SIGNIFICANT, (ranked[0]?.influence ?? 0) / 2);
  const significant = ranked
    .filter(({ influence }) => influence >= threshold)
    .map(({ draw }) => draw);
  const [first, ...others] =
    significant.length > 0
      ? significant
      : draws.toSorted((a, b) => BY_RANGE.indexOf(a.kind) - BY_RANGE.indexOf(b.kind));
  return [must(first, 'a draw at every moment but the first'), ...others];
}
