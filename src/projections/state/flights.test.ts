// Tests the lookups and counts over the messages in flight.

import { expect, test } from 'vitest';
import { below, newRng, pick } from '../../base/rng.ts';
import {
  addFlight,
  endFlight,
  flightCount,
  flightSentBy,
  putFlight,
  raftFlightsOf,
} from './flights.ts';
import type { Flight } from './messages.ts';
import { keepWorld } from './copy-on-write.ts';
import { newWorld, type World } from './world.ts';

/** Creates a fake message. Each sequence number is used by two stores, so the number alone does not identify it. */
function flightOf(i: number): Flight {
  const sent = { node: `s${1 + (i % 2)}`, n: i >> 1 };
  const message = { type: 'raft' };
  return { id: `${i}`, sent, region: i % 5, twinOf: null, heldAt: null, message } as Flight;
}

/** Checks each lookup against a plain scan of the list. */
function check(world: World): void {
  expect(raftFlightsOf(world, 3)).toEqual(world.flights.filter(({ region }) => region === 3));
  const held = world.flights.filter(({ heldAt }) => heldAt !== null);
  expect(flightCount(world, 'held')).toBe(held.length);
  expect(flightCount(world, 'raft')).toBe(world.flights.length);
  expect(world.flights.every((flight) => flightSentBy(world, flight.sent) === flight)).toBe(true);
}

test('lookups stay correct while the list grows and shrinks, including in kept worlds', () => {
  const rng = newRng(1, 'flights');
  const world = newWorld();
  const kept: World[] = [];
  for (let i = 0; i < 3000; i++) {
    const grows = i % 1000 < 500;
    if (world.flights.length < 2 || below(rng, 4) < (grows ? 3 : 1)) addFlight(world, flightOf(i));
    else endFlight(world, pick(rng, world.flights));
    putFlight(world, { ...pick(rng, world.flights), heldAt: i % 3 === 0 ? i : null });
    if (i % 20 === 0) check(world);
    if (i % 70 === 0) kept.push(keepWorld(world));
  }
  expect(Math.max(...kept.map(({ flights }) => flights.length))).toBeGreaterThan(200);
  for (const each of kept) check(each);
});
