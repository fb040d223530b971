// Finds the next limits behind the current bottleneck. Removing the bottleneck gains little while they remain, so the
// diagnosis names them too.

import type { NodeId } from '../../../tikv/ids.ts';
import type { Bottleneck, RateLimit, SlowParts } from '../../state/bottleneck.ts';
import type { StableWorld } from '../../state/world.ts';
import { keyPatternOf, NEARLY_FULL, QUEUED } from './limit-from-waits.ts';
import { measureTraffic } from './measure.ts';
import { slowParts } from './slow-parts.ts';
import { totalShare, waitsFor } from './wait-shares.ts';

export interface NextLimits {
  /** The stores whose processors would be full if requests came any faster. */
  readonly processors: readonly NodeId[];
  /** Whether writes to the load's one key already wait for its latch. */
  readonly isLatchBusy: boolean;
  /** Whether clients also lose significant time to a queue that rejects them. */
  readonly isQueueShort: boolean;
  /** The faults that slow down the writes at a full latch, or that add to the timeouts behind a full queue. */
  readonly faults: SlowParts | null;
}

/** With this share of the time, more than one of a client's 32 open requests waits for the latch on average. */
const LATCH_BUSY = 0.04;

const NOT_PROCESSORS: readonly RateLimit['type'][] = [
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
    processors: NOT_PROCESSORS.includes(limit.type)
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

/** Few writes get as far as replication, so those waits are a small share of the time and are evaluated separately. */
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
