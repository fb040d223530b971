// Finds the faulty disks and links on which a load's requests spend much of their time.

import type { NodeId } from '../../../tikv/ids.ts';
import type { SlowParts, WaitShare } from '../../state/bottleneck.ts';
import type { LoadCost } from '../../state/traffic.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';
import { storesOf } from '../cluster/selectors.ts';
import { ranked, totalShare, waitsFor } from './wait-shares.ts';

/** Faults are reported if they take this share of request time in total. Each needs a tenth of that to be named. */
export const SLOWED = 0.3;

/** The kinds of wait whose `nodes` are the two ends of a network link. */
const ON_LINKS: readonly LoadCost[] = ['network', 'answer', 'pd'];

/** Returns the waits that were spent on a slow disk or a degraded link. */
export const slowedWaits = (
  { nodes, links }: StableWorld,
  all: readonly WaitShare[],
): WaitShare[] =>
  all.filter(({ cost, nodes: [from = '', to = ''] }) =>
    cost === 'disk'
      ? nodes[from]?.diskFault.type === 'slow'
      : ON_LINKS.includes(cost) && links[linkKey(from, to)]?.changed === true,
  );

/** Returns the faulty disks and links that take up a large share of request time, even if they are not the bottleneck. */
export function slowParts(world: StableWorld, all: readonly WaitShare[]): SlowParts | null {
  const slowed = slowedWaits(world, all);
  if (totalShare(slowed) < SLOWED) return null;
  const named = (waits: readonly WaitShare[]): NodeId[][] =>
    ranked(waits, ({ nodes }) => nodes.toSorted().join(' '))
      .filter(({ share }) => share >= SLOWED / 10)
      .map(({ key }) => key)
      .toSorted()
      .map((key) => key.split(' '));
  const links = named(waitsFor(slowed, ...ON_LINKS)).map(([a = '', b = '']) => [a, b] as const);
  return { disks: named(waitsFor(slowed, 'disk')).flat(), links: withUnusedLinks(world, links) };
}

/** Adds a client's unused links if all its links to the stores are faulty, because switching stores would not help. */
function withUnusedLinks(world: StableWorld, used: SlowParts['links']): SlowParts['links'] {
  const stores = storesOf(world);
  const unused = Object.keys(world.clients)
    .filter((client) => used.some((link) => link.includes(client)))
    .filter((client) => stores.every((store) => world.links[linkKey(client, store)]?.changed))
    .flatMap((client) => stores.map((store) => [client, store] as const))
    .filter(([a, b]) => !used.some((link) => link.includes(a) && link.includes(b)));
  return [...used, ...unused];
}
