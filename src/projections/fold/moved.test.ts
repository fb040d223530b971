// Tests messages whose timing changes in flight. Each must arrive or be lost when predicted, and its position must never
// jump.
import { describe, expect, test } from 'vitest';
import { below, newRng, pick } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { idText } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { doneAt } from './fold-network.ts';
import { foldRecord } from './fold.ts';
import type { Flight } from '../state/messages.ts';
import { newWorld, type World } from '../state/world.ts';

const copies = (world: World, id: string): Flight[] =>
  world.flights.filter((flight) => flight.id === id || flight.twinOf === id);

describe.each([1, 2, 3, 4, 5])('seed %d', (seed) => {
  test('dropped, held, delayed, duplicated and expedited messages end as predicted', async () => {
    const world = newWorld();
    const rng = newRng(seed, 'moved');
    const ends = { asPredicted: 0, moved: 0 };
    const check = ({ at, event }: JournalRecord) => {
      if (event.type !== 'network/delivered' && event.type !== 'network/lost') return;
      const known = copies(world, idText(event.sent));
      expect(known.length).toBeGreaterThan(0);
      // Skip messages that a fault removed, because they end earlier than predicted.
      if (event.type === 'network/lost' && event.reason !== 'chance') return;
      const due = known.map((flight) => flight.arrivesAt ?? flight.lostAt);
      expect(due).toContain(at);
      ends.asPredicted += 1;
      if (known.some((flight) => flight.leg.done > 0)) ends.moved += 1;
    };
    const conductor = await Conductor.start({
      seed,
      cluster: { stores: 3, clients: 1, settings: {} },
      hosts: memoryHosts(),
      onRecords: (records) => {
        for (const record of records) {
          check(record);
          foldRecord(world, record);
        }
      },
    });
    await conductor.advance(1_500_000);
    await conductor.give({ type: 'loss', a: 's1', b: 's2', perMillion: 200_000 });
    for (let i = 0; i < 200; i++) {
      await conductor.advance(conductor.now + below(rng, 30_000));
      const { flights } = world;
      if (flights.length === 0) continue;
      const { sent: message } = pick(rng, flights);
      const before = new Map(flights.map((each) => [each.id, doneAt(each, conductor.now)]));
      const commands: readonly Command[] = [
        { type: 'hold', message },
        { type: 'delay', message, by: 20_000 },
        { type: 'duplicate', message },
        { type: 'deliver', message },
        { type: 'drop', message },
        { type: 'release', message: null },
      ];
      await conductor.give(pick(rng, commands));
      for (const flight of world.flights) {
        const was = before.get(flight.id);
        const arrived = flight.arrivesAt !== null && flight.arrivesAt <= conductor.now;
        if (was !== undefined && !arrived) expect(doneAt(flight, conductor.now)).toBe(was);
      }
    }
    expect(ends.asPredicted).toBeGreaterThan(60);
    expect(ends.moved).toBeGreaterThan(10);
  });
});
