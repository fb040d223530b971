// Applies network events to the `World`: the state of each link, the messages in flight and their expected delivery,
// and lost messages. A message in flight is a `Flight`, and it is `doomed` if it is going to be lost.

import type { LossReason } from '../../sim/event.ts';
import { idText } from '../../sim/record-id.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { EventOfType, RecordId } from '../../sim/record.ts';
import type { LinkState } from '../state/cluster.ts';
import {
  addFlight,
  copiesOf,
  endFlight,
  flightById,
  flightSentBy,
  putFlight,
} from '../state/flights.ts';
import { isHeartbeat, traitsOf } from '../topics/network/message-kind.ts';
import { LOSSES_KEPT, type Flight } from '../state/messages.ts';
import { own, ownNode, ownReplica, owns, type Writable } from '../state/copy-on-write.ts';
import { isAlive } from '../topics/cluster/selectors.ts';
import { linkKey, newLink, type World } from '../state/world.ts';
import { noteRegionLimit } from './fold-activity.ts';
import { foldPendingAnswer, foldPendingLoss } from './fold-pending.ts';
import { foldTxnAnswer, foldTxnRequest } from './fold-transactions.ts';
import { logAnswer } from './fold-txn-log.ts';
import { sameTiming, type Geography } from '../../sim/geography.ts';
import { markStores } from './fold-timeline.ts';

type NetworkEvent = Exclude<EventOfType<`network/${string}`>, SentEvent>;
type DuplicatedEvent = EventOfType<'network/duplicated'>;
type RescheduledEvent = EventOfType<'network/rescheduled'>;
type SentEvent = EventOfType<'network/sent'>;

export function foldNetwork(world: World, at: Micros, _by: NodeId, event: NetworkEvent): void {
  switch (event.type) {
    case 'network/delivered':
      return deliver(world, at, event.sent);
    case 'network/lost':
      return lose(world, at, event.sent, event.reason);
    case 'network/duplicated':
      return duplicate(world, at, event);
    case 'network/held':
      return hold(world, at, event.sent);
    case 'network/rescheduled':
      return reschedule(world, at, event);
    case 'network/cut':
    case 'network/healed': {
      const link = ownLink(world, event.from, event.to);
      link.cut = event.type === 'network/cut';
      link.cutSince = link.cut ? at : null;
      return markStores(world, at);
    }
    case 'network/link-set': {
      const { type: _, ...settings } = event;
      const link = Object.assign(ownLink(world, event.from, event.to), settings);
      link.hasOwnTiming = !sameTiming(link, newLink(world, link.from, link.to));
      retime(world, link);
    }
  }
}

function ownLink(world: World, from: NodeId, to: NodeId): Writable<LinkState> {
  const key = linkKey(from, to);
  const known = world.links[key];
  if (known !== undefined && owns(world, known)) return known;
  const links = own(world, world, 'links');
  links[key] ??= newLink(world, from, to);
  return own(world, links, key);
}

/** Gives a link the timing of its zones, unless it has its own, and notes whether it differs from a normal link. */
function retime(world: World, link: Writable<LinkState>): void {
  const usual = newLink(world, link.from, link.to);
  if (!link.hasOwnTiming) Object.assign(link, { latency: usual.latency, jitter: usual.jitter });
  const isUnreliable = link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion > 0;
  link.changed = !sameTiming(link, usual) || isUnreliable;
}

export function foldGeography(world: Writable<World>, geography: Geography): void {
  if (geography === world.geography) return;
  world.geography = geography;
  retimeLinks(world);
}

export function retimeLinks(world: World): void {
  for (const { from, to } of Object.values(world.links)) retime(world, ownLink(world, from, to));
}

export function foldSend(world: World, at: Micros, id: RecordId, event: SentEvent): void {
  const { from, to, message, arrivesAt, lostAt } = event;
  const traits = traitsOf(message);
  const link = ownLink(world, from, to);
  link.sent += 1;
  if (message.type === 'txn-request') foldTxnRequest(world, message);
  else if (message.type === 'txn-response') logAnswer(world, from, to, message);
  countRate(link, at);
  if (isHeartbeat(traits.kind)) own(world, world, 'heartbeats').sent += 1;
  addFlight(world, {
    // Copy the fields one by one. With a spread, this object literal would take half of all event-processing time.
    kind: traits.kind,
    region: traits.region,
    term: traits.term,
    beads: traits.beads,
    sign: traits.sign,
    id: idText(id),
    sent: id,
    from,
    to,
    sentAt: at,
    leg: { at, done: 0 },
    twinOf: null,
    arrivesAt,
    lostAt,
    moved: null,
    heldAt: null,
    doomed: initialDoom(world, at, link, event),
    message,
  });
}

function initialDoom(
  world: World,
  at: Micros,
  link: LinkState,
  event: SentEvent,
): Flight['doomed'] {
  if (event.lostAt !== null) return { reason: link.cut ? 'cut' : 'chance', since: at };
  return isAlive(world, link.to) ? null : { reason: 'receiver-down', since: at };
}

/** The maximum number of copies of a duplicated message that are tracked separately. */
const MAX_COPIES = 4;

const copyId = (sent: RecordId, n: number): string => `${idText(sent)}/${n}`;

function duplicate(world: World, at: Micros, event: DuplicatedEvent): void {
  const [original] = copiesOf(world, event.sent);
  if (original === undefined) return;
  let n = 2;
  while (n < MAX_COPIES && flightById(world, copyId(event.sent, n)) !== undefined) n += 1;
  putFlight(world, {
    ...original,
    id: copyId(event.sent, n),
    leg: { at, done: doneAt(original, at) },
    twinOf: idText(event.sent),
    arrivesAt: event.arrivesAt,
    lostAt: null,
    heldAt: null,
  });
}

/** The fraction of its path that a message has covered at `now`, in millionths. */
export function doneAt(
  flight: Pick<Flight, 'leg' | 'arrivesAt' | 'lostAt' | 'heldAt'>,
  now: Micros,
): number {
  const { leg } = flight;
  const end = flight.lostAt ?? flight.arrivesAt;
  if (flight.heldAt !== null || end === null || now < leg.at) return leg.done;
  if (now >= end) return 1_000_000;
  return leg.done + Math.floor(((1_000_000 - leg.done) * (now - leg.at)) / (end - leg.at));
}

/**
 * Picks which copy of a duplicated message to reschedule: held copies first, then the earliest due. Copies already
 * rescheduled at this instant are skipped.
 */
function nextToMove(world: World, at: Micros, sent: RecordId): Flight | undefined {
  const copies = copiesOf(world, sent);
  const due = (flight: Flight) => flight.arrivesAt ?? flight.lostAt ?? 0;
  const unmoved = copies.filter((flight) => flight.leg.at !== at || flight.heldAt !== null);
  return (unmoved.length > 0 ? unmoved : copies).toSorted((a, b) => due(a) - due(b))[0];
}

function hold(world: World, at: Micros, sent: RecordId): void {
  const flight = copiesOf(world, sent).find((each) => each.heldAt === null);
  if (flight === undefined) return;
  const leg = { at, done: doneAt(flight, at) };
  putFlight(world, { ...flight, leg, heldAt: at, arrivesAt: null });
}

function reschedule(world: World, at: Micros, event: RescheduledEvent): void {
  const flight = nextToMove(world, at, event.sent);
  if (flight === undefined) return;
  const before = flight.arrivesAt ?? flight.lostAt;
  const after = event.arrivesAt ?? event.lostAt;
  const later = (after ?? 0) >= (before ?? 0);
  // A message that the user delivers manually will no longer be lost on its link.
  const isRescued = event.lostAt === null && flight.doomed?.reason !== 'receiver-down';
  putFlight(world, {
    ...flight,
    moved: flight.heldAt !== null ? 'released' : later ? 'delayed' : 'hurried',
    leg: { at, done: doneAt(flight, at) },
    heldAt: null,
    arrivesAt: event.arrivesAt,
    lostAt: event.lostAt,
    doomed: isRescued ? null : flight.doomed,
  });
}

/** Counts the link's messages in each whole second of virtual time. */
function countRate(link: Writable<LinkState>, at: Micros): void {
  const second = Math.floor(at / 1_000_000);
  if (second !== link.rateSecond) {
    link.rateBefore = second === link.rateSecond + 1 ? link.rateNow : 0;
    link.rateNow = 0;
    link.rateSecond = second;
  }
  link.rateNow += 1;
}

function deliver(world: World, at: Micros, sent: RecordId): void {
  const flight = takeFlight(world, at, sent);
  if (flight === null) return;
  ownLink(world, flight.from, flight.to).delivered += 1;
  if (isHeartbeat(flight.kind)) own(world, world, 'heartbeats').arrived += 1;
  if (world.nodes[flight.to]?.status !== 'paused') return receive(world, at, flight);
  const node = ownNode(world, flight.to);
  if (node !== undefined) own(world, node, 'waiting').push(flight);
}

/** Updates the `World` when a message reaches its receiver. */
export function receive(world: World, at: Micros, flight: Flight): void {
  const { message } = flight;
  foldPendingAnswer(world, at, flight);
  if (message.type === 'txn-response') return foldTxnAnswer(world, flight.to, message);
  const answer = message.type === 'pd-response' ? message.answer : null;
  if (answer?.type === 'refused' && answer.isAtRegionLimit)
    noteRegionLimit(world, at, answer.reason);
  if (message.type !== 'raft') return;
  const { msgType, term, from } = message.message;
  const fromLeader = msgType === 'MsgAppend' || msgType === 'MsgHeartbeat';
  const replica = fromLeader ? ownReplica(world, flight.to, message.regionId) : undefined;
  if (replica === undefined || term < replica.term) return;
  // Ignore messages to a restarted replica that its store has not started yet. Such a replica has no timer.
  if (replica.timer === null && (world.nodes[flight.to]?.incarnation ?? 1) > 1) return;
  replica.heardAt = at;
  // A follower learns its leader from an append or heartbeat. The engine emits no event for that, so infer it here.
  if (term === replica.term && replica.role === 'follower') {
    replica.leaderId = from;
    replica.leader = flight.from;
  }
}

function lose(world: World, at: Micros, sent: RecordId, reason: LossReason): void {
  const flight = takeFlight(world, at, sent);
  if (flight === null) return;
  ownLink(world, flight.from, flight.to).lost += 1;
  foldPendingLoss(world, at, flight);
  if (isHeartbeat(flight.kind)) own(world, world, 'heartbeats').lost += 1;
  const doomed = flight.doomed ?? { reason, since: at };
  const losses = own(world, world, 'losses');
  losses.push({ flight: { ...flight, doomed }, at, reason });
  if (losses.length > LOSSES_KEPT) losses.shift();
}

/** Removes and returns the copy of the message that is due first. */
function takeFlight(world: World, at: Micros, sent: RecordId): Flight | null {
  const dueAt = (flight: Flight) => flight.arrivesAt ?? flight.lostAt ?? Infinity;
  let first = flightSentBy(world, sent) ?? null;
  // Skip the search through the duplicates if the original is due now, because none of them can be due earlier.
  if (first === null || dueAt(first) !== at)
    for (const flight of copiesOf(world, sent))
      if (first === null || dueAt(flight) < dueAt(first)) first = flight;
  if (first !== null) endFlight(world, first);
  return first;
}

/** Marks the messages in flight to a downed node as doomed. They are lost on arrival unless it is back by then. */
export function doomFlightsTo(world: World, node: NodeId, at: Micros): void {
  for (const flight of world.flights)
    if (flight.to === node && flight.doomed === null)
      putFlight(world, { ...flight, doomed: { reason: 'receiver-down', since: at } });
}

/** Reverses `doomFlightsTo` once the node is back. */
export function saveFlightsTo(world: World, node: NodeId): void {
  for (const flight of world.flights)
    if (flight.to === node && flight.doomed?.reason === 'receiver-down')
      putFlight(world, { ...flight, doomed: null });
}
