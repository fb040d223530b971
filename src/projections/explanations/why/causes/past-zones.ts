// Reconstructs the zones and distances of an earlier time, so that Why judges a message by the distance that applied when
// it was sent.

import { geographyAfter } from '../../../../sim/cluster-after.ts';
import { firstGeography } from '../../../../sim/simulation.ts';
import type { Geography } from '../../../../sim/geography.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { during, type Asked, type Span } from '../../../topics/journal/search.ts';
import type { World } from '../../../state/world.ts';

/** The world with the zones and distances of an earlier moment. Within that instant, only commands before record `n` count. */
export function withZonesAt(asked: Asked, at: Micros, n = Infinity): World {
  const { world } = asked;
  const after = (first: Geography, span: Span, before: number): Geography =>
    during(asked, 'command/given', span, (given) => given.n < before)
      .map(({ event }) => event.command)
      .reduce(geographyAfter, first);
  const blank = { labels: {}, distances: [] };
  if (after(blank, { from: at, to: world.at }, Infinity) === blank) return world;
  return { ...world, geography: after(firstGeography(world.cluster), { from: 0, to: at }, n) };
}
