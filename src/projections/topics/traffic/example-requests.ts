// Finds the requests that serve as examples of a load: a typical one and a slow one.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { SECOND } from '../../../tikv/ids.ts';
import type { TrafficSecond } from '../../state/traffic.ts';
import { during, type Query } from '../journal/search.ts';
import { lifetimeOf } from '../trace/critical-path.ts';
import { MEASURED_SECONDS, typicalRequestTime } from './loads.ts';

/** Returns the request whose duration is shown as the typical time, or null if none is on record. */
export function typicalRequest(query: Query): number | null {
  const { world } = query;
  const last = world.traffic.seconds.findLast(({ done }) => done > 0);
  if (last === undefined) return null;
  const time = typicalRequestTime(world) ?? last.median;
  const to = (last.second + 1) * SECOND;
  const span = { from: to - MEASURED_SECONDS.most * SECOND, to };
  const ends = during(query, 'client/op-ended', span, ({ event }) => isLoadOp(event.op));
  const typical = ends.findLast(
    ({ at, event }) =>
      event.outcome.status === 'ok' && lifetimeOf(query, event.op)?.started.at === at - (time ?? 0),
  );
  return typical?.event.op ?? null;
}

/** Returns the slowest second whose slowest request can still be traced, or null if there is none. */
export function slowestSecond(query: Query): TrafficSecond | null {
  const { world, records } = query;
  // Looking for a request that is no longer kept would search the whole journal, so skip the seconds before it begins.
  const keptFrom = records.numbered(records.completeFrom)?.at ?? 0;
  return (
    world.traffic.seconds
      .filter(({ second }) => (second + 1) * SECOND > keptFrom)
      .toSorted((a, b) => (a.p99 ?? 0) - (b.p99 ?? 0))
      .findLast(({ slowest }) => slowest !== null && lifetimeOf(query, slowest) !== null) ?? null
  );
}
