// Smooths the traffic diagnosis so that it stays on screen long enough to read, and adds its changes to the activity
// list.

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

/** A conclusive diagnosis is replaced after this many seconds of different ones. */
const DOUBTS_MAX = 4;
/** A rate within this fraction of the displayed one does not count as a change. */
const DRIFT = 0.1;

const isConclusive = ({ limit: { type } }: Bottleneck): boolean =>
  type !== 'measuring' && type !== 'moving' && type !== 'outage';

const gist = (world: World, diagnosis: Bottleneck): unknown[] => [
  diagnosis.limit,
  diagnosis.idle,
  diagnosis.refused > 0,
  diagnosis.failed > 0,
  lateRate(diagnosis) > 0,
  slowParts(world, diagnosis.waits) !== null,
];

/** Equally busy stores take turns being the busiest, so keep the displayed ones as long as the text about them is true. */
function stabilized(world: World, { limit, idle }: Bottleneck, fresh: Bottleneck): Bottleneck {
  // The last Region stays the bottleneck wherever PD moves it.
  if (limit.type === 'last-region' && fresh.limit.type === 'moving')
    return { ...fresh, limit, idle };
  if (limit.type !== 'uneven' || fresh.limit.type !== 'uneven') return fresh;
  const { most, least } = limit;
  const isStill =
    fresh.full.includes(most.store) &&
    !fresh.full.includes(least.store) &&
    [most, least].every((share) => equalPlain(share, shareOf(world, fresh, share.store)));
  return isStill ? { ...fresh, limit } : fresh;
}

/** Call this when a second has ended. */
export function foldVerdict(world: Writable<World>): void {
  if (trafficLoad(world) === null) return;
  const fresh = bottleneckOf(world);
  const old = world.verdict;
  const outageAt = fresh.limit.type === 'outage' ? fresh.at : (old?.outageAt ?? 0);
  const current = currentVerdict(world);
  if (current !== null && isConclusive(current.held)) {
    const { held } = current;
    const next = stabilized(world, held, fresh);
    // A bottleneck is outdated once PD has begun to work on it.
    const isOutdated = next.limit.type === 'moving' && held.limit.type !== 'keeps-up';
    const agrees =
      equalPlain(gist(world, held), gist(world, next)) &&
      Math.abs(fresh.done - held.done) <= DRIFT * held.done;
    const doubts = agrees ? 0 : current.doubts + 1;
    if (doubts < DOUBTS_MAX && !isOutdated)
      return void (world.verdict = { ...current, doubts, outageAt });
  }
  const last = old?.last ?? null;
  const before = current
    ? current.before
    : last?.wanted === world.traffic.demand.rate
      ? last
      : null;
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
  // While the cluster stays behind, a different bottleneck is reported only after a change by the user.
  const hasChanged =
    isBehind !== (earlier?.isBehind ?? false) ||
    (isBehind &&
      earlier !== undefined &&
      earlier.at <= lastChange(world) &&
      full.length > 0 &&
      !equalPlain(full, earlier.full));
  if (hasChanged) putActivity(world, at, { type: 'traffic', isBehind, full, isAll });
}
