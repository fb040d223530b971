// Aggregates the last few seconds of samples into the share of operation time spent on each wait.

import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { FULL, type WaitShare } from '../../state/bottleneck.ts';
import type { LoadCost, RegionSamples } from '../../state/traffic.ts';
import type { StableWorld } from '../../state/world.ts';
import { leaderOf } from '../cluster/selectors.ts';
import type { TrafficMeasure } from './measure.ts';

/** A Region counts only if clients hit their request limit on it at least this often, relative to the worst Region. */
const MIN_LIMIT_RATIO = 0.25;

/**
 * Returns where request time went in the measured seconds, largest share first. If some Regions force
 * clients to skip requests, only those are counted, because the others are keeping up. A Region whose leader is on a full
 * store always counts, since it is only chance which of that store's Regions reach their limit in a few seconds.
 */
export function waitShares(world: StableWorld, { seconds, stores }: TrafficMeasure): WaitShare[] {
  const { recent } = world.traffic;
  const byRegion = new Map<RegionId, RegionSamples[]>();
  for (const { samples } of recent.slice(Math.max(0, recent.length - seconds)))
    for (const [id, ofRegion] of Object.entries(samples))
      byRegion.set(Number(id), [...(byRegion.get(Number(id)) ?? []), ofRegion]);
  const atLimit = (samples: readonly RegionSamples[]): number =>
    samples.reduce((sum, each) => sum + each.atLimit, 0);
  const worst = Math.max(0, ...[...byRegion.values()].map(atLimit));

  const parts = new Map<string, WaitShare>();
  let total = 0;
  for (const [region, samples] of byRegion) {
    const isLeaderFull = (stores[leaderOf(world, region)?.store ?? '']?.busy ?? 0) >= FULL;
    if (!isLeaderFull && atLimit(samples) < worst * MIN_LIMIT_RATIO) continue;
    for (const [place, wait] of samples.flatMap(({ waits }) => Object.entries(waits))) {
      const { cost, nodes, weight } = wait;
      const key = `${region} ${place}`;
      parts.set(key, { cost, nodes, region, share: weight + (parts.get(key)?.share ?? 0) });
      total += weight;
    }
  }
  return [...parts.values()]
    .filter(({ share }) => share > 0)
    .map((part) => ({ ...part, share: part.share / total }))
    .toSorted((a, b) => b.share - a.share);
}

export const totalShare = (waits: readonly WaitShare[]): number =>
  waits.reduce((sum, { share }) => sum + share, 0);

export const waitsFor = (waits: readonly WaitShare[], ...costs: readonly LoadCost[]): WaitShare[] =>
  waits.filter(({ cost }) => costs.includes(cost));

export const waitsAt = (waits: readonly WaitShare[], ...nodes: readonly NodeId[]): WaitShare[] =>
  waits.filter((wait) => wait.nodes.some((node) => nodes.includes(node)));

/** Groups the waits by `keyOf`, and returns each key with its total share, largest first. */
export function ranked<Key>(
  waits: readonly WaitShare[],
  keyOf: (wait: WaitShare) => Key,
): { readonly key: Key; readonly share: number }[] {
  const shares = new Map<Key, number>();
  for (const wait of waits) shares.set(keyOf(wait), (shares.get(keyOf(wait)) ?? 0) + wait.share);
  return [...shares].map(([key, share]) => ({ key, share })).toSorted((a, b) => b.share - a.share);
}
