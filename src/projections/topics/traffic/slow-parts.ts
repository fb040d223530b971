// Finds the faulty disks and links on which a load's requests spend much of their time.

import type { NodeId } from '../../../tikv/ids.ts';
import type { SlowParts, WaitShare } from '../../state/bottleneck.ts';
import type { LoadCost } from '../../state/traffic.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';
import { storesOf } from '../cluster/selectors.ts';
import { ranked, totalShare, waitsFor } from './wait-shares.ts';

/** Faults are reported if together they take this share of the time. Each must take at least a tenth of that share. */
export const SLOWED = 0.3;

/** These waits name the two ends of a link. */
const ON_LINKS: readonly LoadCost[] = ['network', 'answer', 'pd'];

/** The waits for a slow disk, or on a link that a fault has changed. */
export const slowedWaits = (
  { nodes, links }: StableWorld,
  all: readonly WaitShare[],
): WaitShare[] =>
  all.filter(({ cost, nodes: [from = '', to = ''] }) =>
    cost === 'disk'
      ? nodes[from]?.diskFault.type === 'slow'
      : ON_LINKS.includes(cost) && links[linkKey(from, to)]?.changed === true,
  );

/** The faulty disks and links that take much of the time, whether or not they are the limit. */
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

/** If all of a client's links to the stores are faulty, it would hit the fault on whichever one it uses next. */
function withUnusedLinks(world: StableWorld, used: SlowParts['links']): SlowParts['links'] {
  const stores = storesOf(world);
  const unused = Object.keys(world.clients)
    .filter((client) => used.some((link) => link.includes(client)))
    .filter((client) => stores.every((store) => world.links[linkKey(client, store)]?.changed))
    .flatMap((client) => stores.map((store) => [client, store] as const))
    .filter(([a, b]) => !used.some((link) => link.includes(a) && link.includes(b)));
  return [...used, ...unused];
}
