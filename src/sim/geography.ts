// Tracks each node's zone and the latency between zones. The network and the state derived from the journal both use
// these functions, so moving a node to another zone does not need an event for each link.

import { equalPlain } from '../base/plain.ts';
import { microsOf, type Settings } from '../tikv/config.ts';
import { storeNode, parseNodeId, type Micros, type NodeId } from '../tikv/ids.ts';
import type { StoreInfo, StoreLabel } from '../tikv/pd/message.ts';

/** A message takes `latency` ± `jitter`. */
export interface LinkTiming {
  readonly latency: Micros;
  readonly jitter: Micros;
}

/** The timing between two zones in both directions, or within a zone if `a` and `b` are the same. */
export interface ZoneDistance {
  readonly a: string;
  /** The other zone, or null for nodes that have no zone. */
  readonly b: string | null;
  /** The latency between the zones, or null to use the cluster's default. */
  readonly timing: LinkTiming | null;
}

export interface Geography {
  readonly labels: Readonly<Record<NodeId, readonly StoreLabel[]>>;
  readonly distances: readonly ZoneDistance[];
}

export const DISTANCES_MAX = 200;

export const zoneIn = ({ labels }: Geography, node: NodeId): string | null =>
  labels[node]?.find(({ key }) => key === 'zone')?.value ?? null;

/** Whether `distance` is the entry for zones `a` and `b`, in either order. */
export const spans = (
  distance: Pick<ZoneDistance, 'a' | 'b'>,
  a: string | null,
  b: string | null,
): boolean => (distance.a === a && distance.b === b) || (distance.a === b && distance.b === a);

export const zoneTiming = (
  { distances }: Geography,
  a: string | null,
  b: string | null,
): LinkTiming | null => distances.find((distance) => spans(distance, a, b))?.timing ?? null;

export const linkTiming = (geography: Geography, from: NodeId, to: NodeId): LinkTiming | null =>
  zoneTiming(geography, zoneIn(geography, from), zoneIn(geography, to));

export const defaultTimingOf = (settings: Settings): LinkTiming => ({
  latency: microsOf(settings['network.latency']),
  jitter: microsOf(settings['network.jitter']),
});

export const sameTiming = (a: LinkTiming, b: LinkTiming): boolean =>
  a.latency === b.latency && a.jitter === b.jitter;

export function withDistance(geography: Geography, { a, b, timing }: ZoneDistance): Geography {
  const others = geography.distances.filter((distance) => !spans(distance, a, b));
  return { ...geography, distances: timing === null ? others : [...others, { a, b, timing }] };
}

export const withLabels = (
  geography: Geography,
  node: NodeId,
  labels: readonly StoreLabel[],
): Geography =>
  equalPlain(geography.labels[node] ?? [], labels)
    ? geography
    : { ...geography, labels: { ...geography.labels, [node]: labels } };

/** Updates a store's zone from its labels in PD. An empty list is ignored, because PD registers a store before its labels. */
export const withStore = (
  geography: Geography,
  { id, labels }: Pick<StoreInfo, 'id' | 'labels'>,
): Geography => (labels.length === 0 ? geography : withLabels(geography, storeNode(id), labels));

/** The default zones, each with its latency from the first zone in microseconds. They lie on a straight line. */
const FIRST_ZONES = [
  ['west', 0],
  ['central', 20_000],
  ['east', 80_000],
] as const;
export const WITHIN_ZONE: Micros = 1000;

/** Assigns the nodes of each kind to the zones round-robin, so that the first Region has a replica in each. */
export function spreadOver(count: number, nodes: readonly NodeId[]): Geography {
  const zones = FIRST_ZONES.slice(0, count);
  const labels = nodes.map((node) => {
    const [value] = zones[((parseNodeId(node)?.number ?? 1) - 1) % count] ?? FIRST_ZONES[0];
    return [node, [{ key: 'zone', value }]];
  });
  const distances = zones.flatMap(([a, aOffset], i) =>
    zones.slice(i).map(([b, bOffset]) => ({
      a,
      b,
      timing: { latency: bOffset - aOffset || WITHIN_ZONE, jitter: 0 },
    })),
  );
  return { labels: Object.fromEntries(labels), distances };
}
