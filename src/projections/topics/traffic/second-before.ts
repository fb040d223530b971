// Finds the traffic figures that belong to a moment.

import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { TrafficSecond } from '../../state/traffic.ts';
import type { World } from '../../state/world.ts';

/** Returns the last whole second of traffic before `at`, or null once the load has ended. */
export function secondBefore({ traffic }: World, at: Micros): TrafficSecond | null {
  const last = traffic.seconds.findLast(({ second }) => (second + 1) * SECOND <= at);
  return last !== undefined && at < (last.second + 3) * SECOND ? last : null;
}
