// Tests that a cluster stored in IndexedDB restarts with disks that match its recording, even after its tab dies.

import { pageDialect } from '../../lab/dialects/meanings.ts';
import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { below, between, newRng, pick, type Rng } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import { imageDigest } from '../../sim/memory-disk.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replay } from '../../sim/replay.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { checkpointBefore } from '../storage/checkpoints.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import { redoLog } from '../storage/disk-log.ts';
import { startFromDisks } from './from-disks.ts';
import { deleteDatabase } from '../protocol/database-requests.ts';
import { diskName, IdbDisk } from '../storage/idb-disk.ts';
import { Savepoints } from './savepoints.ts';
import { startFromRecording, startNew, type LiveCluster, type ClusterEnv } from './live-cluster.ts';
import { disksOf, restartCluster } from './restart-cluster.ts';
import { DisksDiffer } from '../storage/lost-disks.ts';
import { SessionDb } from '../storage/session-db.ts';
import { noLocks } from '../storage/locks.ts';
import { worldOf } from '../../testing/fixtures/world-of.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

const cluster = { stores: 3, clients: 1, settings: {} };
const NODES = ['s1', 's2', 's3', 'pd1', 'c1'];
let clusters = 0;

async function newStoredCluster(): Promise<StoredCluster> {
  const id = `live${clusters++}`;
  return { entry: { id, generation: 1 }, session: await SessionDb.open(id) };
}

function newEnv(records: JournalRecord[] = []): ClusterEnv {
  return {
    locks: noLocks,
    spawn: null,
    mayGather: false,
    dialect: pageDialect(),
    build: 'b1',
    engine: 'e1',
    onRecords: (batch) => void records.push(...batch),
    onBase: () => undefined,
    followers: { save: () => null, load: () => undefined },
    checkpointEvery: 300,
    savepoints: new Savepoints(),
    waitForPage: () => null,
    onProgress: () => Promise.resolve(),
    onDeath: () => undefined,
    onNotStored: (reason) => expect.fail(reason),
    onBehind: () => undefined,
    onInterrupted: () => undefined,
    onStuck: () => undefined,
    onMended: () => undefined,
    wallMs: () => 0,
  };
}

/** Simulates a transaction in a dead tab, which writes nothing and never responds. */
function deadTransaction(stores: string | Iterable<string>): IDBTransaction {
  const silent = (prototype: object, more: Record<string, unknown> = {}): object => {
    const made = Object.create(prototype) as object;
    for (const [name, value] of Object.entries({ addEventListener: () => undefined, ...more }))
      Object.defineProperty(made, name, { value, configurable: true, writable: true });
    return made;
  };
  const ask = () => silent(IDBRequest.prototype);
  const calls = ['get', 'getAll', 'getAllKeys', 'put', 'delete', 'clear'];
  const rows = Object.fromEntries(calls.map((call) => [call, ask]));
  return silent(IDBTransaction.prototype, {
    objectStoreNames: typeof stores === 'string' ? [stores] : [...stores],
    objectStore: () => silent(IDBObjectStore.prototype, rows),
    commit: () => undefined,
  }) as IDBTransaction;
}

/** The databases that the tab has used. */
const connections = new Set<IDBDatabase>();
const dead = new WeakSet<IDBDatabase>();
/** Decides whether the next write is stored. `last` means that this write is stored, but no later ones are. */
let onWrite: (() => 'yes' | 'last' | 'no') | null = null;
const transaction = Object.getOwnPropertyDescriptor(IDBDatabase.prototype, 'transaction');
Object.defineProperty(IDBDatabase.prototype, 'transaction', {
  ...transaction,
  value: function (this: IDBDatabase, ...args: Parameters<IDBDatabase['transaction']>) {
    const begin = transaction?.value as IDBDatabase['transaction'];
    connections.add(this);
    const isAlive = !dead.has(this);
    const stored = isAlive && args[1] === 'readwrite' ? (onWrite?.() ?? 'yes') : 'yes';
    return isAlive && stored !== 'no' ? begin.apply(this, args) : deadTransaction(args[0]);
  },
});

/** Kills the tab after `writes` more writes. `storesLastWrite` decides whether the write in progress is stored. */
function dieAfter(
  writes: number,
  storesLastWrite: boolean,
): { died: Promise<void>; end: () => void } {
  let left = writes;
  let resolveDied: () => void = () => undefined;
  const died = new Promise<void>((resolve) => {
    resolveDied = resolve;
  });
  const end = (): void => {
    onWrite = null;
    for (const connection of connections) dead.add(connection);
  };
  onWrite = () => {
    left -= 1;
    if (left >= 0) return 'yes';
    // Let the writes that were already started finish.
    setTimeout(resolveDied, 5);
    end();
    return storesLastWrite ? 'last' : 'no';
  };
  return { died, end };
}

function randomCommand(rng: Rng): Command {
  const node = pick(rng, NODES);
  switch (below(rng, 9)) {
    case 0:
      return { type: 'kill', node };
    case 1:
    case 2:
      return { type: 'restart', node };
    case 3:
      return { type: 'pause', node };
    case 4:
      return { type: 'resume', node };
    case 5:
      return { type: 'destroy', node: pick(rng, ['s1', 's2']) };
    case 6:
      return { type: 'join', node: pick(rng, ['s8', 's9']), labels: [] };
    case 7:
      return { type: 'kill', node: pick(rng, ['s8', 's9']) };
    default:
      return { type: 'isolate', node };
  }
}

/** Uses the cluster for a while. If the tab dies in the meantime, this never resolves, as in a real browser. */
async function runRandomly(live: LiveCluster, rng: Rng): Promise<void> {
  const { conductor } = live;
  // Stop as soon as the tab dies. Otherwise a store that just joined could still write through a new connection.
  const life = onWrite;
  for (let i = 0; i < 12; i++) {
    if (onWrite !== life) return;
    if (below(rng, 3) === 0) await conductor.step();
    else await conductor.advance(conductor.now + between(rng, 1, 120_000));
    if (below(rng, 2) === 0) await conductor.give(randomCommand(rng));
    if (below(rng, 3) === 0) live.noteClock(true);
  }
}

async function reopen(storedCluster: StoredCluster, env: ClusterEnv): Promise<LiveCluster> {
  for (const connection of connections) connection.close();
  connections.clear();
  const at = { ...storedCluster, session: await SessionDb.open(storedCluster.entry.id) };
  const known = await at.session.read(at.entry.generation);
  if (known === null) return expect.fail('the session is stored');
  const stored = { ...known, clock: await redoLog(at.entry, known.clock) };
  const disks = await disksOf(at, stored, env.locks);
  const checkpoint = await checkpointBefore(at.entry, stored.clock.at, 'e1');
  return restartCluster(at, { stored, disks, checkpoint }, env);
}

/** Returns what the databases hold now, and what they should hold according to the recording. */
async function bothDisks(
  { conductor }: LiveCluster,
  at: StoredCluster,
): Promise<[unknown, unknown]> {
  const model = memoryHosts();
  const again = await replay(conductor.recording(), { hosts: model });
  expect(again.hash()).toBe(conductor.hash());
  const images = new Map(model.images());
  const lives = conductor.generations();
  const digests = await Promise.all(
    lives.map(async ([node, life]) => {
      const disk = await IdbDisk.openExisting(diskName(at.entry.id, 1, node, life));
      const image = disk === null ? {} : await disk.load();
      disk?.close();
      return [node, imageDigest(image)];
    }),
  );
  return [digests, lives.map(([node]) => [node, imageDigest(images.get(node) ?? {})])];
}

test.each(Array.from({ length: sampled(6, 30) }, (_, i) => i + 1))(
  'seed %i: a tab that repeatedly dies mid-write reopens with disks that match its recording',
  async (seed) => {
    const rng = newRng(seed, 'deaths');
    const at = await newStoredCluster();
    // Cover both modes: nodes that write to their own disks, and nodes that share one write-ahead log.
    const env = (): ClusterEnv => ({ ...newEnv(), mayGather: seed % 3 > 0 });
    let live = await startNew(at, { edition: NEWEST_EDITION, seed, cluster }, env());
    for (let reload = 0; reload < 6; reload++) {
      const { died, end } = dieAfter(below(rng, 25), below(rng, 2) === 0);
      await Promise.race([runRandomly(live, rng), died]);
      end();
      live = await reopen(at, env());
      // Sometimes reopen again immediately, before anything new has reached a disk.
      if (below(rng, 2) === 0) {
        end();
        live = await reopen(at, env());
      }
      const [databases, model] = await bothDisks(live, at);
      expect(databases).toEqual(model);
    }
  },
);

test('after a reload the records start again from the first, and end with the power cut', async () => {
  const at = await newStoredCluster();
  const before: JournalRecord[] = [];
  const env = { ...newEnv(before), checkpointEvery: Infinity };
  const live = await startNew(at, { edition: NEWEST_EDITION, seed: 3, cluster }, env);
  await live.conductor.advance(live.conductor.now + 300_000);
  live.noteClock(true);
  const after: JournalRecord[] = [];
  await reopen(at, newEnv(after));
  expect(after.slice(0, before.length)).toEqual(before);
  const rest = after.slice(before.length).map(({ event }) => event.type);
  expect(rest[0]).toBe('command/given');
  expect(rest.filter((type) => type === 'node/booted')).toHaveLength(NODES.length);
});

test('disks that contradict the history are noticed, and a new history begins from them', async () => {
  const at = await newStoredCluster();
  const live = await startNew(at, { edition: NEWEST_EDITION, seed: 5, cluster }, newEnv());
  const labels = [{ key: 'zone', value: 'z1' }];
  await live.conductor.give({ type: 'join', node: 's9', labels });
  await live.conductor.advance(live.conductor.now + 600_000);
  await live.stop();
  for (const node of ['s1', 's2']) {
    const disk = await IdbDisk.open(diskName(at.entry.id, 1, node));
    const op = { type: 'put', store: 'cf_default', key: 'strange', value: 'v' } as const;
    await disk.commit([op], { from: [1, 0, 0, 0], to: [2, 0, 0, 0] });
    disk.close();
  }
  await expect(reopen(at, newEnv())).rejects.toBeInstanceOf(DisksDiffer);

  const session = await SessionDb.open(at.entry.id);
  const stored = await session.read(1);
  if (stored === null) return expect.fail('the session is stored');
  const disks = await disksOf(at, stored, newEnv().locks);
  const next: StoredCluster = { session, entry: { ...at.entry, generation: 2 } };
  const anew = await startFromDisks(next, { stored, disks }, newEnv());
  const begins = anew.conductor.now;
  // PD's clock also continues from where it was.
  expect(begins).toBeGreaterThan(live.conductor.now);
  const { base, cluster: begun } = anew.conductor.recording();
  expect(begun.joined).toEqual([['s9', labels]]);
  expect(new Map(base).get('s9')?.meta).toBeDefined();
  expect(new Map(base).get('s1')?.cf_default).toContainEqual(['strange', 'v']);

  await anew.conductor.advance(begins + 400_000);
  anew.noteClock(true);
  await anew.stop();
  const again = await reopen(next, newEnv());
  expect(again.conductor.now).toBeGreaterThanOrEqual(begins + 400_000);
});

test('a history that begins from the disks keeps what was tuned', async () => {
  const at = await newStoredCluster();
  const before: JournalRecord[] = [];
  const live = await startNew(at, { edition: NEWEST_EDITION, seed: 5, cluster }, newEnv(before));
  await live.conductor.give({ type: 'tune', control: 'region-size', value: 96 });
  await live.conductor.give({
    type: 'config-set',
    name: 'raftstore.raft-log-gc-count-limit',
    value: 50,
  });
  await live.conductor.give({ type: 'tune', control: 'delay', value: 200_000 });
  await live.conductor.give({ type: 'tune', control: 'timeout', value: 300_000 });
  await live.stop();
  const session = await SessionDb.open(at.entry.id);
  const stored = must(await session.read(1), 'the stored session');
  const disks = await disksOf(at, stored, newEnv().locks);
  const next: StoredCluster = { session, entry: { ...at.entry, generation: 2 } };
  const after: JournalRecord[] = [];
  const anew = await startFromDisks(next, { stored, disks }, newEnv(after));
  expect(worldOf({ records: after }).settings).toEqual(worldOf({ records: before }).settings);
  expect(anew.conductor.recording().commands.map(({ command }) => command.type)).toEqual([
    'tune',
    'tune',
  ]);
  await anew.stop();
});

test('an opened recording continues on IndexedDB with the same journal', async () => {
  const recorded = await startNew(
    await newStoredCluster(),
    { edition: NEWEST_EDITION, seed: 8, cluster },
    newEnv(),
  );
  await runRandomly(recorded, newRng(8, 'use'));
  const recording = recorded.conductor.recording();
  const at = await newStoredCluster();
  const opened = await startFromRecording(at, recording, newEnv());
  expect(opened.conductor.hash()).toBe(recorded.conductor.hash());
  await opened.conductor.advance(recorded.conductor.now + 200_000);
  await recorded.conductor.advance(recorded.conductor.now + 200_000);
  expect(opened.conductor.hash()).toBe(recorded.conductor.hash());
  opened.noteClock(true);
  await opened.stop();
  await expect(reopen(at, newEnv())).resolves.toBeDefined();
});

test('a store whose database is gone does not come back with an empty one', async () => {
  const at = await newStoredCluster();
  const deaths: string[] = [];
  const onDeath = (_node: string, reason: string) => void deaths.push(reason);
  const { conductor } = await startNew(
    at,
    { edition: NEWEST_EDITION, seed: 9, cluster },
    { ...newEnv(), onDeath },
  );
  await conductor.advance(conductor.now + 300_000);
  await conductor.give({ type: 'kill', node: 's1' });
  await deleteDatabase(diskName(at.entry.id, 1, 's1'));
  const given = await conductor.give({ type: 'restart', node: 's1' });
  expect(given).toMatchObject({
    refusal: { kind: 'host-died', error: expect.stringContaining('gone') },
  });
  expect(deaths).toHaveLength(1);
  expect(conductor.nodes.get('s1')).toBe('down');
  expect(conductor.recording().commands.map(({ command }) => command)).toEqual([
    { type: 'kill', node: 's1' },
    { type: 'restart', node: 's1', missed: ['s1'] },
  ]);
});
