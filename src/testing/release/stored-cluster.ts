// Stores a cluster in IndexedDB as a tab does, and opens a dump of such databases again.

import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { must } from '../../base/assert.ts';
import { dumpUnder } from '../../browser/storage/stored-rows.ts';
import { ClusterSwitcher } from '../../browser/worker/cluster-switcher.ts';
import { runLine } from '../../lab/run-line.ts';
import { roomOf, skippingRoom } from '../harness/fakes/room-of.ts';
import { accepted } from './testdata.ts';

interface Dump {
  readonly databases: { name: string; stores: Record<string, [IDBValidKey, unknown][]> }[];
}

/** Opens the stored cluster, or else a new one with one store. */
export async function openTab({ room } = roomOf()) {
  await room.loadSoon();
  const hold = () => Promise.resolve(() => undefined);
  const desk = new ClusterSwitcher(room, { exclusive: true, hold, held: async () => new Set() });
  const first = { stores: 1, clients: 1, seed: 1, settings: {} };
  await desk.begin(
    { memory: null, link: null, host: 'one', first, cluster: null, stopped: null },
    null,
  );
  const lab = () => must(room.running, 'a cluster').lab;
  const row = async () =>
    must(
      (await desk.list()).clusters.find(({ open }) => open === 'here'),
      'its row',
    );
  const run = async (...lines: string[]): Promise<void> => {
    for (const line of lines) accepted(await runLine(lab(), line));
  };
  return { room, desk, lab, row, run };
}

/** A dump writes binary keys as hexadecimal text. */
const revived = (_name: string, value: { bytes?: string } | null): unknown =>
  typeof value?.bytes === 'string' ? Uint8Array.from(Buffer.from(value.bytes, 'hex')) : value;

/** Replaces the browser's databases with those of a dump, and returns their names. */
export async function restoreDatabases(dump: string): Promise<string[]> {
  globalThis.indexedDB = new IDBFactory();
  const { databases } = JSON.parse(dump, revived) as Dump;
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

/** Dumps a cluster whose second history branches off its first. */
export async function writeDatabases(): Promise<string> {
  const { room, desk, run } = await openTab(roomOf({ build: __BUILD_ID__, engine: __ENGINE_ID__ }));
  await run('put ann 1', 'wait 4s', 'put ann 2', 'wait 1s');
  accepted(await must(desk.histories, 'histories').backTo({ at: 3_500_000, records: null }));
  await desk.histories?.settled();
  await run('put ann 3', 'begin', 'txn-put bob 4', 'commit', 'wait 2s');
  await room.end();
  return JSON.stringify(JSON.parse(await dumpUnder('loom/')));
}

export async function openDatabases(dump: string): Promise<object> {
  await restoreDatabases(dump);
  const { room, desk, lab } = await openTab();
  const hash = lab().hash();
  const notices = room.state.notices.map(({ kind }) => kind);
  const otherHistories: string[] = [];
  for (const { number, live } of (await desk.histories?.list()) ?? []) {
    if (live) continue;
    accepted(await must(desk.histories, 'histories').open(number));
    await desk.histories?.settled();
    otherHistories.push(lab().hash());
  }
  await room.end();
  return { hash, notices, otherHistories, fromDisks: await readFromDisks(dump) };
}

/** A replay computes the disks again, so only skipping it shows that the stored ones can be read. */
async function readFromDisks(dump: string): Promise<object> {
  await restoreDatabases(dump);
  const { room, lab, run } = await openTab(skippingRoom());
  const notices = room.state.notices.map(({ kind }) => kind);
  await run('heal', 'get ann', "wait until {client('c1').last.ended}");
  const ann = accepted(lab().evaluate("client('c1').last.value")).value;
  await room.end();
  return { notices, ann };
}
