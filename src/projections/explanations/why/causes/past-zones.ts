// Reconstructs the zones and inter-zone latencies at an earlier time, so that a “Why?” answer compares a message's
// delay with the latency that applied when it was sent.

import { geographyAfter } from '../../../../sim/cluster-after.ts';
import { firstGeography } from '../../../../sim/simulation.ts';
import type { Geography } from '../../../../sim/geography.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { during, type Query, type Interval } from '../../../topics/journal/search.ts';
import type { World } from '../../../state/world.ts';

/** Returns the `World` with the zones and latencies that it had at `at`, ignoring commands from record `n` on. */
export function withZonesAt(query: Query, at: Micros, n = Infinity): World {
  const { world } = query;
  const replay = (first: Geography, span: Interval, before: number): Geography =>
    during(query, 'command/given', span, (given) => given.n < before)
      .map(({ event }) => event.command)
      .reduce(geographyAfter, first);
  // If no command has changed the geography since `at`, replaying them returns the same object.
  const blank = { labels: {}, distances: [] };
  if (replay(blank, { from: at, to: world.at }, Infinity) === blank) return world;
  return { ...world, geography: replay(firstGeography(world.cluster), { from: 0, to: at }, n) };
}
