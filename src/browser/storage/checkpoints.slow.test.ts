// Tests that a cluster reopens from its latest checkpoint, with the same result as a full replay.
import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { runLine } from '../../lab/run-line.ts';
import { must } from '../../base/assert.ts';
import { ClusterLab } from '../../lab/lab.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replay } from '../../sim/replay.ts';
import {
  testRunningCluster,
  replaySkippingCluster,
} from '../../testing/harness/fakes/test-running-cluster.ts';
import { checkpointBefore } from './checkpoints.ts';
import { freshPlan, type ClusterEntry, type StoredCluster } from './cluster-list.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { Judging } from '../worker/judging.ts';
import { startNew } from '../worker/live-cluster.ts';
import { SessionDb } from './session-db.ts';

const entry: ClusterEntry = {
  id: 'long',
  name: 'Long',
  created: 0,
  seed: 4,
  stores: 3,
  clients: 1,
  settings: {},
  generation: 1,
  last: 1,
  aside: null,
};

/** The checkpoint interval in records, chosen to be much shorter than the test's history. */
const EVERY = 4000;

const never = () => expect.fail('the history goes on');

test('a reload replays only what follows the checkpoint, and reaches the same state as a full replay', async () => {
  const home: StoredCluster = { entry, session: await SessionDb.open(entry.id) };
  // Simulate a slow machine, where checkpoints are taken only at the maximum interval.
  let ms = 0;
  const first = testRunningCluster({ checkpointEvery: EVERY, wallMs: () => (ms += 100) }).room;
  await first.run((around) => startNew(home, freshPlan(entry), around));
  const { lab } = must(first.running, 'a cluster');
  for (const line of [
    'wait until {leader("r1")}',
    'load uniform 20',
    'wait 3s',
    'kill s2',
    'wait 3s',
  ])
    expect(await runLine(lab, line)).toMatchObject({ ok: true });
  const { at, records } = lab.world;
  // In the middle of a long wait, checkpoints are rarer.
  const behind = records - ((await checkpointBefore(entry, at, 'same'))?.records ?? 0);
  expect(behind).toBeGreaterThan(EVERY);
  expect(behind).toBeLessThan(4 * EVERY);
  await first.afterCall();
  await runLine(lab, 'wait 200ms');
  await first.end();
  const checkpoint = must(await checkpointBefore(entry, at, 'same'), 'a checkpoint');
  // The number of records to replay is bounded, no matter how long the history is.
  expect(checkpoint.records).toBeGreaterThan(records - EVERY);

  const quick = testRunningCluster({ checkpointEvery: EVERY });
  await quick.room.reopen(entry, home, { prepare: never, flip: never });
  const here = must(quick.room.running, 'a cluster');
  const reset = quick.news.findLast((each) => each.news === 'reset');
  expect(reset?.begin?.records).toBe(checkpoint.records);
  const batches = quick.news.flatMap((each) => (each.news === 'records' ? each.batch : []));
  expect(batches[0]?.n).toBe(checkpoint.records);
  expect(here.lab.world.records).toBeGreaterThan(records);
  // A full replay from the first record must give the same journal, cluster state and invariant checker state.
  const recording = here.lab.conductor.recording();
  const lab2 = new ClusterLab({ loom: '0', build: 'same', dialect: here.lab.dialect });
  const judging = new Judging(() => new InvariantMonitor());
  const onRecords = (batch: readonly JournalRecord[]): void => {
    lab2.take(batch);
    judging.take(batch, () => []);
  };
  const whole = await replay(recording, { hosts: memoryHosts(), onRecords });
  expect(here.lab.hash()).toBe(whole.hash());
  expect(here.lab.world).toEqual(lab2.world);
  expect(here.lab.journal.save()).toEqual(lab2.journal.save());
  expect(here.judging.save()).toEqual(judging.save());
  // The stores start their peers once PD responds, and the restored invariant checkers must recognize those peers.
  expect(await runLine(here.lab, 'wait 3s')).toMatchObject({ ok: true });
  expect(here.judging.violations).toEqual([]);
  await quick.room.end();

  // After a Loom update, the checkpoint is reused unless the engine changed. If it did, the full history is replayed.
  for (const [engine, isCached] of [
    ['same', true],
    ['updated', false],
  ] as const) {
    const { room, news } = testRunningCluster({ build: 'updated', engine, checkpointEvery: EVERY });
    await room.reopen(entry, home, { prepare: never, flip: never });
    const [first] = news.flatMap((each) => (each.news === 'records' ? each.batch : []));
    expect(first?.n !== 0).toBe(isCached);
    expect(room.running?.lab.conductor.commands.slice(0, 2)).toEqual(
      recording.commands.slice(0, 2),
    );
    await room.end();
  }
});

test('checkpoints with full queues match the disks, and later work does not modify a savepoint', async () => {
  const busy = { ...entry, id: 'busy', settings: { 'cpu.request-time': 20, 'cpu.queue-limit': 8 } };
  const home: StoredCluster = { entry: busy, session: await SessionDb.open(busy.id) };
  for (const isNew of [true, false, false]) {
    const { room, news } = testRunningCluster({ checkpointEvery: 1000 });
    if (isNew) await room.run((around) => startNew(home, freshPlan(busy), around));
    else await room.reopen(busy, home, { prepare: never, flip: never });
    // Check that the checkpoint was used. If it did not match the disks, Loom would fall back to a full replay.
    expect(news.findLast((each) => each.news === 'reset')?.begin?.records === 0).toBe(isNew);
    const { lab, savepoints } = must(room.running, 'a cluster');
    const point = savepoints.newest;
    const before = structuredClone(point);
    for (const line of ['wait 3s', 'load traffic 200/s --keys growing', 'wait 2s'])
      expect(await runLine(lab, line)).toMatchObject({ ok: true });
    expect(point).toEqual(before);
    expect(lab.world.traffic.queues).not.toEqual({});
    const whole = await replay(lab.conductor.recording(), { hosts: memoryHosts() });
    expect(lab.hash()).toBe(whole.hash());
    await room.end();
  }
});

test('skipping the replay resumes from the disks immediately', async () => {
  const long = { ...entry, id: 'skipped' };
  const home: StoredCluster = { entry: long, session: await SessionDb.open(long.id) };
  const first = testRunningCluster().room;
  await first.run((around) => startNew(home, freshPlan(long), around));
  for (const line of ['wait until {leader("r1")}', 'put a 1', 'wait 20s'])
    expect(await runLine(must(first.running, 'a cluster').lab, line)).toMatchObject({ ok: true });
  await first.end();

  const { room } = replaySkippingCluster();
  const next = { ...long, generation: 2, last: 2 };
  const prepare = () => Promise.resolve({ ...home, entry: next });
  await room.reopen(long, home, { prepare, flip: () => Promise.resolve() });
  expect(room.state.notices).toMatchObject([{ kind: 'history-begins-anew', why: 'skipped' }]);
  const { lab } = must(room.running, 'a cluster');
  expect(lab.conductor.recording().commands).toEqual([]);
  for (const line of ['wait until {leader("r1")}', 'get a', 'wait 1s']) await runLine(lab, line);
  expect(lab.evaluate("client('c1').last.value")).toMatchObject({ ok: true, value: '1' });
});
