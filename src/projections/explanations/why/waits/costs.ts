// Finds the wait that cost an operation the most time, and the fault or other command behind it.

import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import { lengthOf, timeOf, within } from '../../../topics/trace/spans.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { blameAmong, blameOn, type Blame } from '../blame/blame.ts';
import type { Cause } from '../answer/cause.ts';
import type { Delay } from './delays.ts';
import { awaitedKey, isHop, longestFirst } from './path-segments.ts';
import {
  otherSuspects,
  commandOfCause,
  disturbances,
  isFault,
  isWork,
  nodesNamed,
} from '../blame/suspects.ts';
import type { Suspect } from '../blame/suspects.ts';
import { treeOf } from '../answer/chain.ts';

interface CostliestDelay {
  /** The longest wait of the kind that took the most time, and that kind's total time. */
  readonly delay: Delay;
  readonly time: Micros;
  /** The disturbances behind the waits, costliest first. Empty if none explains this wait. */
  readonly suspects: readonly Suspect[];
}

/** Groups the items by key, and sorts the groups by total time, longest first. */
export function groupByTime<Item extends Pick<Delay, 'from' | 'to'>>(
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
): [Item, ...Item[]][] {
  const groups = new Map<unknown, [Item, ...Item[]]>();
  for (const item of items)
    if (groups.get(keyOf(item))?.push(item) === undefined) groups.set(keyOf(item), [item]);
  return [...groups.values()].toSorted((a, b) => timeOf(b) - timeOf(a));
}

function longestOf(delays: readonly Delay[], suspects: readonly Suspect[]): CostliestDelay | null {
  const [alike = []] = groupByTime(delays, awaitedKey);
  const [delay] = longestFirst(alike);
  const isOpen = alike.some((each) => each.isOpen);
  return delay ? { delay: { ...delay, isOpen }, time: timeOf(alike), suspects } : null;
}

/** Lists the disturbances behind a delay. One on the slow hop's own node or link comes first. */
function suspectsOf(delay: Delay): Suspect[] {
  // A command that is not a fault explains a wait for another request only if it delayed that request for at least half
  // as long. The same applies to each wait in between.
  const isSlight = ({ path, cause }: Suspect): boolean =>
    !isFault(commandOfCause(cause)) &&
    path.some(({ took = Infinity }, i) =>
      path.slice(0, i).some((outer) => 2 * took < (outer.took ?? 0)),
    );
  const all = disturbances(treeOf([delay.cause]).filter((each) => !isSlight(each)));
  const isOwn = ({ path, cause }: Suspect): boolean =>
    path.length === 1 &&
    nodesNamed(commandOfCause(cause)).some((node) => delay.nodes.includes(node));
  const first = (isHop(delay) ? all.find(isOwn) : undefined) ?? all[0];
  return first === undefined ? [] : [first, ...otherSuspects(first, all)];
}

/** Returns the costliest wait, with its blame and the fault responsible, or null if the operation never waited. */
export function costliestDelay(query: Query, delays: readonly Delay[], called: RegionId | null) {
  const costliest = attributeDelays(delays);
  if (costliest === null) return null;
  const { delay, suspects } = costliest;
  const [suspect, ...others] = suspects;
  const region = delay.gap?.region ?? called;
  if (suspect)
    return { ...costliest, blame: blameOn(query, suspect, others, region), fault: suspect };
  const { rivals, ...own } = ofOneRival(query, delays, costliest, region);
  const found = ordinaryBlame(query, own.delay.cause, region);
  const blame = found && {
    ...found,
    reason: { ...found.reason, more: found.reason.more + rivals },
  };
  const fault = blame && isFault(commandOfCause(blame.suspect.cause)) ? blame.suspect : null;
  // A fault that was found behind this one wait does not explain the others of its kind.
  return { ...own, blame, fault, time: fault ? lengthOf(own.delay) : own.time };
}

/**
 * An operation can lose to several transactions in turn, or wait for one key under several holders. This narrows such
 * waits down to those behind the command that cost the most, and counts the other commands as `rivals`.
 */
function ofOneRival(
  query: Query,
  delays: readonly Delay[],
  costliest: CostliestDelay,
  region: RegionId | null,
): CostliestDelay & { readonly rivals: number } {
  const { delay, suspects } = costliest;
  if (delay.cost !== 'conflict' && delay.cost !== 'lock') return { ...costliest, rivals: 0 };
  const alike = delays.filter((each) => awaitedKey(each) === awaitedKey(delay));
  const [most = [], ...others] = groupByTime(
    alike,
    ({ cause }) => ordinaryBlame(query, cause, region)?.suspect.cause.record.n,
  );
  return { ...(longestOf(most, suspects) ?? costliest), rivals: others.length };
}

/** Blames a wait that has no disturbance behind it on another request, a setting, a PD operator, or chance. */
export function ordinaryBlame(query: Query, wait: Cause, region: number | null): Blame | null {
  const direct = wait.because().filter((each) => isWork(commandOfCause(each)));
  return blameAmong(query, [direct.length > 0 ? { ...wait, because: () => direct } : wait], region);
}

/** Attributes each wait to all of its disturbances, counting from the time of each disturbance. */
function attributeDelays(delays: readonly Delay[]): CostliestDelay | null {
  const longest = longestOf(delays, []);
  const charges = delays.flatMap((delay) =>
    suspectsOf(delay).map((suspect) => {
      const from = isHop(delay) ? delay.from : Math.max(delay.from, suspect.cause.record.at);
      return { suspect, delay, from, to: delay.to };
    }),
  );
  const [topCharges, ...lesser] = groupByTime(charges, ({ suspect }) => suspect.cause.record.n);
  if (longest === null || topCharges === undefined) return longest;
  const [{ suspect }] = topCharges;
  const waits = topCharges.map(({ delay }) => delay);
  // A fault that cost little does not explain a long wait that has another cause. A command that is not a fault must cost
  // the most.
  const weight = isFault(commandOfCause(suspect.cause)) ? 4 * timeOf(topCharges) : timeOf(waits);
  // A discarded attempt does not compete with the waits that it contains.
  const shared = longest.delay.cost === 'conflict' ? timeOf(within(waits, longest.delay)) : 0;
  if (weight < longest.time - shared) return longest;
  const others = lesser.filter((each) => 10 * timeOf(each) >= timeOf(topCharges));
  const rest = others.map(([charge]) => charge.suspect);
  return longestOf(waits, [suspect, ...otherSuspects(suspect, rest)]);
}
