// Smooths the diagnosis of what limits the traffic (the `verdict`), so that it stays on screen long enough to read.
// Changes of diagnosis are added to the activity list.

import { equalPlain } from '../../base/plain.ts';
import { newestItem } from '../state/activity.ts';
import { lateRate, type Bottleneck } from '../state/bottleneck.ts';
import type { Writable } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';
import { bottleneckOf, currentVerdict, lastChange } from '../topics/traffic/bottleneck.ts';
import { shareOf } from '../topics/traffic/limit-from-waits.ts';
import { trafficLoad } from '../topics/traffic/loads.ts';
import { slowParts } from '../topics/traffic/slow-parts.ts';
import { putActivity } from './fold-activity.ts';

/** The displayed diagnosis (`held`) is replaced after measurements disagree with it for this many seconds in a row. */
const MAX_DISAGREEMENTS = 4;
/** A rate within this fraction of the displayed one does not count as a change. */
const DRIFT = 0.1;

const isConclusive = ({ limit: { type } }: Bottleneck): boolean =>
  type !== 'measuring' && type !== 'moving' && type !== 'outage';

const comparedParts = (world: World, diagnosis: Bottleneck): unknown[] => [
  diagnosis.limit,
  diagnosis.idle,
  diagnosis.refused > 0,
  diagnosis.failed > 0,
  lateRate(diagnosis) > 0,
  slowParts(world, diagnosis.waits) !== null,
];

/**
 * Keeps a diagnosis naming the same stores for as long as it holds, because equally busy stores take turns being the
 * busiest.
 */
function stabilized(world: World, { limit, idle }: Bottleneck, fresh: Bottleneck): Bottleneck {
  // The last Region in key order stays the bottleneck wherever PD moves it.
  if (limit.type === 'last-region' && fresh.limit.type === 'moving')
    return { ...fresh, limit, idle };
  if (limit.type !== 'uneven' || fresh.limit.type !== 'uneven') return fresh;
  const { most, least } = limit;
  const stillHolds =
    fresh.full.includes(most.store) &&
    !fresh.full.includes(least.store) &&
    [most, least].every((share) => equalPlain(share, shareOf(world, fresh, share.store)));
  return stillHolds ? { ...fresh, limit } : fresh;
}

/** Updates the displayed traffic diagnosis. Called at the end of each second. */
export function foldVerdict(world: Writable<World>): void {
  if (trafficLoad(world) === null) return;
  const fresh = bottleneckOf(world);
  const old = world.verdict;
  const outageAt = fresh.limit.type === 'outage' ? fresh.at : (old?.outageAt ?? 0);
  const current = currentVerdict(world);
  if (current !== null && isConclusive(current.held)) {
    const { held } = current;
    const next = stabilized(world, held, fresh);
    // Replace the diagnosis immediately once PD starts moving load to fix the bottleneck.
    const isOutdated = next.limit.type === 'moving' && held.limit.type !== 'keeps-up';
    const agrees =
      equalPlain(comparedParts(world, held), comparedParts(world, next)) &&
      Math.abs(fresh.done - held.done) <= DRIFT * held.done;
    const doubts = agrees ? 0 : current.doubts + 1;
    if (doubts < MAX_DISAGREEMENTS && !isOutdated)
      return void (world.verdict = { ...current, doubts, outageAt });
  }
  const last = old?.last ?? null;
  const lastAtSameRate = last?.wanted === world.traffic.demand.rate ? last : null;
  const before = current ? current.before : lastAtSameRate;
  world.verdict = {
    held: fresh,
    doubts: 0,
    outageAt,
    before,
    last: isConclusive(fresh) ? fresh : last,
  };
  if (isConclusive(fresh) || fresh.limit.type === 'outage') noteChangeOfLimit(world, fresh);
}

function noteChangeOfLimit(world: World, { at, limit: { type }, full, stores }: Bottleneck): void {
  const isBehind = type !== 'keeps-up';
  const isAll = full.length === stores.length;
  const earlier = newestItem(world.history, 'traffic');
  // While the cluster stays overloaded, report a new bottleneck only if the user acted since the last report.
  const hasChanged =
    isBehind !== (earlier?.isBehind ?? false) ||
    (isBehind &&
      earlier !== undefined &&
      earlier.at <= lastChange(world) &&
      full.length > 0 &&
      !equalPlain(full, earlier.full));
  if (hasChanged) putActivity(world, at, { type: 'traffic', isBehind, full, isAll });
}
