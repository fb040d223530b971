// The messages under way: how they come and go, and what views ask about them.

import { NONE, pushed } from '../base/lists.ts';
import { sameId, type RecordId } from '../sim/record-id.ts';
import type { RegionId } from '../tikv/ids.ts';
import type { Flight } from './messages.ts';
import { own } from './own.ts';
import type { World } from './world.ts';

/** The Weave asks for each of hundreds of Regions in one frame. An answer holds until the list changes. */
const byRegion = new WeakMap<World['flights'], Map<RegionId | null, Flight[]>>();

function ownFlights(world: World): Flight[] {
  const flights = own(world, world, 'flights');
  byRegion.delete(flights);
  return flights;
}

export function addFlight(world: World, flight: Flight): void {
  ownFlights(world).push(flight);
}

/** It takes the place of the one with this `id`, if there is one. */
export function putFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  const place = flights.findIndex(({ id }) => id === flight.id);
  flights[place < 0 ? flights.length : place] = flight;
}

/** Messages arrive roughly in the order in which they left, so the search is short. */
export function endFlight(world: World, flight: Flight): void {
  const flights = ownFlights(world);
  flights.splice(flights.indexOf(flight), 1);
}

export const flightById = (world: World, id: string): Flight | undefined =>
  world.flights.find((flight) => flight.id === id);

/** The original, not a duplicate. */
export const flightSentBy = (world: World, record: RecordId): Flight | undefined =>
  world.flights.find(({ sent, twinOf }) => sameId(sent, record) && twinOf === null);

const isRaft = (flight: Flight): boolean => flight.message.type === 'raft';

/** Those that carry a Raft message about a Region, oldest first. */
export function raftFlightsOf({ flights }: World, region: RegionId): readonly Flight[] {
  let regions = byRegion.get(flights);
  if (regions === undefined) {
    byRegion.set(flights, (regions = new Map()));
    for (const flight of flights.filter(isRaft))
      regions.set(flight.region, pushed(regions.get(flight.region) ?? NONE, flight));
  }
  return regions.get(region) ?? NONE;
}

/** How many Raft messages are under way, in all Regions. */
export const raftFlightCount = (world: World): number => world.flights.filter(isRaft).length;
