// Looks up the zones that nodes are in, and the latency between zones.

import { zoneIn, zoneTiming, spans, type LinkTiming } from '../../../sim/geography.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { defaultTiming, type StableWorld } from '../../state/world.ts';
import type { LinkState } from '../../state/cluster.ts';

export const zoneOf = (world: StableWorld, node: NodeId): string | null =>
  zoneIn(world.geography, node);

export const nodesIn = (world: StableWorld, zone: string | null): NodeId[] =>
  Object.keys(world.nodes).filter((node) => zoneOf(world, node) === zone);

/** Returns the zone names, ordered by each zone's first node. */
export const zoneNames = (world: StableWorld): string[] => [
  ...new Set(Object.keys(world.nodes).flatMap((node) => zoneOf(world, node) ?? [])),
];

export const timingBetween = (world: StableWorld, a: string | null, b: string | null): LinkTiming =>
  zoneTiming(world.geography, a, b) ?? defaultTiming(world);

/** Returns the longest time that a message can take on any healthy link. */
export function maxLatency(world: StableWorld): Micros {
  const zones = zoneNames(world);
  const timings = zones.flatMap((a) => [...zones, null].map((b) => timingBetween(world, a, b)));
  return Math.max(
    ...[defaultTiming(world), ...timings].map(({ latency, jitter }) => latency + jitter),
  );
}

/** Returns every link between the two zones, in both directions. */
export const linksBetween = (world: StableWorld, a: string, b: string | null): LinkState[] =>
  Object.values(world.links).filter(({ from, to }) =>
    spans({ a, b }, zoneOf(world, from), zoneOf(world, to)),
  );

export function areCutApart(world: StableWorld, a: string | null, b: string | null): boolean {
  if (a === null) return b !== null && areCutApart(world, b, a);
  return a !== b && linksBetween(world, a, b).every(({ cut }) => cut);
}
