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
const CATEGORIES = {
  raft: isRaft,
  pd: ({ kind }) => kind === 'pd',
  held: ({ heldAt }) => heldAt !== null,
  doomed: ({ doomed }) => doomed !== null,
  delayed: ({ moved }) => moved === 'delayed',
  twin: ({ twinOf }) => twinOf !== null,
} satisfies Record<string, (flight: Flight) => boolean>;

/** An index of the flights by the number of the record that sent them, and by Region. Each group is oldest first. */
interface FlightIndex {
  readonly byNumber: Groups;
  readonly byRegion: Groups;
  /** The counts, kept only for categories that have been queried. */
  readonly tallies: { readonly is: (flight: Flight) => boolean; count: number }[];
}

/** With this many flights or fewer, a linear search is faster than maintaining an index. */
const INDEX_THRESHOLD = 128;

/** An index is built on the first query of a long list. It is derived from the list, so it can be dropped at any time. */
const indexes = new WeakMap<World['flights'], FlightIndex>();

function addTo(groups: Groups, key: number | null, flight: Flight): void {
  groups.set(key, pushed(groups.get(key) ?? NONE, flight));
}

function removeFrom(groups: Groups, key: number | null, flight: Flight): void {
  const group = must(groups.get(key), 'a registered message');
  if (group.length === 1) groups.delete(key);
  else group.splice(group.indexOf(flight), 1);
}

function updateIndex(index: FlightIndex | undefined, change: typeof addTo, flight: Flight): void {
  if (index === undefined) return;
  change(index.byNumber, flight.sent.n, flight);
  change(index.byRegion, flight.region, flight);
  tally(index, flight, change === addTo ? 1 : -1);
}

function tally(index: FlightIndex | undefined, flight: Flight, by: 1 | -1): void {
  for (const each of index?.tallies ?? NONE) if (each.is(flight)) each.count += by;
}

function indexFor(flights: World['flights']): FlightIndex {
  let index = indexes.get(flights);
  if (index === undefined) {
    indexes.set(flights, (index = { byNumber: new Map(), byRegion: new Map(), tallies: [] }));
    for (const flight of flights) updateIndex(index, addTo, flight);
  }
  return index;
}

/** Returns a short list that contains all the flights of this group, and possibly others. */
function candidates(
  { flights }: World,
  by: 'byNumber' | 'byRegion',
  key: number,
): readonly Flight[] {
  return flights.length <= INDEX_THRESHOLD ? flights : (indexFor(flights)[by].get(key) ?? NONE);
}

/** Returns the world's flights for mutation. If the list is copied, its index moves to the copy. */
function ownFlights(world: World): Flight[] {
  const before = world.flights;
  const flights = own(world, world, 'flights');
  const index = flights === before ? undefined : indexes.get(before);
  if (index !== undefined) indexes.set(flights, index).delete(before);
  return flights;
}

export function addFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  flights.push(flight);
  updateIndex(indexes.get(flights), addTo, flight);
}

/** Replaces the flight with the same `id`, or adds the flight if there is none. */
export function putFlight(world: World, flight: Flight): void {
  const old = copiesOf(world, flight.sent).find(({ id }) => id === flight.id);
  if (old === undefined) return addFlight(world, flight);
  const flights = ownFlights(world);
  const index = indexes.get(flights);
  for (const list of [flights, index?.byNumber.get(old.sent.n), index?.byRegion.get(old.region)])
    if (list !== undefined) list[list.indexOf(old)] = flight;
  tally(index, old, -1);
  tally(index, flight, 1);
}

export function endFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  // Use `shift` in the common case that the oldest message ends first, because it is cheaper than `splice`.
  if (flights[0] === flight) flights.shift();
  else flights.splice(flights.indexOf(flight), 1);
  updateIndex(indexes.get(flights), removeFrom, flight);
}

/** Returns every in-flight copy of a message, the original first. */
export const copiesOf = (world: World, record: RecordId): Flight[] =>
  candidates(world, 'byNumber', record.n)
    .filter(({ sent }) => sameId(sent, record))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));

export const flightById = (world: World, id: string): Flight | undefined =>
  world.flights.find((flight) => flight.id === id);

/** Returns the original message, not a duplicate. */
export const flightSentBy = (world: World, record: RecordId): Flight | undefined =>
  candidates(world, 'byNumber', record.n).find(
    ({ sent, twinOf }) => sameId(sent, record) && twinOf === null,
  );

/** Returns a Region's in-flight Raft messages, oldest first. */
export const raftFlightsOf = (world: World, region: RegionId): readonly Flight[] =>
  candidates(world, 'byRegion', region).filter(
    (flight) => flight.region === region && isRaft(flight),
  );

/** Counts the in-flight messages of a category across all Regions. */
export function flightCount({ flights }: World, category: keyof typeof CATEGORIES): number {
  const is = CATEGORIES[category];
  if (flights.length <= INDEX_THRESHOLD) return flights.filter(is).length;
  const { tallies } = indexFor(flights);
  let found = tallies.find((each) => each.is === is);
  if (found === undefined) tallies.push((found = { is, count: flights.filter(is).length }));
  return found.count;
}
