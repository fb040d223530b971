// Tests switching histories when the disks are large enough for the new history to reuse them.

import 'fake-indexeddb/auto';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { must } from '../../base/assert.ts';
import { digestOf } from '../../base/hash.ts';
import { openTab, restoreDatabases } from '../../testing/release/stored-cluster.ts';
import { accepted } from '../../testing/release/testdata.ts';
import { redoLog } from '../storage/disk-log.ts';
import { readDisk } from '../storage/disks.ts';
import { diskName } from '../storage/idb-disk.ts';
import { databasesUnder, dumpUnder } from '../storage/stored-rows.ts';

type Tab = Awaited<ReturnType<typeof openTab>>;

afterEach(() => vi.restoreAllMocks());

/** A database dump of a three-store cluster with over 1,000 rows. Late in its history, S4 joins and S3 is destroyed. */
let dump = '';
let id = '';

beforeAll(async () => {
  await restoreDatabases('{"databases":[]}');
  const { room, desk, run } = await openTab();
  accepted(await desk.create({ stores: 3, clients: 1, seed: 1, settings: {} }));
  await run('wait 3s', 'load traffic 200/s for 3500ms --keys growing');
  await run('wait 3100ms', 'join s4', 'wait 200ms', 'destroy s3', 'wait 200ms');
  id = must(room.state.cluster, 'a cluster').id;
  await room.end();
  dump = await dumpUnder('loom/');
}, 60_000);

async function openDump(): Promise<Tab> {
  await restoreDatabases(dump);
  return openTab();
}

const historiesOf = ({ desk }: Tab) => must(desk.histories.loaded, 'histories');
const numbers = async (tab: Tab): Promise<string[]> =>
  (await historiesOf(tab).list()).map(({ number, live }) => `${number}${live ? '*' : ''}`);
const cutAt = (tab: Tab, ago: number) => ({ at: tab.lab().conductor.now - ago, records: null });

async function goBack(tab: Tab, ago: number): Promise<void> {
  accepted(await historiesOf(tab).backTo(cutAt(tab, ago)));
  await historiesOf(tab).settled();
}

async function switchTo(tab: Tab, number: number): Promise<void> {
  accepted(await historiesOf(tab).open(number));
  await historiesOf(tab).settled();
}

/** Reloads the tab and expects no notices. A reload shows one if the disks differ from a replay. */
async function reload(tab: Tab): Promise<Tab> {
  await tab.room.end();
  const next = await openTab();
  expect(next.room.state.notices).toEqual([]);
  return next;
}

const nodesWithDisks = async (): Promise<string[]> =>
  (await databasesUnder(`loom/${id}/`)).flatMap((name) => /\d+\/s\d$/.exec(name) ?? []);

test('going back writes only the rows that differ, and a reload finds the new history on the disks', async () => {
  let tab = await openDump();
  const put = vi.spyOn(IDBObjectStore.prototype, 'put');
  await goBack(tab, 150_000);
  expect(put.mock.calls.length).toBeLessThan(300);
  await tab.run('put ann 1', 'wait 1s');
  tab = await reload(tab);
  expect(await numbers(tab)).toEqual(['1', '2*']);
  await tab.room.end();
}, 60_000);

test('switching histories creates and deletes disks to match the stores', async () => {
  let tab = await openDump();
  const hash = tab.lab().hash();
  await goBack(tab, 500_000);
  expect(await nodesWithDisks()).toEqual(['1/s1', '1/s2', '1/s3']);
  tab = await reload(tab);
  await switchTo(tab, 1);
  expect([tab.lab().hash(), await nodesWithDisks()]).toEqual([hash, ['1/s1', '1/s2', '1/s4']]);
  tab = await reload(tab);
  expect(await numbers(tab)).toEqual(['1*', '2']);
  await tab.room.end();
}, 60_000);

/** Lets the tab start this many writes to browser storage, and rejects all later ones. */
function failWritesAfter(writes: number): void {
  let left = writes;
  const count = (): void => {
    if (left-- <= 0) throw new Error('The tab has ended.');
  };
  // oxlint-disable-next-line typescript/unbound-method -- It is applied to its database below.
  const { transaction } = IDBDatabase.prototype;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function begin(
    this: IDBDatabase,
    ...parameters
  ) {
    if (parameters[1] === 'readwrite') count();
    return transaction.apply(this, parameters);
  });
  const remove = indexedDB.deleteDatabase.bind(indexedDB);
  vi.spyOn(indexedDB, 'deleteDatabase').mockImplementation((name) => (count(), remove(name)));
}

/** Returns a digest of the stored disks, which is the data that a user would get by skipping the replay. */
async function storedDisks(): Promise<string> {
  await redoLog({ id, generation: 1 }, { at: 0, after: null });
  const disks = ['s1', 's2', 'pd1'].map((node) => readDisk(diskName(id, 1, node)));
  return digestOf((await Promise.all(disks)).map(({ image }) => image));
}

test.each([
  ['goes back', false],
  ['returns to a longer history', true],
])(
  'a tab that %s and ends after any write loses neither history, and never mixes their disks',
  async (_what, returns) => {
    const first = await openDump();
    if (returns) await goBack(first, 100_000);
    await first.room.end();
    const before = await dumpUnder('loom/');
    const disks = new Set<string>();
    for (let writes = 0, hasFinished = false; !hasFinished; writes++) {
      await restoreDatabases(before);
      const tab = await openTab();
      const histories = historiesOf(tab);
      const old = { recording: tab.lab().conductor.recording(), hash: tab.lab().hash() };
      const { history, left } = accepted(
        await (returns ? histories.open(1) : histories.backTo(cutAt(tab, 100_000))),
      );
      failWritesAfter(writes);
      hasFinished = await histories.settled().then(
        () => true,
        () => false,
      );
      const { commands } = tab.lab().conductor;
      vi.restoreAllMocks();
      await tab.room.end();
      disks.add(await storedDisks());
      const next = await openTab();
      expect(next.room.state.notices).toEqual([]);
      expect(await numbers(next), `after ${writes}`).toEqual(returns ? ['1*', '2'] : ['1', '2*']);
      expect(next.lab().conductor.commands.slice(0, commands.length)).toEqual(commands);
      expect(next.lab().conductor.now).toBe(history.kind === 'unreadable' ? null : history.until);
      expect(await historiesOf(next).recording(left.number)).toMatchObject(old);
      await next.room.end();
    }
    expect(disks.size).toBe(2);
  },
  600_000,
);
