// Checks the world (the state derived from the journal) against the live cluster: its predictions about timers, disks,
// messages and data must come true.
// @ci
import { flightById } from '../state/flights.ts';
import { beforeAll, describe, expect, test } from 'vitest';
import { below, newRng, pick } from '../../base/rng.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { dataAt } from '../state/region-data.ts';
import { foldRecord } from './fold.ts';
import { heartbeatDue, leaderOf } from '../topics/cluster/selectors.ts';
import { listRecord, newEventList } from '../explanations/events/event-list.ts';
import { lineText } from '../topics/wording/line.ts';
import { newWorld, type World } from '../state/world.ts';
import { liveWorld } from '../../testing/fixtures/world-of.ts';

const STORES = ['s1', 's2', 's3', 's4', 's5'];

/** Runs a cluster with kills, pauses and cut links, and calls `onRecord` before each record is applied. */
async function watch(
  seed: number,
  onRecord: (world: World, record: JournalRecord) => void,
): Promise<World> {
  const rng = newRng(seed, 'live');
  const { world, conductor } = await liveWorld(seed, { stores: 5 }, onRecord);
  await conductor.advance(3_000_000);
  for (let i = 0; i < 150; i++) {
    const node = pick(rng, STORES);
    const { status } = world.nodes[node] ?? { status: 'down' };
    const toggle =
      status === 'down'
        ? 'restart'
        : status === 'paused'
          ? 'resume'
          : below(rng, 2) === 0
            ? 'kill'
            : 'pause';
    const cut = {
      type: below(rng, 2) === 0 ? 'cut' : 'mend',
      from: node,
      to: pick(rng, STORES),
    } as const;
    const put = { type: 'put', key: `k${i % 7}`, value: `v${i}` } as const;
    if (below(rng, 3) === 0) await conductor.give({ type: toggle, node });
    if (below(rng, 4) === 0) await conductor.give(cut);
    await conductor.give({ type: 'request', client: 'c1', request: put });
    await conductor.advance(conductor.now + below(rng, 400_000));
  }
  return world;
}

describe.each([1, 2, 3, 4])('seed %d', (seed) => {
  const predictions = {
    timers: 0,
    wrongTimers: [] as string[],
    disks: 0,
    wrongDisks: [] as string[],
  };
  const outcomes = { delivered: 0, lost: 0, wrong: [] as string[] };
  let world: World;

  beforeAll(async () => {
    world = await watch(seed, (before, { at, id, event }) => {
      const replica = before.replicas[id.node]?.[1];
      if (event.type === 'raft/became-pre-candidate' && replica?.timer?.setAt === at) {
        predictions.timers += 1;
        if (replica.timer.ended !== at)
          predictions.wrongTimers.push(`${id.node} at ${at}: ${replica.timer.ended}`);
      }
      if (event.type === 'raftstore/peer-started' && replica !== undefined) {
        const { term, vote, lastIndex } = event;
        const { disk } = replica;
        predictions.disks += 1;
        if (disk.term !== term || disk.vote !== vote || disk.lastIndex !== lastIndex)
          predictions.wrongDisks.push(
            `${id.node} at ${at}: ${JSON.stringify([disk, { term, vote, lastIndex }])}`,
          );
      }
      if (event.type !== 'network/delivered' && event.type !== 'network/lost') return;
      const flight = flightById(before, `${event.sent.node}#${event.sent.n}`);
      const arrives = event.type === 'network/delivered';
      outcomes[arrives ? 'delivered' : 'lost'] += 1;
      if (flight === undefined) outcomes.wrong.push('unknown');
      else if (arrives && (flight.doomed !== null || flight.arrivesAt !== at))
        outcomes.wrong.push(flight.id);
      else if (!arrives && event.reason !== 'cut' && flight.doomed?.reason !== event.reason)
        outcomes.wrong.push(flight.id);
    });
  });

  test('an election timer expires when predicted', () => {
    expect(predictions.wrongTimers).toEqual([]);
    expect(predictions.timers).toBeGreaterThan(0);
  });

  test('after a power loss, a disk holds what was predicted', () => {
    expect(predictions.wrongDisks).toEqual([]);
    expect(predictions.disks).toBeGreaterThan(3);
  });

  test('each message arrives or is lost as predicted', () => {
    expect(outcomes.wrong).toEqual([]);
    expect(outcomes.lost).toBeGreaterThan(10);
  });

  test('each key holds a value that the client wrote to it', () => {
    const region = world.regions[1];
    const writes = world.clients['c1']?.ended ?? [];
    expect(writes.length).toBeGreaterThan(20);
    for (let k = 0; k < 7; k++) {
      const values = writes.flatMap(({ request }) =>
        request.type === 'put' && request.key === `k${k}` ? [request.value] : [],
      );
      const value = region === undefined ? null : dataAt(region, `k${k}`);
      if (value !== null) expect(values).toContain(value);
    }
  });
});

test('in a quiet cluster no heartbeat is ever overdue', async () => {
  const world = newWorld();
  const late: string[] = [];
  const conductor = await Conductor.start({
    seed: 9,
    cluster: { stores: 5, clients: 1, settings: {} },
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) {
        for (const store of STORES) {
          const replica = world.replicas[store]?.[1];
          const due = replica === undefined ? null : heartbeatDue(world, replica);
          if (due !== null && due < record.at) late.push(`${store} at ${record.at}`);
        }
        foldRecord(world, record);
      }
    },
  });
  await conductor.advance(60_000_000);
  expect(leaderOf(world, 1)).not.toBeNull();
  expect(late).toEqual([]);
});

test('no heartbeat is due while a Region hibernates, and none is overdue when it wakes', async () => {
  const world = newWorld();
  const list = newEventList();
  let slept = 0;
  const timeouts: [dial: number | undefined, at: number][] = [];
  const conductor = await Conductor.start({
    seed: 9,
    cluster: { stores: 3, clients: 1, settings: { 'raftstore.hibernate-regions': true } },
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) {
        listRecord(list, world, record);
        const { event, id, at } = record;
        const timer = world.replicas[id.node]?.[1]?.timer;
        const dial = timer?.setAt === at ? timer.ended : timer?.endsAt;
        if (event.type === 'raft/became-pre-candidate') timeouts.push([dial, at]);
        foldRecord(world, record);
        if (record.event.type === 'raftstore/hibernated') slept += 1;
      }
    },
  });
  const overdue = () => list.lines.filter(({ glyph }) => glyph === 'overdue').map(lineText);
  const asleep = (store: string) => world.replicas[store]?.[1]?.sleep.asleep;
  const sleepers = () => ['s1', 's2', 's3'].filter((store) => asleep(store) === true);
  for (let round = 0; round < 4; round++) {
    await conductor.advance(conductor.now + 9_300_000);
    expect(sleepers()).toEqual(['s1', 's2', 's3']);
    for (const store of ['s1', 's2', 's3']) {
      const replica = world.replicas[store]?.[1];
      if (replica !== undefined) expect(heartbeatDue(world, replica)).toBeNull();
    }
    const value = `v${round}`;
    await conductor.give({
      type: 'request',
      client: 'c1',
      request: { type: 'put', key: 'a', value },
    });
    await conductor.advance(conductor.now + 700_000);
    expect(sleepers()).toEqual([]);
  }
  expect(slept).toBe(12);
  expect(overdue()).toEqual([]);
  // If a leader dies while hibernating, the followers notice once they wake up.
  await conductor.advance(conductor.now + 9_000_000);
  const leader = leaderOf(world, 1)?.store as string;
  await conductor.give({ type: 'kill', node: leader });
  await conductor.advance(conductor.now + 7_000_000);
  expect(overdue()).not.toEqual([]);
  // The election timer was paused during hibernation, and must expire exactly when its on-screen dial predicted.
  expect(timeouts.length).toBeGreaterThan(1);
  for (const [dial, at] of timeouts) expect(dial).toBe(at);
});
