// Fast-forwards through intervals in which stores only count ticks. The resulting state and input keys are the same as if
// every tick had run. (determinism.md#idle-ticks) With short ticks, most inputs only increment a counter. So while
// nothing else is due, each in-memory store adds up those ticks and runs only the last one. A condition that reads `now`
// still sees every tick.

import { assert, must } from '../base/assert.ts';
import type { Micros } from '../tikv/ids.ts';
import { mergeResult } from './record-step.ts';
import type { Simulation } from './simulation.ts';

/** The longest tick interval for which skipping pays off. Longer ticks almost always have other inputs between them. */
const DENSE_TICK_MS = 5;
/** A shorter interval has too few ticks to be worth skipping. */
const SHORTEST_SKIP: Micros = 3000;

export const hasDenseTicks = ({ settings }: Simulation): boolean =>
  settings['raftstore.raft-base-tick-interval'] <= DENSE_TICK_MS;

/** Skips idle ticks from `from` (the next input's time) until just short of `before`. Returns whether it skipped any. */
export function passIdleTicks(sim: Simulation, from: Micros, before: Micros): boolean {
  const earliest = from + SHORTEST_SKIP;
  let end = Math.min(before, sim.network.nextKey()?.[0] ?? before);
  for (const { next, host } of sim.nodeList) {
    if (end < earliest) return false;
    if (next !== null && next[0] < end) end = Math.min(end, host?.idle?.until() ?? next[0]);
  }
  if (end < earliest) return false;
  for (const node of sim.nodeList) {
    if (node.next === null || node.next[0] >= end) continue;
    const result = must(node.host?.idle, 'a host that ticks idly').pass(end);
    assert(result.last !== null && result.steps.length === 0, 'an idle tick leaves no record');
    sim.ranTo(result.last);
    mergeResult(sim, node, result);
  }
  return true;
}
