// Keeps the labels of plain writes' versions whole numbers, by marking the timestamps whose positions they share.

import { own } from '../state/copy-on-write.ts';
import type { IssuedTimestamp } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';

/** A plain write's timestamp is among this many of the newest, unless the write was held up for very long. */
const RECENT_TIMESTAMPS = 64;

/** Gives a plain write's commit the position of the timestamp just below it, so that its label is a whole number. */
export function sharePosition(
  world: World,
  isBelow: (issued: IssuedTimestamp) => boolean | undefined,
): void {
  const { given } = world.transactions;
  for (let i = given.length - 1; i >= Math.max(0, given.length - RECENT_TIMESTAMPS); i--) {
    const issued = given[i]!;
    if (!isBelow(issued)) continue;
    own(world, own(world, world, 'transactions'), 'given')[i] = { ...issued, isPlainWrite: true };
    return;
  }
}
