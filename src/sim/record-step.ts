// Merges the nodes' results into the journal. A step's records are appended and its messages sent in order, so each
// link draws its random numbers in the same order in every host.

import { assert } from '../base/assert.ts';
import { isPdNode } from '../tikv/ids.ts';
import type { LossReason } from './event.ts';
import type { RunResult, StepResult } from './host.ts';
import { isStreamed, type InFlightMessage } from './network.ts';
import type { RecordId } from './record-id.ts';
import type { SimNodeStatus } from './commands/validation.ts';
import type { Simulation, WorldNode } from './simulation.ts';
import { withStore } from './geography.ts';

/** The maximum number of arrivals queued for a paused node. Any more are lost. (determinism.md#pauses) */
const WAITING_MAX = 10_000;

/** Merges one node's result into the journal, for requests such as boots and commands that run outside a window. */
export function mergeResult(sim: Simulation, node: WorldNode, result: RunResult): void {
  node.next = result.next;
  node.nextRecord = result.nextRecord;
  for (const step of result.steps) mergeStep(sim, node, step);
  if (result.end !== null) mergeEnd(sim, node, result.end);
}

export function mergeStep(sim: Simulation, node: WorldNode, step: StepResult): void {
  const at = step.key[0];
  const from = node.id;
  let n = step.firstRecord;
  const { journal } = sim;
  const { cause, durable, events, started, messages } = step;
  if (durable !== null) journal.append(at, { node: from, n: n++ }, cause, durable);
  for (let i = 0; i < events.length; i++)
    journal.append(at, { node: from, n: n++ }, cause, events[i]!);
  if (events.length > 0 && isPdNode(from)) trackPdEvents(sim, node, events);
  for (let i = 0; i < started.length; i++)
    journal.append(at, { node: from, n: n++ }, cause, started[i]!);
  for (let i = 0; i < messages.length; i++) {
    const { to, message } = messages[i]!;
    const sent: RecordId = { node: from, n: n++ };
    const { incarnation } = node;
    const delivery = sim.network.send({ from, to, at, message, sent, incarnation });
    const { arrivesAt, lostAt, twinArrivesAt, held } = delivery;
    const sentEvent = { type: 'network/sent', from, to, message, arrivesAt, lostAt } as const;
    journal.append(at, sent, cause, sentEvent);
    if (held) sim.emit({ type: 'network/held', sent, to }, sent, at);
    if (twinArrivesAt === null) continue;
    sim.emit({ type: 'network/duplicated', sent, to, arrivesAt: twinArrivesAt }, sent, at);
  }
}

/** Tracks PD's leader and the stores' zones, which the simulation needs to route PD commands and set link latencies. */
function trackPdEvents(sim: Simulation, node: WorldNode, events: StepResult['events']): void {
  for (const event of events) {
    const { type } = event;
    if (type === 'pd/store-changed')
      sim.network.geography = withStore(sim.network.geography, event.store);
    if (type === 'pd/stepped-down') node.leadsPd = false;
    if (type === 'pd/became-leader')
      for (const each of sim.nodes.values()) each.leadsPd = each === node;
  }
}

/** Takes a node down after a panic or a kill command. Its work in progress is lost. */
export function mergeEnd(
  sim: Simulation,
  node: WorldNode,
  { key, cause, bug }: NonNullable<RunResult['end']>,
): void {
  const event =
    bug === null
      ? ({ type: 'node/killed', node: node.id, why: 'command' } as const)
      : ({ type: 'node/panicked', node: node.id, message: bug } as const);
  sim.emit(event, cause, key[0]);
  void node.host?.stop();
  takeDown(node, 'down');
}

/** Clears the node's in-memory state. */
export function takeDown(node: WorldNode, status: SimNodeStatus): void {
  node.status = status;
  node.host = null;
  node.next = null;
  node.leadsPd = false;
  node.waiting = [];
}

/** Processes an in-flight message that is now due, by delivering it or recording its loss. */
export function mergeFlight(sim: Simulation, flight: InFlightMessage): void {
  sim.ranTo(flight.key);
  const at = flight.key[0];
  if (flight.reason !== null) return lose(sim, flight, { at, reason: flight.reason });
  // The receiver may not exist, because a recording's initial disks can refer to a store that is not in its cluster.
  const node = sim.nodes.get(flight.to);
  if (node === undefined) return lose(sim, flight, { at, reason: 'receiver-down' });
  // A send-failure notice is not journaled. It only has to be queued if its node is paused.
  if (flight.word) {
    if (node.status === 'paused' && isFor(node, flight)) node.waiting.push(flight);
    return;
  }
  if (node.status !== 'up' && node.status !== 'paused')
    return lose(sim, flight, { at, reason: 'receiver-down' });
  if (node.status === 'paused') {
    if (node.waiting.length >= WAITING_MAX)
      return lose(sim, flight, { at, reason: 'receiver-full' });
    node.waiting.push(flight);
  }
  sim.emit({ type: 'network/delivered', sent: flight.sent, to: flight.to }, flight.sent, at);
}

/** Whether the message is for this node. A failure notice is only for the incarnation that sent the message. */
export function isFor(node: WorldNode, flight: InFlightMessage): boolean {
  return flight.to === node.id && (!flight.word || flight.incarnation === node.incarnation);
}

/** Drops a message. If the transport can detect the loss, the sender is notified one latency later. */
export function lose(
  sim: Simulation,
  flight: InFlightMessage,
  { at, reason }: { at: number; reason: LossReason },
): void {
  assert(!flight.word, 'a failure report is not a message');
  sim.emit({ type: 'network/lost', sent: flight.sent, to: flight.to, reason }, flight.sent, at);
  const noticed = reason === 'cut' || reason === 'receiver-down' || isStreamed(flight.message);
  if (noticed) sim.network.reportFailure(flight, at);
}
