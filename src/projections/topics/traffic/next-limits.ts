// Finds the limits that come after the current bottleneck, since removing it gains little while they remain.

import type { NodeId } from '../../../tikv/ids.ts';
import type { Bottleneck, RateLimit, SlowParts } from '../../state/bottleneck.ts';
import type { StableWorld } from '../../state/world.ts';
import { keyPatternOf, NEARLY_FULL, QUEUED } from './limit-from-waits.ts';
import { measureTraffic } from './measure.ts';
import { slowParts } from './slow-parts.ts';
import { totalShare, waitsFor } from './wait-shares.ts';

export interface NextLimits {
  /** The stores whose CPUs are close to saturation. */
  readonly processors: readonly NodeId[];
  /** Whether writes to the workload's single key are already queuing for its latch. */
  readonly isLatchBusy: boolean;
  /** Whether clients also lose significant time because a store's queue rejects their requests. */
  readonly isQueueShort: boolean;
  /** The slow disks and links that hold up writes at a contended latch, or cause timeouts on top of a full queue. */
  readonly faults: SlowParts | null;
}

/** At this share of request time, on average more than one of a client's 32 concurrent requests waits for the latch. */
const LATCH_BUSY = 0.04;

const NON_CPU_LIMITS: readonly RateLimit['type'][] = [
  'latch',
  'short-queue',
  'slowed',
  'round-trips',
];

export function nextLimits(world: StableWorld, bottleneck: Bottleneck): NextLimits {
  const { limit, waits, stores, seconds, timedOut, done } = bottleneck;
  const measured = measureTraffic(world, seconds).stores;
  const isLatch = limit.type === 'latch';
  const mayHideFaults = isLatch || (limit.type !== 'slowed' && timedOut > done);
  return {
    processors: NON_CPU_LIMITS.includes(limit.type)
      ? stores.filter((store) => (measured[store]?.busy ?? 0) >= NEARLY_FULL)
      : [],
    isLatchBusy:
      !isLatch &&
      keyPatternOf(world) === 'one' &&
      totalShare(waitsFor(waits, 'latch')) >= LATCH_BUSY,
    isQueueShort: limit.type === 'slowed' && totalShare(waitsFor(waits, 'room')) >= QUEUED,
    faults: mayHideFaults ? (slowParts(world, waits) ?? slowCommits(world, bottleneck)) : null,
  };
}

/**
 * Looks for slow disks and links in the replication waits only. If few writes reach replication, those waits are too
 * small a share of the total to stand out.
 */
function slowCommits(world: StableWorld, { waits, stores }: Bottleneck): SlowParts | null {
  const replication = waitsFor(waits, 'disk', 'network').filter(({ nodes }) =>
    nodes.every((node) => stores.includes(node)),
  );
  const total = totalShare(replication);
  return slowParts(
    world,
    replication.map((wait) => ({ ...wait, share: wait.share / total })),
  );
}
