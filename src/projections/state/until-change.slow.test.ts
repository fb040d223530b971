// Tests that values cached with `untilChange` are recomputed whenever the state that they may read changes.

// @ci
import { expect, test } from 'vitest';
import { equalPlain } from '../../base/plain.ts';
import { deadStoreFixture } from '../../testing/fixtures/cluster-fixtures.ts';
import { foldRecord } from '../fold/fold.ts';
import { keepWorld } from './copy-on-write.ts';
import { untilChange } from './until-change.ts';
import { newWorld, type World } from './world.ts';

const changeMark = untilChange(() => Symbol('change'));
const { records } = await deadStoreFixture();

const blank = <T extends object>(parts: Readonly<Record<string, T>>, fields: object) =>
  Object.values(parts).map((part) => ({ ...part, ...fields }));

/** Returns the parts of the state that callers of `untilChange` may read, with all other fields blanked out. */
const readable = (world: World) => ({
  ...world,
  at: 0,
  records: 0,
  flights: 0,
  heartbeats: 0,
  links: blank(world.links, { sent: 0, delivered: 0, rateSecond: 0, rateNow: 0, rateBefore: 0 }),
  nodes: blank(world.nodes, { waiting: 0 }),
  clients: blank(world.clients, { open: 0 }),
  replicas: Object.values(world.replicas).map((regions) =>
    blank(regions, { heardAt: 0, leader: 0, leaderId: 0 }),
  ),
});

test('while the cache stays valid, only message-related state has changed', () => {
  const world = newWorld();
  let stayed = 0;
  for (const record of records) {
    const before = record.n % 7 === 0 ? keepWorld(world) : null;
    const mark = changeMark(world);
    foldRecord(world, record);
    if (before === null || changeMark(world) !== mark) continue;
    stayed += 1;
    expect(equalPlain(readable(world), readable(before)), `record ${record.n}`).toBe(true);
  }
  expect(stayed).toBeGreaterThan(100);
});
