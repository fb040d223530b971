// Adds, removes and looks up the world's in-flight messages (flights).

import { must } from '../../base/assert.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { sameId, type RecordId } from '../../sim/record-id.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { Flight } from './messages.ts';
import { own } from './copy-on-write.ts';
import type { World } from './world.ts';

type Groups = Map<number | null, Flight[]>;

const isRaft = (flight: Flight): boolean => flight.message.type === 'raft';

/** The categories of flights that views count. */
const SORTS = {
  raft: isRaft,
  pd: ({ kind }) => kind === 'pd',
  held: ({ heldAt }) => heldAt !== null,
  doomed: ({ doomed }) => doomed !== null,
  delayed: ({ moved }) => moved === 'delayed',
  twin: ({ twinOf }) => twinOf !== null,
} satisfies Record<string, (flight: Flight) => boolean>;

/** An index of the flights by the number of the record that sent them, and by Region. Each group is oldest first. */
interface Register {
  readonly byNumber: Groups;
  readonly byRegion: Groups;
  /** Counts for only those categories that have been queried. */
  readonly tallies: { readonly is: (flight: Flight) => boolean; count: number }[];
}

/** Up to this many flights, a linear search is faster than maintaining an index. */
const FEW = 128;

/** An index is built on the first query of a long list. It is derived from the list, so it can be dropped at any time. */
const registers = new WeakMap<World['flights'], Register>();

function join(groups: Groups, key: number | null, flight: Flight): void {
  groups.set(key, pushed(groups.get(key) ?? NONE, flight));
}

function leave(groups: Groups, key: number | null, flight: Flight): void {
  const group = must(groups.get(key), 'a registered message');
  if (group.length === 1) groups.delete(key);
  else group.splice(group.indexOf(flight), 1);
}

function note(register: Register | undefined, change: typeof join, flight: Flight): void {
  if (register === undefined) return;
  change(register.byNumber, flight.sent.n, flight);
  change(register.byRegion, flight.region, flight);
  tally(register, flight, change === join ? 1 : -1);
}

function tally(register: Register | undefined, flight: Flight, by: 1 | -1): void {
  for (const each of register?.tallies ?? NONE) if (each.is(flight)) each.count += by;
}

function registerOf(flights: World['flights']): Register {
  let register = registers.get(flights);
  if (register === undefined) {
    registers.set(flights, (register = { byNumber: new Map(), byRegion: new Map(), tallies: [] }));
    for (const flight of flights) note(register, join, flight);
  }
  return register;
}

/** Returns a short list that contains all the flights of this group, and possibly others. */
function among({ flights }: World, by: 'byNumber' | 'byRegion', key: number): readonly Flight[] {
  return flights.length <= FEW ? flights : (registerOf(flights)[by].get(key) ?? NONE);
}

/** Returns the world's flights for mutation. If the list is copied, its index moves to the copy. */
function ownFlights(world: World): Flight[] {
  const before = world.flights;
  const flights = own(world, world, 'flights');
  const register = flights === before ? undefined : registers.get(before);
  if (register !== undefined) registers.set(flights, register).delete(before);
  return flights;
}

export function addFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  flights.push(flight);
  note(registers.get(flights), join, flight);
}

/** Replaces the flight with the same `id`, or adds the flight if there is none. */
export function putFlight(world: World, flight: Flight): void {
  const old = copiesOf(world, flight.sent).find(({ id }) => id === flight.id);
  if (old === undefined) return addFlight(world, flight);
  const flights = ownFlights(world);
  const register = registers.get(flights);
  for (const list of [
    flights,
    register?.byNumber.get(old.sent.n),
    register?.byRegion.get(old.region),
  ])
    if (list !== undefined) list[list.indexOf(old)] = flight;
  tally(register, old, -1);
  tally(register, flight, 1);
}

export function endFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  // Usually the oldest ends first, and `shift` does not move the others.
  if (flights[0] === flight) flights.shift();
  else flights.splice(flights.indexOf(flight), 1);
  note(registers.get(flights), leave, flight);
}

/** Returns every in-flight copy of a message, the original first. */
export const copiesOf = (world: World, record: RecordId): Flight[] =>
  among(world, 'byNumber', record.n)
    .filter(({ sent }) => sameId(sent, record))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));

export const flightById = (world: World, id: string): Flight | undefined =>
  world.flights.find((flight) => flight.id === id);

/** Returns the original message, not a duplicate. */
export const flightSentBy = (world: World, record: RecordId): Flight | undefined =>
  among(world, 'byNumber', record.n).find(
    ({ sent, twinOf }) => sameId(sent, record) && twinOf === null,
  );

/** Returns a Region's in-flight Raft messages, oldest first. */
export const raftFlightsOf = (world: World, region: RegionId): readonly Flight[] =>
  among(world, 'byRegion', region).filter((flight) => flight.region === region && isRaft(flight));

/** Counts the in-flight messages of a category across all Regions. */
export function flightCount({ flights }: World, sort: keyof typeof SORTS): number {
  const is = SORTS[sort];
  if (flights.length <= FEW) return flights.filter(is).length;
  const { tallies } = registerOf(flights);
  let found = tallies.find((each) => each.is === is);
  if (found === undefined) tallies.push((found = { is, count: flights.filter(is).length }));
  return found.count;
}
