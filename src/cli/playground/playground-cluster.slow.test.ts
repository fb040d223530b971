// Tests how a playground schedules its single thread and keeps pace with the wall clock, which these tests fake.

import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { must } from '../../base/assert.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { prewriteOf } from '../../testing/harness/drivers/outside-program.ts';
import { replayProblem } from '../../testing/playground/test-playground.ts';
import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { storeNode, type NodeId } from '../../tikv/ids.ts';
import { physicalOf } from '../../tikv/mvcc/timestamp.ts';
import type { RequestContext } from '../../tikv/raftstore/message.ts';
import { Housekeeping } from './housekeeping.ts';
import { MIB, PLAYGROUND_SETTINGS } from './limits.ts';
import { PlaygroundCluster, PROGRAM, type PlaygroundClusterOptions } from './playground-cluster.ts';

let live: PlaygroundCluster;
let origin: number;

afterEach(async () => {
  await live.close();
  vi.useRealTimers();
});

async function start(options: Partial<PlaygroundClusterOptions> = {}): Promise<void> {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  origin = Date.now() - 4000;
  const program = { client: PROGRAM, origin };
  const cluster = { stores: 3, clients: 2, settings: PLAYGROUND_SETTINGS, program };
  live = await PlaygroundCluster.start(
    { edition: NEWEST_EDITION, seed: 1, cluster },
    { onRecords: () => {}, onSegmentEnd: () => {}, onTick: () => {}, ...options },
  );
  await caughtUp();
}

const lagMs = (): number => Date.now() - origin - live.now / 1000;

async function caughtUp(): Promise<void> {
  live.wake();
  await vi.waitFor(() => expect(lagMs()).toBeLessThanOrEqual(100), {
    timeout: 15_000,
    interval: 5,
  });
}

/** Advances time until the work is done, no faster than the cluster can keep up. */
async function advanceUntilDone<T>(work: Promise<T>): Promise<T> {
  const done = work.then(() => true);
  while (!(await Promise.race([done, sleep(1, false)]))) {
    if (lagMs() <= 0) vi.advanceTimersByTime(1);
    live.wake();
  }
  return work;
}

const ask = (request: OutsideRequest): Promise<OutsideAnswer> =>
  live.ask(request, { cancelled: false });

async function timestamp(): Promise<number> {
  const message = { type: 'pd-request', call: { type: 'tso', count: 1 } } as const;
  const got = await ask({ to: 'pd1', rpc: 'Tso', message });
  return got.type === 'pd-response' && got.answer.type === 'tso' ? got.answer.timestamp : NaN;
}

function route(): { to: NodeId; context: RequestContext } {
  const { world } = live.lab;
  const { epoch, peers } = must(world.regions[1], 'a Region').region;
  const to = must(leaderOf(world, 1), 'a leader').store;
  const peer = must(
    peers.find(({ storeId }) => storeNode(storeId) === to),
    'its peer',
  );
  return { to, context: { regionId: 1, regionEpoch: epoch, peer, term: 0 } };
}

function batchPut(prefix: string, count: number, value = 'v'): OutsideRequest {
  const { to, context } = route();
  const pairs = Array.from({ length: count }, (_, i) => [`${prefix}/${i}`, value] as const);
  return {
    to,
    rpc: 'RawBatchPut',
    message: { type: 'kv-request', context, request: { type: 'raw-batch-put', pairs } },
  };
}

const bulk = (): OutsideRequest[] => Array.from({ length: 12 }, (_, i) => batchPut(`z${i}`, 300));

const sentCount = (): number => live.lab.journal.ofType('client/outside-sent').length;

test('a timestamp request and a small write overtake a bulk load', async () => {
  await start();
  const loading = Promise.all(bulk().map(ask));
  const sentBefore = Promise.all([timestamp(), ask(batchPut('a', 1))]).then(sentCount);
  expect(await advanceUntilDone(sentBefore)).toBe(3);
  for (const answer of await advanceUntilDone(loading))
    expect(answer).toHaveProperty('result.ok', true);
});

test('writes that arrive together share one disk write', async () => {
  await start();
  await advanceUntilDone(Promise.all(['a', 'b', 'c'].map((prefix) => ask(batchPut(prefix, 1)))));
  const taken = live.lab.journal.ofType('raftstore/entries-taken').slice(-3);
  for (const { event } of taken) expect(event).toHaveProperty('entries.length', 3);
});

test('of the large requests that a split has outdated, only one is recorded', async () => {
  await start();
  const outdated = bulk();
  await live.inTurn((lab) => lab.run('split m'));
  vi.advanceTimersByTime(5000);
  await caughtUp();
  for (const answer of await advanceUntilDone(Promise.all(outdated.map(ask))))
    expect(answer).toHaveProperty('result.error.type', 'EpochNotMatch');
  expect(sentCount()).toBe(1);
  expect(await advanceUntilDone(ask(batchPut('z', 300)))).toHaveProperty('result.ok', true);
});

test('of the large requests that wait for a former leader, only one is recorded', async () => {
  await start();
  const transferTo = async (store: NodeId): Promise<void> => {
    await live.inTurn((lab) => lab.run(`transfer-leader r1 ${store}`));
    vi.advanceTimersByTime(1000);
    await caughtUp();
  };
  const former = route().to;
  const outdated = bulk();
  await transferTo(former === 's1' ? 's2' : 's1');
  for (const answer of await advanceUntilDone(Promise.all(outdated.map(ask))))
    expect(answer).toHaveProperty('result.error.type', 'NotLeader');
  expect(sentCount()).toBe(1);
  await transferTo(former);
  expect(await advanceUntilDone(ask(outdated[0]!))).toHaveProperty('result.ok', true);
});

test('a suspended cluster says that it is behind, and catches up in short turns', async () => {
  const onLag = vi.fn<(lag: number | null) => void>();
  const records: number[] = [];
  await start({ onLag, onTick: () => void records.push(live.lab.conductor.records) });
  const keys = Array.from({ length: 40 }, (_, i) => `k${10 + i}`);
  await live.inTurn((lab) => lab.run(`split-at-leader ${keys.join(' ')}`));
  vi.advanceTimersByTime(25_000);
  await caughtUp();
  await advanceUntilDone(timestamp());
  expect(Object.keys(live.lab.world.regions)).toHaveLength(41);
  expect(onLag.mock.calls).toEqual([[expect.closeTo(25_000_000, -6)], [null]]);
  const turns = records.slice(1).map((count, i) => count - records[i]!);
  // Allow a few long turns. A turn cannot stop in the middle of a simulation step, and the split's steps are large.
  expect(turns.filter((count) => count > 2000).length).toBeLessThan(5);
});

test('after the computer has slept, the cluster skips ahead with its data', async () => {
  await start();
  await advanceUntilDone(ask(batchPut('a', 1)));
  vi.setSystemTime(Date.now() + 8 * 3_600_000);
  await caughtUp();
  expect(physicalOf(await advanceUntilDone(timestamp()))).toBeGreaterThan(8 * 3_600_000);
  expect(live.lab.world.regions[1]?.data).toEqual([['a/0', 'v']]);
  expect(await advanceUntilDone(ask(batchPut('b', 1)))).toHaveProperty('result.ok', true);
});

test('timestamps are issued in order during a rollover, and carry over to the next segment', async () => {
  const given: number[] = [];
  const onSegmentEnd = async (): Promise<void> =>
    void given.push(await timestamp(), await timestamp());
  await start({ segmentSize: 2000, onSegmentEnd });
  given.push(await advanceUntilDone(timestamp()));
  await advanceUntilDone(ask(batchPut('a', 300)));
  await advanceUntilDone(ask(batchPut('b', 1)));
  given.push(await advanceUntilDone(timestamp()));
  expect(new Set(given).size).toBe(4);
  expect(given).toEqual(given.toSorted((a, b) => a - b));
  expect(live.lab.world.cluster.program?.firstReserved).toBe(given[1]);
  await live.close();
  expect(await replayProblem(live.lab.export())).toBeNull();
});

test('a rollover gives no timestamp below one that a store has resolved', async () => {
  let resolved = 0;
  const onSegmentEnd = (): void => void (resolved = leaderOf(live.lab.world, 1)!.safeTs);
  await start({ segmentSize: 2000, onSegmentEnd });
  await advanceUntilDone(timestamp());
  // With these settings, resolved-ts rounds complete while the reserved timestamps are still in flight.
  for (const line of ['config set resolved-ts.advance-ts-interval 100', 'latency c2 pd1 49ms'])
    expect(await live.inTurn((lab) => lab.run(line))).toMatchObject({ ok: true });
  for (let ms = 1000; ms < 1100; ms += 20) {
    await live.inTurn((lab) => lab.pass(ms * 1000));
    vi.advanceTimersByTime(Math.max(0, -lagMs()));
    await advanceUntilDone(ask(batchPut('a', 1, 'v'.repeat(3000))));
    await advanceUntilDone(ask(batchPut('b', 1)));
    expect(live.lab.world.cluster.program?.firstReserved ?? Infinity).toBeGreaterThan(resolved);
  }
});

test.each(['v', '\0'])(
  'a segment holds as many values of %j as of any other byte',
  async (byte) => {
    const onSegmentEnd = vi.fn<() => void>();
    await start({ segmentSize: 9000, onSegmentEnd });
    for (let i = 0; i < 10; i++) await advanceUntilDone(ask(batchPut('a', 1, byte.repeat(2000))));
    expect(onSegmentEnd).toHaveBeenCalledTimes(2);
  },
);

test('a full segment waits for a large transaction, also when splits have made its requests small', async () => {
  const onSegmentEnd = vi.fn<() => void>();
  await start({ segmentSize: 10_000, onSegmentEnd });
  const startTs = await advanceUntilDone(timestamp());
  const prewrite = async (keys: readonly string[]): Promise<void> => {
    const { to, context } = route();
    const request = prewriteOf(startTs, Object.fromEntries(keys.map((key) => [key, 'v'])));
    await advanceUntilDone(
      ask({ to, rpc: 'KvPrewrite', message: { type: 'txn-request', context, request } }),
    );
    vi.advanceTimersByTime(700);
    await caughtUp();
  };
  await prewrite(Array.from({ length: 100 }, (_, i) => `k${i}`));
  for (const key of 'abcdef') await prewrite([key]);
  expect(onSegmentEnd).not.toHaveBeenCalled();
  vi.advanceTimersByTime(3000);
  await caughtUp();
  await advanceUntilDone(timestamp());
  expect(onSegmentEnd).toHaveBeenCalledOnce();
});

test('writes that replace each other wait for the stores’ reports, and are not refused as too many', async () => {
  await start();
  await live.close();
  const housekeeping = new Housekeeping(600_000_000);
  expect(await housekeeping.reserveBytes(65 * MIB)).toBe(false);
  expect(await housekeeping.reserveBytes(40 * MIB)).toBe(true);
  const second = housekeeping.reserveBytes(40 * MIB);
  expect(await Promise.race([second, sleep(1, 'waiting')])).toBe('waiting');
  for (let i = 0; i < 20; i++) {
    await live.lab.pass(100_000);
    await housekeeping.tick(live.lab);
  }
  expect(await second).toBe(true);
});
