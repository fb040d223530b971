// Diagnoses the bottleneck that limits the running workloads. It averages over five seconds to smooth out random
// queuing, but ignores anything before the user's last change. It runs inside the fold (the reducer that builds
// `World`), so it produces no text and cannot use the `untilChange` cache.

import { microsOf } from '../../../tikv/config.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import {
  FULL,
  type Bottleneck,
  type RateLimit,
  type LoadVerdict,
  type TrafficReading,
} from '../../state/bottleneck.ts';
import type { StableWorld } from '../../state/world.ts';
import { storesOf, termSpans } from '../cluster/selectors.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { limitFromWaits } from './limit-from-waits.ts';
import { measureTraffic } from './measure.ts';
import { isWorking, silentStores, stalledRegions } from './outage.ts';
import { waitShares } from './wait-shares.ts';

const WINDOW_SECONDS = { least: 2, most: 5 };
/** Measurements skip this much time after a change, because the first responses belong to requests sent before it. */
const SETTLING: Micros = SECOND / 2;
/** The longest time allowed for the requests that were sent before a change to finish. */
const DRAINS_WITHIN: Micros = 3 * SECOND;
/** How long PD may take to start balancing unevenly loaded stores. Its schedulers run less often while they are idle. */
const PD_ACTS_WITHIN: Micros = 6 * SECOND;
/** The cluster keeps up if it completes this share of the requested operations. */
const KEEP_UP_SHARE = 0.95;

/** Returns when the user last changed a workload or the cluster. One-off requests do not count. */
export const lastChange = ({ deeds: actions, clients }: StableWorld): Micros =>
  Math.max(
    actions.list.findLast(({ command }) => !['request', 'outside'].includes(command.type))?.at ?? 0,
    ...Object.values(clients).map(({ load }) => load?.since ?? 0),
  );

/** Returns the current bottleneck diagnosis, or null if the user has changed something since it was made. */
export const currentVerdict = (world: StableWorld): LoadVerdict | null =>
  world.verdict !== undefined && world.verdict.held.at > lastChange(world) ? world.verdict : null;

export function bottleneckOf(world: StableWorld): Bottleneck {
  const since = Math.max(drainedAt(world), world.verdict?.outageAt ?? 0);
  const overall = readingSince(world, since);
  const limitedBy = (limit: RateLimit, reading = overall): Bottleneck => ({ ...reading, limit });
  if (world.traffic.demand.rate === 0) return limitedBy({ type: 'stopped' });
  const regions = stalledRegions(world);
  const silent = silentStores(world);
  if (regions.length + silent.length > 0) {
    // An outage keeps resetting the measurement window, so report the waits of the last second only.
    const isMeasured = lastChange(world) <= overall.at - SECOND;
    const waits = isMeasured ? waitShares(world, measureTraffic(world, 1)) : [];
    return limitedBy({ type: 'outage', regions, silent }, { ...overall, waits });
  }
  if (overall.seconds < WINDOW_SECONDS.least) return limitedBy({ type: 'measuring' });

  const movedAt = lastMove(world, overall);
  const electedAt = overall.regions.flatMap((id) => termSpans(world, id).at(-1)?.leaderFrom ?? []);
  const isMoving = movedAt > overall.at - overall.seconds * SECOND;
  if (keepsUp(overall) && movedAt < overall.at - SECOND) return limitedBy({ type: 'keeps-up' });
  // Measure only since the last replica move or election, because the leaders were different before that.
  const sinceMove = readingSince(world, Math.max(since, movedAt, ...electedAt));
  if (sinceMove.seconds < WINDOW_SECONDS.least)
    return limitedBy({ type: isMoving ? 'moving' : 'measuring' });
  if (keepsUp(sinceMove)) return limitedBy({ type: 'keeps-up' }, sinceMove);
  const limit = limitFromWaits(world, sinceMove);
  // Report uneven load only after PD has had time to balance the stores. `holds` is a store's number of replicas.
  if (limit.type === 'uneven') {
    const pause = movedAt > 0 && limit.most.holds > limit.least.holds + 1 ? longestPause(world) : 0;
    if (isMoving || (pause > 0 && overall.at - movedAt < PD_ACTS_WITHIN + pause))
      return limitedBy({ type: 'moving' });
    if (overall.at - since < PD_ACTS_WITHIN) return limitedBy({ type: 'measuring' });
  }
  // Keep measuring if no cause was found and the window is still short, or includes timeouts from before the last change.
  const timeout = sinceMove.timedOut > 0 ? microsOf(world.settings['client.rpc-timeout']) : 0;
  const hasOldTimeouts = sinceMove.at - sinceMove.seconds * SECOND < lastChange(world) + timeout;
  const isEarly =
    limit.type === 'unexplained' && (sinceMove.seconds < WINDOW_SECONDS.most || hasOldTimeouts);
  return limitedBy(isEarly ? { type: 'measuring' } : limit, sinceMove);
}

/** Returns when PD last moved a leader or replica of a busy Region, or the current time if a move is in progress. */
const lastMove = ({ pd }: StableWorld, { regions, at }: TrafficReading): Micros =>
  Math.max(
    0,
    ...[...pd.ended, ...Object.values(pd.operators)]
      .filter(({ plan }) => regions.includes(plan.regionId) && !plan.kinds.includes('split'))
      .map(({ endedAt }) => endedAt ?? at),
  );

/** Returns the longest pause between two moves that PD's store limits (moves per minute) can cause. */
const longestPause = ({ pd }: StableWorld): Micros =>
  Math.max(0, ...pd.limits.map(({ rate }) => (rate > 0 ? (60 * SECOND) / rate : 0)));

/** Returns the time of the last change, plus any extra time beyond `SETTLING` that long queues need to drain. */
function drainedAt(world: StableWorld): Micros {
  const change = lastChange(world);
  const median = world.traffic.seconds.findLast(
    ({ second }) => (second + 1) * SECOND <= change,
  )?.median;
  return change + Math.max(0, Math.min(median ?? 0, DRAINS_WITHIN) - SETTLING);
}

/** Checks whether throughput matches demand. Tolerates one missing request, which at low rates can be more than 5%. */
const keepsUp = ({ wanted, done, seconds }: TrafficReading): boolean =>
  done > 0 && (done >= wanted * KEEP_UP_SHARE || Math.round((wanted - done) * seconds) <= 1);

function readingSince(world: StableWorld, since: Micros): TrafficReading {
  const at = world.traffic.current.second * SECOND;
  const passed = Math.floor((at - since - SETTLING) / SECOND);
  const measure = measureTraffic(world, Math.max(0, Math.min(WINDOW_SECONDS.most, passed)));
  const { seconds, wanted, done, failed, skipped, timedOut, median } = measure;
  const measured = Object.values(measure.stores);
  const busy = mapRegions(world).filter(({ id }) =>
    measured.some(({ replicas }) => replicas[id]?.served),
  );
  const stores = storesOf(world).filter((store) => isWorking(world, store));
  return {
    at,
    seconds,
    wanted,
    done,
    failed,
    skipped,
    timedOut,
    median,
    waits: waitShares(world, measure),
    refused: measured.reduce((sum, { refused }) => sum + refused, 0),
    expired: measured.reduce((sum, { expired }) => sum + expired, 0),
    regions: busy.map(({ id }) => id),
    stores,
    full: stores.filter((store) => (measure.stores[store]?.busy ?? 0) >= FULL),
    idle: stores.filter((store) => busy.every((region) => !region.stores.includes(store))),
  };
}
