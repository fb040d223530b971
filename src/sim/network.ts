// The simulated network. Each directed link has its own random stream, and every message draws the same number of values
// from it, regardless of which faults are active. A link delivers messages in order, as TiKV's streams do.

import { assert } from '../base/assert.ts';
import { between, chance, newRng, skip, type Rng } from '../base/rng.ts';
import { Heap } from '../base/heap.ts';
import { NONE, pushed } from '../base/lists.ts';
import { clonePlain, type Plain } from '../base/plain.ts';
import { nodeRank, type Micros, type NodeId } from '../tikv/ids.ts';
import type { NodeMessage } from '../tikv/node/message.ts';
import type { LossReason, LinkQuality } from './event.ts';
import { compareKeys, isBefore, KIND, type InputKey } from './input-key.ts';
import type { Arrival } from './host.ts';
import { linkTiming, sameTiming, type Geography, type LinkTiming } from './geography.ts';

/**
 * The minimum link latency. Nodes can run this far ahead in parallel without missing a message.
 * (determinism.md#minimum-latency)
 */
export const LATENCY_MIN: Micros = 1000;
/** The limit on all messages in flight. Exceeding it indicates a bug or a runaway message loop. */
const IN_FLIGHT_MAX = 100_000;

export type LinkProperties = { -readonly [Name in keyof LinkQuality]: LinkQuality[Name] };

export interface NetworkLink extends LinkProperties {
  cut: boolean;
  /** Whether the link's latency was set explicitly, which overrides the latency between its zones. */
  hasOwnTiming: boolean;
  /** The latest arrival time so far, which keeps the link's messages in order. */
  lastArrival: Micros;
  rng: Rng;
}

/**
 * A message on its way to `to`, which will be lost if `reason` is set. If `word` is true, it is instead a send-failure
 * notice, which is not journaled.
 */
export interface InFlightMessage extends Arrival {
  /** The time component of `key`. */
  readonly at: Micros;
  readonly to: NodeId;
  readonly reason: LossReason | null;
  /** The sender's boot count. A failure notice is dropped if the sender has restarted since. */
  readonly incarnation: number;
}

export type OutgoingMessage = Pick<
  InFlightMessage,
  'from' | 'to' | 'at' | 'message' | 'sent' | 'incarnation'
>;

/** When a message arrives or is lost. A duplicated message has a second arrival time, and a held one has none yet. */
export interface Delivery {
  readonly arrivesAt: Micros | null;
  readonly lostAt: Micros | null;
  readonly twinArrivesAt: Micros | null;
  readonly held: boolean;
}

/** Selects messages to hold as soon as they are sent. A null field matches anything. */
export interface HoldFilter {
  readonly kind: string | null;
  readonly from: NodeId | null;
  readonly to: NodeId | null;
}

/** A held message, and how much of its travel time is left. */
export interface HeldMessage {
  readonly flight: InFlightMessage;
  readonly left: Micros;
}

/** The links that lead to one node. */
interface Receiver {
  readonly rank: number;
  /** The number of messages scheduled for this node so far, used to order simultaneous arrivals. */
  count: number;
  /** Keyed by sender. */
  readonly links: Map<NodeId, NetworkLink>;
}

const byKey = (a: InFlightMessage, b: InFlightMessage): number => compareKeys(a.key, b.key);

const nextKeyOf = (receiver: Receiver, at: Micros): InputKey => [
  at,
  KIND.message,
  receiver.rank,
  receiver.count++,
];

function flightOf(
  outgoing: OutgoingMessage,
  key: InputKey,
  reason: LossReason | null,
): InFlightMessage {
  const { from, to, sent, message, incarnation } = outgoing;
  return { at: key[0], key, from, to, sent, message, reason, word: false, incarnation };
}

const copyOf = (link: NetworkLink): NetworkLink => ({
  latency: link.latency,
  jitter: link.jitter,
  lossPerMillion: link.lossPerMillion,
  duplicatePerMillion: link.duplicatePerMillion,
  reorderPerMillion: link.reorderPerMillion,
  cut: link.cut,
  hasOwnTiming: link.hasOwnTiming,
  lastArrival: link.lastArrival,
  rng: { a: link.rng.a, b: link.rng.b, c: link.rng.c, d: link.rng.d },
});

export class Network {
  #seed: number;
  readonly #receivers = new Map<NodeId, Receiver>();
  /** Caches the smallest link latency. Reset to null whenever a link may have changed. */
  #lookahead: Micros | null = null;
  #flights = new Heap(byKey);
  holds: HoldFilter[] = [];
  held: HeldMessage[] = [];
  #timing: LinkTiming;
  #geography: Geography = { labels: {}, distances: [] };

  constructor(seed: number, timing: LinkTiming) {
    this.#seed = seed;
    this.#timing = timing;
  }

  get geography(): Geography {
    return this.#geography;
  }

  /** Sets the zones and updates the links' latencies. Messages already in flight keep their arrival times. */
  set geography(geography: Geography) {
    if (geography === this.#geography) return;
    this.#geography = geography;
    this.#retimeLinks();
  }

  /** Sets the timing of every link that has none of its own and none from its zones. */
  setDefaultTiming(timing: LinkTiming): void {
    if (sameTiming(timing, this.#timing)) return;
    this.#timing = timing;
    this.#retimeLinks();
  }

  #retimeLinks(): void {
    this.#lookahead = null;
    for (const [to, { links }] of this.#receivers)
      for (const [from, link] of links)
        if (!link.hasOwnTiming) Object.assign(link, this.usualTiming(from, to));
  }

  /** The link's timing if none was set for it: the timing between its nodes' zones, or else the cluster's default. */
  usualTiming(from: NodeId, to: NodeId): LinkTiming {
    return linkTiming(this.#geography, from, to) ?? this.#timing;
  }

  /** Returns a link for modification, and clears the `lookahead` cache. Modify it before `lookahead` is read again. */
  link(from: NodeId, to: NodeId): NetworkLink {
    this.#lookahead = null;
    return this.#link(from, to);
  }

  #link(from: NodeId, to: NodeId): NetworkLink {
    let link = this.#receiver(to).links.get(from);
    if (link === undefined) {
      const { latency, jitter } = this.usualTiming(from, to);
      link = {
        latency,
        jitter,
        lossPerMillion: 0,
        duplicatePerMillion: 0,
        reorderPerMillion: 0,
        cut: false,
        hasOwnTiming: false,
        lastArrival: 0,
        rng: this.#newRng(from, to),
      };
      this.#receiver(to).links.set(from, link);
    }
    return link;
  }

  #newRng(from: NodeId, to: NodeId): Rng {
    return newRng(this.#seed, `link ${from}>${to}`);
  }

  /** Reseeds every link. Messages that are already in flight are not affected. */
  reseed(seed: number): void {
    this.#seed = seed;
    for (const [to, { links }] of this.#receivers)
      for (const [from, link] of links) link.rng = this.#newRng(from, to);
  }

  /** The lowest latency possible on any link, including jitter. */
  get lookahead(): Micros {
    if (this.#lookahead !== null) return this.#lookahead;
    let least = this.#timing.latency - this.#timing.jitter;
    // Include even unused zone latencies, because links are created lazily and a store can change zones mid-window.
    for (const { timing } of this.#geography.distances)
      if (timing !== null) least = Math.min(least, timing.latency - timing.jitter);
    for (const { links } of this.#receivers.values())
      for (const link of links.values()) least = Math.min(least, link.latency - link.jitter);
    return (this.#lookahead = least);
  }

  /** Sends a message and returns its delivery. It always draws six random numbers, so faults do not shift later draws. */
  send(outgoing: OutgoingMessage): Delivery {
    const { from, to, at } = outgoing;
    const receiver = this.#receiver(to);
    const link = receiver.links.get(from) ?? this.#link(from, to);
    const { rng } = link;
    const latency = between(rng, link.latency - link.jitter, link.latency + link.jitter);
    const faults = link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion;
    if (link.cut || faults > 0 || this.holds.length > 0)
      return this.#sendWithFaults(outgoing, link, latency);
    skip(rng, 5);
    const arrivesAt = (link.lastArrival = Math.max(at + latency, link.lastArrival));
    this.#add(flightOf(outgoing, nextKeyOf(receiver, arrivesAt), null));
    return { arrivesAt, lostAt: null, twinArrivesAt: null, held: false };
  }

  #sendWithFaults(outgoing: OutgoingMessage, link: NetworkLink, latency: Micros): Delivery {
    const { at } = outgoing;
    const { rng } = link;
    const receiver = this.#receiver(outgoing.to);
    const isLost = chance(rng, link.lossPerMillion);
    const lossPercent = between(rng, 30, 70);
    const isDuplicated = chance(rng, link.duplicatePerMillion);
    const isReordered = chance(rng, link.reorderPerMillion);
    const extraDelay = between(rng, 0, link.latency);
    const isRaft = (isDuplicated || isReordered) && outgoing.message.type === 'raft';
    const reason = link.cut ? 'cut' : isLost ? 'chance' : null;
    if (reason !== null) {
      const lostAt = at + Math.max(1, Math.floor((latency * lossPercent) / 100));
      this.#add(flightOf(outgoing, nextKeyOf(receiver, lostAt), reason));
      return { arrivesAt: null, lostAt, twinArrivesAt: null, held: false };
    }
    if (this.holds.length > 0 && this.#isHeld(outgoing)) {
      this.held.push({ flight: flightOf(outgoing, nextKeyOf(receiver, at), null), left: latency });
      return { arrivesAt: null, lostAt: null, twinArrivesAt: null, held: true };
    }
    const inOrder = Math.max(at + latency, link.lastArrival);
    const arrivesAt = isReordered && isRaft ? inOrder + extraDelay : inOrder;
    if (arrivesAt === inOrder) link.lastArrival = arrivesAt;
    this.#add(flightOf(outgoing, nextKeyOf(receiver, arrivesAt), null));
    const twinArrivesAt = isDuplicated && isRaft ? arrivesAt + extraDelay : null;
    if (twinArrivesAt !== null)
      this.#add(flightOf(outgoing, nextKeyOf(receiver, twinArrivesAt), null));
    return { arrivesAt, lostAt: null, twinArrivesAt, held: false };
  }

  #isHeld(outgoing: OutgoingMessage): boolean {
    return this.holds.some((hold) => isHeldBy(hold, outgoing));
  }

  /** Schedules the message to arrive at `at`. */
  arriveAt(flight: InFlightMessage, at: Micros): void {
    this.#add({ ...flight, at, key: nextKeyOf(this.#receiver(flight.to), at) });
  }

  /** Makes the message the very next input, after everything that has already run at this instant. */
  arriveNext(flight: InFlightMessage, now: Micros, last: InputKey | null): void {
    const kind =
      last !== null && last[0] === now ? Math.max(last[1], KIND.message) + 1 : KIND.message + 1;
    const [, , rank, n] = nextKeyOf(this.#receiver(flight.to), now);
    this.#add({ ...flight, at: now, key: [now, kind, rank, n] });
  }

  #add(flight: InFlightMessage): void {
    assert(this.#flights.size < IN_FLIGHT_MAX, 'too many messages on the wires');
    this.#flights.push(flight);
  }

  #receiver(node: NodeId): Receiver {
    let receiver = this.#receivers.get(node);
    if (receiver === undefined) {
      receiver = { rank: nodeRank(node), count: 0, links: new Map() };
      this.#receivers.set(node, receiver);
    }
    return receiver;
  }

  /** Notifies the sender of a failed send, one link latency after the failure. */
  reportFailure(flight: InFlightMessage, at: Micros): void {
    const back = this.#link(flight.from, flight.to);
    const key = nextKeyOf(this.#receiver(flight.from), at + back.latency);
    const { from: to, to: from } = flight;
    this.#flights.push({ ...flight, at: key[0], key, from, to, reason: null, word: true });
  }

  nextKey(): InputKey | null {
    return this.#flights.peek()?.key ?? null;
  }

  hasDue(until: InputKey): boolean {
    const first = this.#flights.peek();
    return first !== undefined && first.at <= until[0] && isBefore(first.key, until);
  }

  /** Removes and returns the messages due before `until`, in order. */
  due(until: InputKey): readonly InFlightMessage[] {
    let flights: readonly InFlightMessage[] = NONE;
    while (this.hasDue(until)) flights = pushed(flights, this.#flights.pop() as InFlightMessage);
    return flights;
  }

  /** Removes and returns the matching messages, in key order. */
  take(matches: (flight: InFlightMessage) => boolean): InFlightMessage[] {
    return this.#flights.remove(matches).toSorted(byKey);
  }

  /** The messages in flight, in order. */
  inFlight(): InFlightMessage[] {
    return this.#flights.sorted();
  }

  save(): Plain {
    return clonePlain({
      seed: this.#seed,
      geography: this.#geography,
      receivers: [...this.#receivers].map(([to, { count, links }]) => [to, count, [...links]]),
      flights: this.#flights.sorted(),
      holds: this.holds,
      held: this.held,
    }) as unknown as Plain;
  }

  /** Restores the state that `save` returned, without mutating it. */
  load(saved: Plain): void {
    const state = saved as unknown as {
      seed: number;
      geography: Geography;
      receivers: [NodeId, number, [NodeId, NetworkLink][]][];
      flights: InFlightMessage[];
      holds: HoldFilter[];
      held: HeldMessage[];
    };
    this.#lookahead = null;
    this.#seed = state.seed;
    this.#geography = state.geography;
    this.#receivers.clear();
    for (const [to, count, links] of state.receivers)
      this.#receivers.set(to, {
        rank: nodeRank(to),
        count,
        links: new Map(links.map(([from, link]) => [from, copyOf(link)])),
      });
    this.#flights = new Heap(byKey, [...state.flights]);
    this.holds = [...state.holds];
    this.held = [...state.held];
  }
}

export function isHeldBy(
  hold: HoldFilter,
  target: Pick<OutgoingMessage, 'from' | 'to' | 'message'>,
): boolean {
  return (
    (hold.kind === null || hold.kind === messageKindOf(target.message)) &&
    (hold.from === null || hold.from === target.from) &&
    (hold.to === null || hold.to === target.to)
  );
}

export const sameHold = (a: HoldFilter, b: HoldFilter): boolean =>
  a.kind === b.kind && a.from === b.from && a.to === b.to;

/** Returns the message's kind: raft-rs's message type, or the name of the call. */
export function messageKindOf(message: NodeMessage): string {
  if (message.type === 'raft') return message.message.msgType;
  if (message.type === 'kv-request') return message.request.type;
  if (message.type === 'txn-request') return `kv-${message.request.type}`;
  return message.type === 'pd-request' ? message.call.type : message.type;
}

/** Whether the message is on an ordered stream that reports every loss, and so is never randomly duplicated or reordered. */
export const isStreamed = (message: NodeMessage): boolean => message.type === 'snapshot-chunk';
