// Finds the wait that cost an operation the most, and the disturbance behind it.

import type { Micros } from '../../tikv/ids.ts';
import { lengthOf } from '../trace/spans.ts';
import type { Delay } from './delays.ts';
import {
  besides,
  commandOf,
  disturbances,
  nodesNamed,
  suspectsIn,
  type Suspect,
} from './suspects.ts';

/** Time that was spent in one wait. */
interface Charge {
  readonly delay: Delay;
  readonly time: Micros;
}

export interface Dearest extends Charge {
  /** Null if no disturbance is behind it. */
  readonly suspect: Suspect | null;
  /** The disturbances that cost less, the dearest first. */
  readonly others: readonly Suspect[];
}

const sumOf = (charges: readonly Charge[]): Micros =>
  charges.reduce((sum, { time }) => sum + time, 0);

/** Waits that one sentence can add up. */
const isAlike = (a: Delay, b: Delay): boolean =>
  a.cost === b.cost &&
  a.facts.lock?.key === b.facts.lock?.key &&
  (!['answer', 'store', 'majority', 'apply'].includes(a.cost) || a.node === b.node) &&
  (a.cost !== 'paused' || a.nodes[0] === b.nodes[0]);

/** The longest wait of the kind that took the most time, with the time of that kind. */
function longestOf(delays: readonly Delay[]): Charge | undefined {
  const charges = delays
    .map((delay) => ({ delay, time: lengthOf(delay) }))
    .toSorted((a, b) => b.time - a.time);
  return charges
    .map(({ delay }) => {
      const alike = charges.filter((each) => isAlike(each.delay, delay));
      return {
        delay: { ...delay, isOpen: alike.some((each) => each.delay.isOpen) },
        time: sumOf(alike),
      };
    })
    .toSorted((a, b) => b.time - a.time)[0];
}

/** Of several disturbances, the one on the slow hop's own node or link comes first. */
function suspectsOf({ cause, cost, nodes }: Delay): Suspect[] {
  const all = disturbances(suspectsIn([cause]));
  const isOwn = ({ path, cause: action }: Suspect): boolean =>
    path.length === 1 && nodesNamed(commandOf(action)).some((node) => nodes.includes(node));
  const first = (cost === 'network' || cost === 'disk' ? all.find(isOwn) : undefined) ?? all[0];
  return first === undefined ? [] : [first, ...besides(first, all)];
}

/** Null if the operation never waited. A wait counts for each of its disturbances, from the moment of that one. */
export function dearestDelay(delays: readonly Delay[]): Dearest | null {
  const longest = longestOf(delays);
  if (longest === undefined) return null;
  const bills = new Map<number, { suspect: Suspect; charges: Charge[] }>();
  for (const delay of delays)
    for (const suspect of suspectsOf(delay)) {
      const { n, at } = suspect.cause.record;
      const bill = bills.get(n) ?? { suspect, charges: [] };
      const isHop = delay.cost === 'network' || delay.cost === 'disk';
      bill.charges.push({
        delay,
        time: delay.to - (isHop ? delay.from : Math.max(delay.from, at)),
      });
      bills.set(n, bill);
    }
  const [bill, ...lesser] = [...bills.values()].toSorted(
    (a, b) => sumOf(b.charges) - sumOf(a.charges),
  );
  const main = bill && longestOf(bill.charges.map(({ delay }) => delay));
  // A disturbance that cost little is not the reason for a long wait that has another one.
  if (bill === undefined || main === undefined || 4 * sumOf(bill.charges) < longest.time)
    return { ...longest, suspect: null, others: [] };
  const others = lesser.filter(({ charges }) => 10 * sumOf(charges) >= sumOf(bill.charges));
  return {
    ...main,
    suspect: bill.suspect,
    others: besides(
      bill.suspect,
      others.map(({ suspect }) => suspect),
    ),
  };
}
