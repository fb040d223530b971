// Operations on individual messages: drop, duplicate, delay, deliver now, hold and release.
// (determinism.md#minimum-latency, #duplicates)

import type { Micros, NodeId } from '../tikv/ids.ts';
import { lose } from './record-step.ts';
import {
  isHeldBy,
  sameHold,
  type InFlightMessage,
  type HoldFilter,
  type HeldMessage,
} from './network.ts';
import { sameId, type RecordId } from './record-id.ts';
import type { Simulation } from './simulation.ts';

/** Finds an in-flight or held message. Returns undefined if it has arrived, was lost or never existed. */
export function findMessage(sim: Simulation, sent: RecordId): InFlightMessage | undefined {
  return (
    sim.network.inFlight().find((flight) => !flight.word && sameId(flight.sent, sent)) ??
    sim.network.held.find((held) => sameId(held.flight.sent, sent))?.flight
  );
}

/** Removes and returns the held messages that match. */
function takeHeld(sim: Simulation, matches: (flight: InFlightMessage) => boolean): HeldMessage[] {
  const taken = sim.network.held.filter(({ flight }) => matches(flight));
  sim.network.held = sim.network.held.filter((each) => !taken.includes(each));
  return taken;
}

/** Removes every copy of the message from the network. */
function takeMessage(sim: Simulation, sent: RecordId): InFlightMessage[] {
  const held = takeHeld(sim, (flight) => sameId(flight.sent, sent));
  const flying = sim.network.take((flight) => !flight.word && sameId(flight.sent, sent));
  return [...held.map((each) => each.flight), ...flying];
}

/** Removes and returns all in-flight and held messages on one direction of a link. */
export function takeFromLink(sim: Simulation, from: NodeId, to: NodeId): InFlightMessage[] {
  const isOnLink = (flight: InFlightMessage): boolean =>
    !flight.word && flight.from === from && flight.to === to;
  const held = takeHeld(sim, isOnLink);
  return [...sim.network.take(isOnLink), ...held.map((each) => each.flight)];
}

export function dropMessage(sim: Simulation, sent: RecordId): void {
  for (const flight of takeMessage(sim, sent)) {
    lose(sim, flight, { at: sim.now, reason: 'dropped' });
  }
}

/** Adds a second copy that arrives one link latency after the first. */
export function duplicateMessage(sim: Simulation, sent: RecordId, cause: RecordId): void {
  const flight = findMessage(sim, sent);
  if (flight === undefined) return;
  const after = sim.network.link(flight.from, flight.to).latency;
  const arrivesAt = Math.max(flight.key[0], sim.now) + after;
  sim.network.arriveAt(flight, arrivesAt);
  sim.emit({ type: 'network/duplicated', sent, to: flight.to, arrivesAt }, cause);
}

export function delayMessage(sim: Simulation, sent: RecordId, by: Micros, cause: RecordId): void {
  for (const flight of takeMessage(sim, sent))
    reschedule(sim, flight, Math.max(flight.key[0], sim.now) + by, cause);
}

/** Makes the message the very next input. */
export function deliverNow(sim: Simulation, sent: RecordId, cause: RecordId): void {
  for (const flight of takeMessage(sim, sent)) {
    sim.network.arriveNext({ ...flight, reason: null }, sim.now, sim.lastKey);
    const { to } = flight;
    sim.emit({ type: 'network/rescheduled', sent, to, arrivesAt: sim.now, lostAt: null }, cause);
  }
}

/** Puts the message back in flight, to arrive or be lost at `at`. */
function reschedule(sim: Simulation, flight: InFlightMessage, at: Micros, cause: RecordId): void {
  sim.network.arriveAt(flight, at);
  const { sent, to } = flight;
  const arrivesAt = flight.reason === null ? at : null;
  const lostAt = flight.reason === null ? null : at;
  sim.emit({ type: 'network/rescheduled', sent, to, arrivesAt, lostAt }, cause);
}

/** Holds an in-flight message until it is released, remembering its remaining travel time. */
export function holdMessage(sim: Simulation, sent: RecordId, cause: RecordId): void {
  for (const flight of takeMessage(sim, sent)) hold(sim, flight, cause);
}

function hold(sim: Simulation, flight: InFlightMessage, cause: RecordId): void {
  sim.network.held.push({ flight, left: Math.max(1, flight.key[0] - sim.now) });
  sim.emit({ type: 'network/held', sent: flight.sent, to: flight.to }, cause);
}

/** Holds matching messages, both those in flight and those sent later. */
export function holdKind(sim: Simulation, rule: HoldFilter, cause: RecordId): void {
  sim.network.holds.push(rule);
  const matches = (flight: InFlightMessage): boolean =>
    !flight.word && flight.reason === null && isHeldBy(rule, flight);
  for (const flight of sim.network.take(matches)) hold(sim, flight, cause);
}

/** Removes one hold filter and releases its messages, except those that another filter also holds. */
export function releaseKind(sim: Simulation, rule: HoldFilter, cause: RecordId): void {
  const { network } = sim;
  network.holds = network.holds.filter((each) => !sameHold(each, rule));
  const isFreed = (flight: InFlightMessage): boolean =>
    isHeldBy(rule, flight) && !network.holds.some((other) => isHeldBy(other, flight));
  const freed = takeHeld(sim, isFreed);
  for (const { flight, left } of freed) reschedule(sim, flight, sim.now + left, cause);
}

/** Releases one message or, if `sent` is null, releases all of them and removes all hold filters. */
export function releaseMessages(sim: Simulation, sent: RecordId | null, cause: RecordId): void {
  const freed = takeHeld(sim, (flight) => sent === null || sameId(flight.sent, sent));
  if (sent === null) sim.network.holds = [];
  for (const { flight, left } of freed) reschedule(sim, flight, sim.now + left, cause);
}
