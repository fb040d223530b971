// Creates IndexedDB dumps of a cluster as a browser tab would store it, and reopens them to test compatibility between
// releases.

import { deserialize, serialize } from 'node:v8';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { assert, must } from '../../base/assert.ts';
import type { TrafficRequest } from '../../browser/protocol/session-types.ts';
import { dumpUnder } from '../../browser/storage/stored-rows.ts';
import { ClusterSwitcher } from '../../browser/worker/cluster-switcher.ts';
import type { EngineOptions, RunningCluster } from '../../browser/worker/running-cluster.ts';
import { runLine } from '../../lab/run-line.ts';
import { fieldOf } from '../../lab/syntax/field-path.ts';
import {
  testRunningCluster,
  replaySkippingCluster,
} from '../harness/fakes/test-running-cluster.ts';
import { accepted } from './testdata.ts';

interface Dump {
  readonly databases: { name: string; stores: Record<string, [IDBValidKey, unknown][]> }[];
}

const ANY_TRAFFIC: TrafficRequest = { seed: null, last: null };

/**
 * Opens the stored cluster, or a new one-store cluster if there is none. With `traffic`, it opens the Traffic view's
 * cluster instead.
 */
export async function openTab({ room } = testRunningCluster(), traffic?: TrafficRequest) {
  await room.loadDeferred();
  const hold = () => Promise.resolve(() => undefined);
  const switcher = new ClusterSwitcher(room, {
    exclusive: true,
    hold,
    held: async () => new Set(),
  });
  const first = { stores: 1, clients: 1, seed: 1, settings: {} };
  await switcher.begin(
    { memory: null, link: null, host: 'one', first, cluster: null, stopped: null, traffic },
    null,
  );
  const lab = () => must(room.running, 'a cluster').lab;
  const row = async () =>
    must(
      (await switcher.list()).clusters.find(({ open }) => open === 'here'),
      'its row',
    );
  const run = async (...lines: string[]): Promise<void> => {
    for (const line of lines) accepted(await runLine(lab(), line));
  };
  return { room, desk: switcher, lab, row, run };
}

/** A JSON reviver for dumps, which store binary keys as hex and checkpoints as serialized structured clones. */
function reviver(_name: string, value: { bytes?: string; clone?: string } | null): unknown {
  if (typeof value?.clone === 'string') return deserialize(Buffer.from(value.clone, 'base64'));
  return typeof value?.bytes === 'string'
    ? Uint8Array.from(Buffer.from(value.bytes, 'hex'))
    : value;
}

/** Replaces the browser's databases with the ones in a dump, and returns their names. */
export async function restoreDatabases(dump: string): Promise<string[]> {
  globalThis.indexedDB = new IDBFactory();
  const { databases } = JSON.parse(dump, reviver) as Dump;
  for (const { name, stores } of databases) {
    const database = await openDB(name, 1, {
      upgrade: (fresh) => Object.keys(stores).forEach((store) => fresh.createObjectStore(store)),
    });
    for (const [store, rows] of Object.entries(stores))
      for (const [key, value] of rows) await database.put(store, value, key);
    database.close();
  }
  return databases.map(({ name }) => name);
}

function emptyBrowser(options: Partial<EngineOptions> = {}): ReturnType<typeof testRunningCluster> {
  globalThis.indexedDB = new IDBFactory();
  return testRunningCluster({ build: __BUILD_ID__, engine: __ENGINE_ID__, ...options });
}

async function closeAndDump(room: RunningCluster): Promise<string> {
  await room.end();
  const dump = JSON.parse(await dumpUnder('loom/')) as Dump;
  // Add the checkpoints as structured clones. The page's own dump omits the contents of maps and sets, which are needed
  // to resume.
  for (const { name, stores } of dump.databases)
    for (const row of stores['checkpoints'] ?? []) {
      const database = await openDB(name);
      row[1] = { clone: serialize(await database.get('checkpoints', row[0])).toString('base64') };
      database.close();
    }
  return JSON.stringify(dump);
}

/** Dumps a cluster whose second history branches off its first. */
export async function writeDatabases(): Promise<string> {
  const { room, desk: switcher, run } = await openTab(emptyBrowser());
  await run('put ann 1', 'wait 4s', 'put ann 2', 'wait 1s');
  accepted(
    await must(switcher.histories.loaded, 'histories').backTo({ at: 3_500_000, records: null }),
  );
  await switcher.histories.loaded?.settled();
  await run('put ann 3', 'begin', 'txn-put bob 4', 'commit', 'wait 2s');
  return closeAndDump(room);
}

export async function openDatabases(dump: string): Promise<object> {
  await restoreDatabases(dump);
  const { room, desk: switcher, lab } = await openTab();
  const hash = lab().hash();
  const notices = room.state.notices.map(({ kind }) => kind);
  const otherHistories: string[] = [];
  for (const { number, live } of (await switcher.histories.loaded?.list()) ?? []) {
    if (live) continue;
    accepted(await must(switcher.histories.loaded, 'histories').open(number));
    await switcher.histories.loaded?.settled();
    otherHistories.push(lab().hash());
  }
  await room.end();
  return { hash, notices, otherHistories, fromDisks: await readFromDisks(dump) };
}

/** Reads the cluster from its stored disks. The replay is skipped, because it would rebuild the disks instead of testing them. */
async function readFromDisks(dump: string): Promise<object> {
  await restoreDatabases(dump);
  const { room, lab, run } = await openTab(replaySkippingCluster());
  const notices = room.state.notices.map(({ kind }) => kind);
  await run('heal', 'get ann', "wait until {client('c1').last.ended}");
  const ann = accepted(lab().evaluate("client('c1').last.value")).value;
  await room.end();
  return { notices, ann };
}

/** Dumps the Traffic view's cluster while requests are waiting in its leader's queue. */
export async function writeTraffic(): Promise<string> {
  const { room, run } = await openTab(emptyBrowser(), ANY_TRAFFIC);
  await run('load traffic 200/s', 'wait 300ms');
  return closeAndDump(room);
}

/**
 * Opens a dump of the Traffic view's cluster. The engine version is pinned, because restarting the load would otherwise
 * upgrade the cluster and change its hash.
 */
export async function openTraffic(dump: string, edition: number): Promise<object> {
  await restoreDatabases(dump);
  const tab = testRunningCluster();
  tab.room.set({ chosenEdition: edition });
  const { room, desk: switcher, lab } = await openTab(tab, ANY_TRAFFIC);
  const result = {
    hash: lab().hash(),
    notices: room.state.notices.map(({ kind }) => kind),
    clusters: (await switcher.list()).clusters.map(({ name }) => name),
    rate: lab().world.clients['c1']?.load?.load.rate,
  };
  await room.end();
  return result;
}

/** Dumps a short history that has a checkpoint followed by a write. */
export async function writeCheckpoint(): Promise<string> {
  // Advance the fake wall clock. Otherwise checkpoints would appear to cost nothing, and the sample would get several.
  let ms = 0;
  const { room, run } = await openTab(
    emptyBrowser({ checkpointEvery: 1000, wallMs: () => (ms += 1) }),
  );
  await run('put ann 1', 'wait until {op(1).ended}');
  await room.afterCall();
  await run('put ann 2', 'wait until {op(2).ended}');
  return closeAndDump(room);
}

/**
 * Opens a dump twice and compares the results. The first time, the engine stamp matches the checkpoint's, so the cluster
 * resumes from it. The second time, the stamp differs, which forces a replay.
 */
export async function openCheckpoint(dump: string): Promise<object> {
  const { databases } = JSON.parse(dump, reviver) as Dump;
  const [row] = databases.flatMap(({ stores }) => stores['checkpoints'] ?? []);
  const stamp = fieldOf(must(row, 'a checkpoint')[1], 'engine');
  const openWith = async (engine: string): Promise<object> => {
    await restoreDatabases(dump);
    const tab = testRunningCluster({ engine });
    const { room, lab } = await openTab(tab);
    const skipped = tab.news.findLast((each) => each.news === 'reset')?.begin?.records ?? 0;
    const result = {
      hash: lab().hash(),
      notices: room.state.notices.map(({ kind }) => kind),
      ann: accepted(lab().evaluate("key('ann').value")).value,
    };
    await room.end();
    const hasResumed = skipped > 0;
    assert(
      hasResumed === (engine === stamp),
      'a checkpoint is used exactly when its stamp matches',
    );
    return result;
  };
  return { thisEngine: await openWith(__ENGINE_ID__), otherEngine: await openWith('other') };
}
