// One window of virtual time: every node runs its inputs in [from, until), side by side where hosts are threads, and
// everything of the window — arrivals, steps, losses — is merged in key order.

import { assert } from '../base/assert.ts';
import { HostDied, type Arrival, type RunResult } from './host.ts';
import { compareKeys, type InputKey } from './key.ts';
import { crash } from './node-lifecycle.ts';
import { isFor, mergeFlight, mergeEnd, mergeStep } from './merge.ts';
import { arrivalOf, type Flight } from './network.ts';
import type { Simulation, WorldNode } from './simulation.ts';

/** What a node answered, and how many of its steps are merged. Its end, if it has one, comes after the last step. */
interface Answer {
  readonly node: WorldNode;
  readonly result: RunResult;
  merged: number;
  /** The key of what is merged next; undefined: all is merged. */
  next: InputKey | undefined;
}

interface Window {
  readonly from: InputKey;
  readonly until: InputKey;
  readonly flights: readonly Flight[];
  readonly answers: Answer[];
  readonly died: HostDied[];
}

/**
 * Runs the window; afterwards the journal has all of it. `until` is at most one lookahead after `from`. Null: every node
 * answered at once, and it is done.
 */
export function runWindow(sim: Simulation, from: InputKey, until: InputKey): Promise<void> | null {
  const window: Window = { from, until, flights: sim.network.due(until), answers: [], died: [] };
  const running: Promise<void>[] = [];
  for (const node of sim.nodes.values()) {
    const asked = ask(node, window);
    if (asked !== null) running.push(asked);
  }
  if (running.length + window.died.length > 0) return mergeLater(sim, window, running);
  merge(sim, window);
  return null;
}

async function mergeLater(
  sim: Simulation,
  window: Window,
  running: readonly Promise<void>[],
): Promise<void> {
  await Promise.all(running);
  for (const death of window.died) await crash(sim, window.from, death);
  merge(sim, window);
}

/** Asks one node for its part of the window; null where it has none or has answered already. */
function ask(node: WorldNode, window: Window): Promise<void> | null {
  const { from, until, flights, answers } = window;
  if (node.host === null) return null;
  const arrivals: Arrival[] = [];
  if (node.status === 'up')
    for (const flight of flights)
      if (flight.reason === null && isFor(node, flight)) arrivals.push(arrivalOf(flight));
  const own = node.next !== null && compareKeys(node.next, until) < 0;
  if (arrivals.length === 0 && !own) return null;
  try {
    const result = node.host.run({ type: 'window', from, until, arrivals });
    if (result instanceof Promise)
      return result.then(
        (late) => void answers.push(answerOf(node, late)),
        (error: unknown) => noteDeath(window, error),
      );
    answers.push(answerOf(node, result));
  } catch (error) {
    noteDeath(window, error);
  }
  return null;
}

function noteDeath(window: Window, error: unknown): void {
  if (!(error instanceof HostDied)) throw error;
  window.died.push(error);
}

/** Flights and each node's steps are in key order already. A flight comes before the step that takes it in. */
function merge(sim: Simulation, { flights, until, answers }: Window): void {
  for (const { node, result } of answers) {
    node.next = result.next;
    node.nextRecord = result.nextRecord;
    if (result.last !== null) sim.ranTo(result.last);
  }
  for (let landed = 0; ;) {
    let key = flights[landed]?.key;
    let first: Answer | null = null;
    for (const answer of answers) {
      const { next } = answer;
      if (next === undefined || (key !== undefined && compareKeys(next, key) >= 0)) continue;
      key = next;
      first = answer;
    }
    loseBefore(sim, key ?? until);
    if (key === undefined) return;
    if (first === null) mergeFlight(sim, flights[landed++] as Flight);
    else mergeNext(sim, first);
  }
}

const answerOf = (node: WorldNode, result: RunResult): Answer => ({
  node,
  result,
  merged: 0,
  next: keyAt(result, 0),
});

function keyAt({ steps, end }: RunResult, merged: number): InputKey | undefined {
  if (merged < steps.length) return steps[merged]?.key;
  return merged === steps.length ? end?.key : undefined;
}

function mergeNext(sim: Simulation, answer: Answer): void {
  const { node, result } = answer;
  const step = result.steps[answer.merged++];
  answer.next = keyAt(result, answer.merged);
  if (step !== undefined) mergeStep(sim, node, step);
  else if (result.end !== null) mergeEnd(sim, node, result.end);
}

/** Losses that were decided inside the window take their place in it. */
function loseBefore(sim: Simulation, until: InputKey): void {
  const next = sim.network.nextKey();
  if (next === null || compareKeys(next, until) >= 0) return;
  for (const flight of sim.network.due(until)) {
    assert(flight.reason !== null, 'a message arrives at the earliest one window later');
    mergeFlight(sim, flight);
  }
}
