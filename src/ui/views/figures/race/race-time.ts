// The time axis of a round. A long stretch in which nothing changes is drawn shorter, so that the rest stays readable.

import { pairs } from 'd3';
import type { Round } from '../../../../projections/figures/race/rounds.ts';
import type { Micros } from '../../../../tikv/ids.ts';

export interface Stretch {
  readonly from: Micros;
  readonly to: Micros;
}

/** A stretch that is longer than this is cut. */
const LONGEST: Micros = 1_000_000;
/** So much is left of it on the axis. */
const CUT_TO: Micros = 500_000;

export function cutsOf({ from, to, attempts, keys }: Round): Stretch[] {
  const spans = [
    ...attempts.flatMap(({ stages }) => stages),
    ...keys.flatMap(({ locks }) => locks),
  ];
  const instants = [from, to, ...spans.flatMap((span) => [span.from, span.to ?? to])];
  return pairs(instants.filter((at) => at >= from).toSorted((a, b) => a - b))
    .filter(([before, after]) => after - before > LONGEST)
    .map(([before, after]) => ({ from: before, to: after }));
}

/** How far an instant is from the round's start on the axis. */
export const drawnTime = (start: Micros, cuts: readonly Stretch[], at: Micros): Micros =>
  cuts.reduce((time, { from, to }) => {
    const share = Math.max(0, Math.min(1, (at - from) / (to - from)));
    return time - share * (to - from - CUT_TO);
  }, at - start);
