// Tests that a stored cluster with missing history or disks always opens, with whatever data remains.

import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { runLine } from '../../lab/run-line.ts';
import {
  testRunningCluster,
  replaySkippingCluster,
} from '../../testing/harness/fakes/test-running-cluster.ts';
import { freshPlan, type ClusterEntry, type StoredCluster } from '../storage/cluster-list.ts';
import type { RunningCluster } from './running-cluster.ts';
import { deleteDatabase } from '../protocol/database-requests.ts';
import { diskName } from '../storage/idb-disk.ts';
import { startNew } from './live-cluster.ts';
import { deleteSession, SessionDb, sessionName } from '../storage/session-db.ts';

let clusters = 0;

/** A stored cluster that a test can close and reopen, with or without replaying its history. */
class Stored {
  entry: ClusterEntry = {
    id: `disks${clusters++}`,
    name: 'Disks',
    created: 0,
    seed: 21,
    stores: 3,
    clients: 1,
    settings: {},
    generation: 1,
    last: 1,
    aside: null,
  };
  #running: RunningCluster | null = null;
  #stored: StoredCluster | null = null;

  async open(history: 'replayed' | 'skipped' = 'replayed'): Promise<RunningCluster> {
    const session = await SessionDb.open(this.entry.id);
    const withSession = (entry: ClusterEntry): StoredCluster => ({ entry, session });
    const { room } = history === 'skipped' ? replaySkippingCluster() : testRunningCluster();
    const { entry } = this;
    if (this.#running === null)
      await room.run((around) => startNew(withSession(entry), freshPlan(entry), around));
    else {
      const next = { ...entry, generation: entry.last + 1, last: entry.last + 1 };
      await room.reopen(entry, withSession(entry), {
        prepare: () => Promise.resolve(withSession(next)),
        flip: () => Promise.resolve(void (this.entry = next)),
      });
    }
    this.#running = room;
    this.#stored = withSession(this.entry);
    return room;
  }

  async close(): Promise<void> {
    await this.#running?.end();
    this.#stored?.session.close();
  }

  /** Creates a cluster in which `precious` is written and replicated to all stores. */
  static async written(): Promise<Stored> {
    const stored = new Stored();
    const room = await stored.open();
    await run(room, "wait until {leader('r1')}", 'put precious gold', 'wait 1s');
    await stored.close();
    return stored;
  }

  put(store: string, key: IDBValidKey, value: unknown, name = sessionName(this.entry.id)) {
    return tamper(name, (database) => database.put(store, value, key));
  }

  disk(node: string): string {
    return diskName(this.entry.id, this.entry.generation, node);
  }
}

async function tamper(
  name: string,
  change: (database: Awaited<ReturnType<typeof openDB>>) => Promise<unknown>,
): Promise<void> {
  const database = await openDB(name);
  await change(database);
  database.close();
}

async function run(room: RunningCluster, ...lines: string[]): Promise<string> {
  let text = '';
  for (const line of lines) {
    const answer = await runLine(must(room.running, 'a cluster').lab, line);
    expect(answer, line).toMatchObject({ ok: true });
    text = answer.ok && 'text' in answer ? answer.text : '';
  }
  return text;
}

const READ = ["wait until {leader('r1')}", 'get precious', 'wait 3s', 'history precious'];
const noticesOf = (room: RunningCluster) =>
  room.state.notices.map((notice) => {
    const { id: _, ...facts } = notice;
    return 'reason' in facts ? { ...facts, reason: undefined } : facts;
  });

test('a destroyed PD and store stay destroyed after a Loom update, and no empty store votes', async () => {
  const stored = new Stored();
  await run(
    await stored.open(),
    "wait until {leader('r1')}",
    'transfer-leader r1 s1',
    'wait 1s',
    'partition s2|s1,s3,pd1,c1',
    'put precious gold',
    'wait 1s',
    'destroy s3',
    'destroy pd1',
  );
  await stored.close();
  // Skipping the replay starts a new recording from the disks. The next reload replays it, and the next skip replaces it.
  for (const history of ['replayed', 'skipped', 'replayed', 'skipped'] as const) {
    const room = await stored.open(history);
    const nodes = room.running?.lab.conductor.nodes;
    expect([nodes?.get('s3'), nodes?.get('pd1')]).toEqual(['destroyed', 'destroyed']);
    // S2 never received the write. If S3 came back empty, the two would form a majority and lose it.
    await run(room, 'partition s1|s2,s3,pd1,c1', 'wait 12s');
    expect(room.running?.lab.evaluate("leader('r1')")).toMatchObject({ ok: true, value: null });
    await stored.close();
  }
  expect(stored.entry.generation).toBe(3);
});

const UNREADABLE = { kind: 'history-begins-anew', why: 'unreadable' };
const SKEW = { type: 'skew', node: 's2', offset: 0, ppm: 0, since: 0 };

test.each<[string, (stored: Stored) => Promise<unknown>, unknown]>([
  ['a damaged command', (stored) => stored.put('commands', [1, 0], { at: 3 }), UNREADABLE],
  ['a damaged clock', (stored) => stored.put('clocks', 1, 'noon'), UNREADABLE],
  ['a damaged beginning', (stored) => stored.put('heads', 1, { recording: 5 }), UNREADABLE],
  [
    'a command that its format refuses',
    (stored) => stored.put('commands', [1, 0], { at: 0, after: null, command: SKEW }),
    UNREADABLE,
  ],
  ['a lost recording', (stored) => deleteSession(stored.entry.id), UNREADABLE],
  [
    'a missing last command',
    (stored) => tamper(sessionName(stored.entry.id), (session) => session.clear('commands')),
    { kind: 'history-begins-anew', why: 'disks-differ' },
  ],
])('%s loses the history but not the data', async (_what, damage, notice) => {
  const stored = await Stored.written();
  await damage(stored);
  const room = await stored.open();
  expect(noticesOf(room)).toEqual([notice]);
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();
});

test('a history that started from the disks survives repeated reloads, with all later writes', async () => {
  const stored = await Stored.written();
  for (const [i, history] of (['skipped', 'replayed', 'skipped', 'replayed'] as const).entries()) {
    const room = await stored.open(history);
    expect(noticesOf(room)).toHaveLength(i === 0 || i === 2 ? 1 : 0);
    expect(await run(room, ...READ)).toMatch(/precious = gold/);
    for (let key = 0; key < i; key++)
      expect(await run(room, `get k${key}`, 'wait 1s', `history k${key}`)).toMatch(
        `k${key} = v${key}`,
      );
    await run(room, `put k${i} v${i}`, 'wait 1s');
    await stored.close();
  }
});

test('a key that a dead client left locked can be written soon after a skipped replay', async () => {
  const stored = new Stored();
  const before = await stored.open();
  await run(before, "wait until {leader('r1')}", 'wait 20s', 'begin', 'put a 1', 'commit');
  await run(before, "wait until {seen('txn/prewritten')}", 'kill c1');
  await stored.close();
  const after = await stored.open('skipped');
  await run(
    after,
    'restart c1',
    "wait until {leader('r1')}",
    'begin',
    'put a 2',
    'commit',
    'wait 5s',
  );
  expect(await run(after, 'history')).toMatch('committed its transaction');
  await stored.close();
});

test('a changed value on one disk before a skipped replay stops that store, not the cluster', async () => {
  const stored = await Stored.written();
  await stored.put('region_state', 1, null, stored.disk('s2'));
  const room = await stored.open('skipped');
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  expect(room.running?.lab.conductor.nodes.get('s2')).toBe('down');
  await stored.close();
});

test('data from before the new history is still visible', async () => {
  const stored = await Stored.written();
  await run(
    await stored.open(),
    "wait until {leader('r1')}",
    'begin',
    'put t 7',
    'commit',
    'wait 1s',
  );
  await stored.close();
  for (const history of ['skipped', 'replayed'] as const) {
    const room = await stored.open(history);
    await run(room, "wait until {leader('r1')}", 'put later 1', 'wait 1s');
    const values = room.running?.lab.evaluate("[key('later').value, key('precious').value]");
    expect(values).toMatchObject({ value: ['1', 'gold'] });
    expect(await run(room, 'mvcc t')).toMatch('Put = 7');
    await stored.close();
  }
});

test('an invalid setting is dropped, and the cluster still opens', async () => {
  const stored = await Stored.written();
  const settings = { 'network.latency': 30.5, 'client.rpc-timeout': 1500 };
  stored.entry = { ...stored.entry, settings };
  await deleteSession(stored.entry.id);
  const room = await stored.open();
  expect(room.running?.lab.world.cluster.settings).toEqual({ 'client.rpc-timeout': 1500 });
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();
});

const deleteDisks = (stored: Stored, ...nodes: string[]) =>
  Promise.all(nodes.map((node) => deleteDatabase(stored.disk(node))));

test('one store’s database deleted: the store counts as destroyed, the others have its data', async () => {
  const stored = await Stored.written();
  await deleteDisks(stored, 's2');
  const room = await stored.open();
  expect(noticesOf(room)).toEqual([{ kind: 'disks-lost', nodes: ['s2'], data: 'all' }]);
  expect(room.running?.lab.conductor.nodes.get('s2')).toBe('destroyed');
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();

  const again = await stored.open();
  expect(noticesOf(again)).toEqual([]);
  expect(stored.entry.generation).toBe(1);
  // The lost replica is rebuilt on another store from the remaining ones.
  await run(again, 'join s4', 'wait 25s');
  const peers = again.running?.lab.world.regions[1]?.region.peers ?? [];
  expect(peers.map(({ storeId }) => storeId)).toEqual(expect.arrayContaining([1, 3, 4]));
  expect(peers).toHaveLength(3);
  await stored.close();
});

test('a store whose database is deleted before a skipped replay also counts as destroyed', async () => {
  const stored = await Stored.written();
  await deleteDisks(stored, 's3');
  const room = await stored.open('skipped');
  expect(noticesOf(room)).toEqual([
    { kind: 'disks-lost', nodes: ['s3'], data: 'all' },
    { kind: 'history-begins-anew', why: 'skipped' },
  ]);
  expect(room.running?.lab.conductor.nodes.get('s3')).toBe('destroyed');
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();
});

test.each<[string, string[], (stored: Stored) => Promise<unknown>]>([
  ['a value that cannot be read', ['s2'], (s) => s.put('raft_state', 1, new Date(0), s.disk('s2'))],
  ['a changed value', ['s2'], (s) => s.put('meta', 'strange', 1, s.disk('s2'))],
  ['PD’s disk gone', ['pd1'], (s) => deleteDisks(s, 'pd1')],
  [
    'more disks gone than the others can make up for',
    ['s1', 's2'],
    (s) => deleteDisks(s, 's1', 's2'),
  ],
])('%s, with the history intact: nothing is lost', async (_what, nodes, damage) => {
  const stored = await Stored.written();
  await damage(stored);
  const room = await stored.open();
  expect(noticesOf(room)).toEqual([{ kind: 'disks-restored', nodes }]);
  expect([...(room.running?.lab.conductor.nodes.values() ?? [])]).not.toContain('destroyed');
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();
  expect(noticesOf(await stored.open())).toEqual([]);
  await stored.close();
});

test('if PD’s disk and the history are lost, PD’s disk is rebuilt from the stores', async () => {
  const stored = await Stored.written();
  await run(
    await stored.open(),
    "wait until {leader('r1')}",
    'join s4',
    'wait 15s',
    'begin',
    'put t 1',
    'commit',
    'wait 1s',
  );
  await stored.close();
  await deleteDisks(stored, 'pd1');
  await deleteSession(stored.entry.id);
  const room = await stored.open();
  expect(noticesOf(room)).toEqual([{ kind: 'disks-restored', nodes: ['pd1'] }, UNREADABLE]);
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  // The new PD issues later timestamps than the old one did, and does not reuse its ids.
  await run(
    room,
    'begin',
    'get t',
    'put t 2',
    'commit',
    'operator add split-region r1 --policy=usekey --keys m',
    'wait 3s',
  );
  expect(await run(room, 'history t')).toMatch(/t = 1/);
  expect(await run(room, 'begin', 'get t', 'wait 1s', 'history t')).toMatch(/t = 2/);
  expect(Object.keys(room.running?.lab.world.regions ?? {})).toHaveLength(2);
  await stored.close();
});

test('if too many disks are lost before a skipped replay, the old history restores the data', async () => {
  const stored = await Stored.written();
  await deleteDisks(stored, 's1', 's2');
  const room = await stored.open('skipped');
  expect(noticesOf(room)).toEqual([{ kind: 'disks-restored', nodes: ['s1', 's2'] }]);
  expect(await run(room, ...READ)).toMatch(/precious = gold/);
  await stored.close();
});

test('if too many disks and the history are lost, the remaining data opens with a notice', async () => {
  const stored = await Stored.written();
  await deleteDisks(stored, 's1', 's2');
  await deleteSession(stored.entry.id);
  const room = await stored.open();
  expect(noticesOf(room)).toEqual([{ kind: 'disks-lost', nodes: ['s1', 's2'], data: 'some' }]);
  expect(JSON.stringify(room.running?.lab.conductor.recording().base)).toMatch(/gold/);
  await stored.close();
});

test('if everything is lost, the cluster starts over with a notice', async () => {
  const stored = await Stored.written();
  await deleteDisks(stored, 's1', 's2', 's3', 'pd1', 'c1');
  await deleteSession(stored.entry.id);
  const room = await stored.open();
  expect(noticesOf(room)).toMatchObject([{ kind: 'disks-lost', data: 'none' }]);
  expect(await run(room, "wait until {leader('r1')}", 'put a 1', 'wait 1s', 'history a')).toMatch(
    /a = 1/,
  );
  await stored.close();
});
