// Runs one window of virtual time. Every node processes its inputs in [from, until), in parallel if the hosts are
// threads. The window's arrivals, steps and losses are then merged in key order.

import { assert } from '../base/assert.ts';
import { NONE, pushed } from '../base/lists.ts';
import type { Micros } from '../tikv/ids.ts';
import { HostDied, type Arrival, type RunResult, type StepResult } from './host.ts';
import { isBefore, justAfter, KIND, type InputKey } from './input-key.ts';
import { crash } from './node-lifecycle.ts';
import { isFor, mergeFlight, mergeEnd, mergeResult, mergeStep } from './record-step.ts';
import type { InFlightMessage } from './network.ts';
import type { Simulation, WorldNode } from './simulation.ts';

/** A node's result, and how many of its steps have been merged. Its `end`, if any, comes after the last step. */
interface NodeResult {
  readonly node: WorldNode;
  readonly result: RunResult;
  merged: number;
  /** The key and time of the next item to merge, or the window's end once everything is merged. */
  next: InputKey;
  at: Micros;
}

interface Window {
  readonly from: InputKey;
  readonly until: InputKey;
  readonly flights: readonly InFlightMessage[];
  results: readonly NodeResult[];
  /** The errors of the hosts that died during this window. */
  died: readonly HostDied[];
}

/** Runs and journals the window. `until` is at most one lookahead after `from`. Returns null if it ran synchronously. */
export function runWindow(sim: Simulation, from: InputKey, until: InputKey): Promise<void> | null {
  const flights = sim.network.due(until);
  const window: Window = { from, until, flights, results: NONE, died: NONE };
  let running: readonly Promise<void>[] = NONE;
  for (const node of sim.nodeList) {
    const arrivals = arrivalsOf(node, flights);
    if (arrivals.length === 0 && (node.next === null || !isBefore(node.next, until))) continue;
    const pending = runNode(node, window, arrivals);
    if (pending !== null) running = pushed(running, pending);
  }
  if (running.length + window.died.length > 0) return mergeLater(sim, window, running);
  merge(sim, window);
  return null;
}

/** Runs only the input with this key. Most inputs are timers, and a single one needs no merging. */
export function runInput(sim: Simulation, key: InputKey): Promise<void> | null {
  const node = key[1] === KIND.timer ? sim.nodeList.find(({ next }) => next === key) : undefined;
  if (node?.host?.fireTimer === undefined) return runWindow(sim, key, justAfter(key));
  sim.ranTo(key);
  mergeResult(sim, node, node.host.fireTimer(key));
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

function arrivalsOf(node: WorldNode, flights: readonly InFlightMessage[]): readonly Arrival[] {
  let arrivals: readonly Arrival[] = NONE;
  if (node.status !== 'up') return arrivals;
  for (let i = 0; i < flights.length; i++) {
    const flight = flights[i] as InFlightMessage;
    if (isFor(node, flight) && flight.reason === null) arrivals = pushed(arrivals, flight);
  }
  return arrivals;
}

/** Runs one node's part of the window. Returns null if the node finished synchronously. */
function runNode(
  node: WorldNode,
  window: Window,
  arrivals: readonly Arrival[],
): Promise<void> | null {
  if (node.host === null) return null;
  const { from, until } = window;
  try {
    const result = node.host.run({ type: 'window', from, until, arrivals });
    if (!('steps' in result)) return addAsyncResult(window, node, result);
    addResult(window, node, result);
  } catch (error) {
    noteDeath(window, error);
  }
  return null;
}

function addResult(window: Window, node: WorldNode, result: RunResult): void {
  const next = keyAt(result, 0, window.until);
  window.results = pushed(window.results, { node, result, merged: 0, next, at: next[0] });
}

const addAsyncResult = (
  window: Window,
  node: WorldNode,
  result: Promise<RunResult>,
): Promise<void> =>
  result.then(
    (late) => addResult(window, node, late),
    (error: unknown) => noteDeath(window, error),
  );

function noteDeath(window: Window, error: unknown): void {
  if (!(error instanceof HostDied)) throw error;
  window.died = pushed(window.died, error);
}

/** Merges the window's messages and node steps, each already sorted by key. A message precedes the step that receives it. */
function merge(sim: Simulation, { flights, until, results }: Window): void {
  for (const { node, result } of results) {
    node.next = result.next;
    node.nextRecord = result.nextRecord;
    if (result.last !== null) sim.ranTo(result.last);
  }
  const { network } = sim;
  for (let mergedFlights = 0; ;) {
    const first = earliest(results);
    const key = first?.next ?? until;
    for (; mergedFlights < flights.length; mergedFlights++) {
      const flight = flights[mergedFlights] as InFlightMessage;
      if (flight.key !== key && isBefore(key, flight.key)) break;
      if (network.hasDue(flight.key)) loseBefore(sim, flight.key);
      mergeFlight(sim, flight);
    }
    if (network.hasDue(key)) loseBefore(sim, key);
    if (first === null || key === until) return;
    mergeNext(sim, first, until);
  }
}

function earliest(results: readonly NodeResult[]): NodeResult | null {
  if (results.length === 0) return null;
  let first = results[0] as NodeResult;
  for (let i = 1; i < results.length; i++) {
    const other = results[i] as NodeResult;
    if (other.at > first.at || other.next === first.next) continue;
    if (other.at < first.at || isBefore(other.next, first.next)) first = other;
  }
  return first;
}

function keyAt({ steps, end }: RunResult, merged: number, until: InputKey): InputKey {
  if (merged < steps.length) return (steps[merged] as StepResult).key;
  return merged === steps.length && end !== null ? end.key : until;
}

function mergeNext(sim: Simulation, nodeResult: NodeResult, until: InputKey): void {
  const { node, result } = nodeResult;
  const step = result.steps[nodeResult.merged++];
  nodeResult.next = keyAt(result, nodeResult.merged, until);
  nodeResult.at = nodeResult.next[0];
  if (step !== undefined) mergeStep(sim, node, step);
  else if (result.end !== null) mergeEnd(sim, node, result.end);
}

/** Merges the losses of messages that were both sent and dropped within this window. */
function loseBefore(sim: Simulation, until: InputKey): void {
  for (const flight of sim.network.due(until)) {
    assert(flight.reason !== null, 'a message arrives at the earliest one window later');
    mergeFlight(sim, flight);
  }
}
