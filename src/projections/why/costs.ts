// Finds the wait that cost an operation the most, and the disturbance behind it.

import type { Micros } from '../../tikv/ids.ts';
import type { Delay } from './delays.ts';
import {
  besides,
  commandOf,
  disturbances,
  nodesNamed,
  suspectsIn,
  type Suspect,
} from './suspects.ts';
import type { Slice } from './time-bar.ts';

interface Dearest {
  readonly delay: Delay;
  /** Null if no disturbance is behind it. */
  readonly suspect: Suspect | null;
  /** The disturbances that cost less, the dearest first. */
  readonly others: readonly Suspect[];
}

/** Time that was spent in one wait. */
interface Charge {
  readonly delay: Delay;
  readonly time: Micros;
}

const sumOf = (charges: readonly Charge[]): Micros =>
  charges.reduce((sum, { time }) => sum + time, 0);

/** The first wait of the kind that took the longest, with the time of that kind. */
function longestOf(charges: readonly Charge[]): Charge | undefined {
  return charges
    .filter(({ delay }, i) => charges.findIndex((each) => each.delay.kind === delay.kind) === i)
    .map(({ delay }) => ({
      delay,
      time: sumOf(charges.filter((each) => each.delay.kind === delay.kind)),
    }))
    .toSorted((a, b) => b.time - a.time)[0];
}

function suspectsOf(delay: Delay): Suspect[] {
  const all = disturbances(suspectsIn(delay.causes));
  const first =
    all.find(({ cause }) => nodesNamed(commandOf(cause)).some((node) => node === delay.slowest)) ??
    all[0];
  return first === undefined ? [] : [first, ...besides(first, all)];
}

/** A wait counts for each of its disturbances, from the moment of that one. The dearest comes first. */
function billsOf(slices: readonly Slice[]): { suspect: Suspect; charges: Charge[] }[] {
  const bills = new Map<number, { suspect: Suspect; charges: Charge[] }>();
  const known = new Map<Delay, Suspect[]>();
  for (const { from, to, delay } of slices) {
    if (delay === null) continue;
    const suspects = known.get(delay) ?? suspectsOf(delay);
    known.set(delay, suspects);
    for (const suspect of suspects.filter(({ cause }) => cause.record.at < to)) {
      const { n, at } = suspect.cause.record;
      const bill = bills.get(n) ?? { suspect, charges: [] };
      bill.charges.push({ delay, time: to - Math.max(from, at) });
      bills.set(n, bill);
    }
  }
  return [...bills.values()].toSorted((a, b) => sumOf(b.charges) - sumOf(a.charges));
}

/** Null if the operation never waited. */
export function dearestDelay(slices: readonly Slice[]): Dearest | null {
  const longest = longestOf(
    slices.flatMap(({ from, to, delay }) => (delay === null ? [] : [{ delay, time: to - from }])),
  );
  if (longest === undefined) return null;
  const [bill, ...lesser] = billsOf(slices);
  const main = bill && longestOf(bill.charges);
  // A disturbance that cost little is not the reason for a long wait that has another one.
  if (bill === undefined || main === undefined || 4 * sumOf(bill.charges) < longest.time)
    return { delay: longest.delay, suspect: null, others: [] };
  return { delay: main.delay, suspect: bill.suspect, others: lesser.map(({ suspect }) => suspect) };
}
