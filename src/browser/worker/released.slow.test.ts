// What an earlier release stored opens, whole. The files in testing/testdata/820c564 were written by that release's own
// code and must never be regenerated: if this test fails, the change needs an edition (tikv/editions.ts) or a migration.

import { readFileSync } from 'node:fs';
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { runLine } from '../../lab/run-line.ts';
import { linkToPast } from '../../lab/links.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { readRecording, type Read } from '../../lab/recording/recording-format.ts';
import { rebase } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { challengesNamed, graded, markerOf } from '../../testing/fixtures/graded.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { roomOf, skippingRoom } from '../../testing/harness/fakes/room-of.ts';
import { ClusterSwitcher } from './cluster-switcher.ts';
import { ORIGINAL } from '../protocol/session-types.ts';

const file = (name: string): string =>
  readFileSync(new URL(`../../testing/testdata/820c564/${name}`, import.meta.url), 'utf8');
const HASHES: Record<string, string> = JSON.parse(file('hashes.json'));

function must<T>(value: T | null | undefined): T {
  return value ?? expect.fail('It is missing.');
}

/** A dump writes binary keys as hexadecimal text. */
const revived = (_name: string, value: { bytes?: string } | null) =>
  value?.bytes === undefined ? value : Uint8Array.from(Buffer.from(value.bytes, 'hex'));

function read<T>(answer: Read<T>): T {
  if (!answer.ok) throw new Error(answer.reason);
  return answer;
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  vi.stubGlobal('navigator', {});
});

async function openTab({ room } = roomOf()) {
  const hold = () => Promise.resolve(() => undefined);
  const desk = new ClusterSwitcher(room, { exclusive: true, hold, held: async () => new Set() });
  const first = { stores: 1, clients: 1, seed: 1, settings: {} };
  await desk.begin(
    { memory: null, link: null, host: 'one', first, cluster: null, stopped: null },
    null,
  );
  const lab = () => must(room.running).lab;
  const row = async () => must((await desk.list()).clusters.find(({ open }) => open === 'here'));
  return { room, desk, lab, row };
}

/** Puts the stored cluster into the browser: a killed store, a cut link and a broken rule. Returns its session's name. */
async function restore(): Promise<string> {
  const { databases } = JSON.parse(file('cluster.json'), revived) as {
    databases: { name: string; stores: Record<string, [IDBValidKey, unknown][]> }[];
  };
  for (const { name, stores } of databases) {
    const database = await openDB(name, 1, {
      upgrade: (fresh) => Object.keys(stores).forEach((store) => fresh.createObjectStore(store)),
    });
    for (const [store, rows] of Object.entries(stores))
      for (const [key, value] of rows) await database.put(store, value, key);
    database.close();
  }
  return must(databases.find(({ name }) => name.endsWith('/session'))).name;
}

async function change(name: string, store: string, key: IDBValidKey, to: (row: never) => unknown) {
  const database = await openDB(name);
  await database.put(store, to((await database.get(store, key)) as never), key);
  database.close();
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function expectAsItWas({ lab }: Tab): Promise<void> {
  expect(lab().conductor.nodes.get('s2')).toBe('down');
  expect(lab().world.broken).toEqual(['mut:M13']);
  expect(JSON.stringify(lab().conductor.commands)).toContain(
    '{"type":"cut","from":"s3","to":"c1"}',
  );
  for (const line of ['heal', 'get ann', 'wait 8s']) await runLine(lab(), line);
  expect(lab().evaluate("client('c1').last.value")).toMatchObject({ value: '43' });
}

test('recordings and a link replay to their hashes, and are upgraded only when they go on', async () => {
  const { room, desk, lab } = await openTab();
  for (const [name, hash] of Object.entries(HASHES)) {
    if (name === 'cluster.json') continue;
    const opened = name.endsWith('.txt')
      ? read(readLink(file(name))).moment
      : read(readRecording(file(name)));
    expect(await desk.openRecording(opened, 'end'), name).toEqual({ ok: true });
    expect(await runLine(lab(), 'kill s99')).toMatchObject({ ok: false });
    expect(lab().hash(), name).toBe(hash);
    expect(JSON.parse(lab().export())).toMatchObject({ edition: 1, hash });
    await runLine(lab(), 'wait 1ms');
    await runLine(lab(), 'heal');
    expect(lab().conductor.commands.slice(opened.recording.commands.length)).toMatchObject([
      { at: opened.recording.end?.at, command: { type: 'upgrade', edition: NEWEST_EDITION } },
      { command: { type: 'heal' } },
    ]);
  }
  expect(await replayProblem(lab().conductor.recording(), lab().hash())).toBeNull();
  expect(room.state.notices).toEqual([]);
  await room.end();
});

test('a recording keeps the mistake of its edition, which the newest edition does not make', async () => {
  const { recording } = read(readRecording(file('lost-answer.json')));
  const statusIn = async (edition: number) => {
    let status = '';
    const onRecords = (records: readonly JournalRecord[]) => {
      for (const { event } of records)
        if (event.type === 'client/op-ended') status = event.outcome.status;
    };
    await rebase({ ...recording, edition }, null, { onRecords });
    return status;
  };
  expect([await statusIn(1), await statusIn(NEWEST_EDITION)]).toEqual(['failed', 'undetermined']);
});

test('hand-ins keep their grade, and one that was edited is still found', async () => {
  const marker = markerOf(challengesNamed('two-leaders'));
  const resultOf = async (text: string) =>
    (await graded(marker, { text })).outcomes[0]?.diagnosis.kind;
  expect(await resultOf(file('hand-in-link.txt'))).toBe('solved');
  expect(await resultOf(file('hand-in-file.json'))).toBe('solved');
  const forged = file('hand-in-file.json').replace('"hash":""', `"hash":"${'0'.repeat(16)}"`);
  expect(await resultOf(forged)).toBe('edited');
});

test('a stored cluster comes back with its faults, its history and its link', async () => {
  await restore();
  const tab = await openTab();
  expect(tab.room.state.notices).toEqual([]);
  const made = await linkToPast(tab.lab(), {
    at: must(tab.lab().conductor.commands.at(-1)).at - 1,
    records: null,
  });
  const { recording } = read(readLink(read(made as Read<{ fragment: string }>).fragment)).moment;
  expect(recording).toMatchObject({ edition: 1, commands: { length: 4 } });
  expect(tab.lab().journal.since(0)[0]?.event.type).toBe('world/started');
  await expectAsItWas(tab);
  await tab.room.end();
  // The upgrade is part of the stored history.
  const again = await openTab();
  expect(again.room.state.notices).toEqual([]);
  expect(
    again.lab().conductor.commands.filter(({ command }) => command.type === 'upgrade'),
  ).toHaveLength(1);
  await again.room.end();
});

test('whoever skips the replay keeps the faults, and can replay the history later', async () => {
  await restore();
  const tab = await openTab(skippingRoom());
  expect(tab.room.state.notices).toMatchObject([{ kind: 'history-begins-anew', why: 'skipped' }]);
  await expectAsItWas(tab);
  // Starting over, however often, deletes no history that has anything in it.
  for (let i = 0; i < 3; i++) await tab.desk.startOver();
  const { id, histories } = await tab.row();
  expect(histories).toMatchObject([{ kind: 'earlier', commands: 4 }, { kind: 'earlier' }]);
  const { key } = must(histories[0]);
  const kept = read(readRecording(read(await tab.desk.history(id, key)).text));
  expect(await replayProblem(kept.recording, must(HASHES['cluster.json']))).toBeNull();
  await tab.desk.removeHistory(id, key);
  expect((await tab.row()).histories).toHaveLength(1);
  await tab.room.end();
});

test.each<[string, (session: string) => Promise<void>]>([
  ['a command', (session) => change(session, 'commands', [1, 1], () => 'garbled')],
  ['the database', (session) => change(session, 'loom', 'format', () => 'garbled')],
])('a history is kept and listed as unreadable if %s is damaged', async (_what, damage) => {
  await damage(await restore());
  const { room, desk, row } = await openTab();
  const { id, histories } = await row();
  const { text } = read(await desk.history(id, must(histories[0]).key));
  expect(histories[0]?.kind).toBe('unreadable');
  expect([text.includes('garbled'), text.includes('mut:M13')]).toEqual([true, true]);
  await room.end();
});

test('a later edition is left alone', async () => {
  const later = (head: { recording: object }) => ({
    ...head,
    recording: { ...head.recording, edition: NEWEST_EDITION + 1 },
  });
  await change(await restore(), 'heads', 1, later);
  expect((await openTab()).room.state.phase.name).toBe('newer');
  expect(
    readRecording(later({ recording: JSON.parse(file('regions.json')) }).recording),
  ).toMatchObject({
    reason: expect.stringContaining('Open it with a newer version.'),
  });
});

test('a recording that no longer fits opens with a notice, and its original is kept', async () => {
  const { room, desk, row } = await openTab();
  const { recording } = read(readRecording(file('raft-faults.json')));
  const twice = {
    ...recording,
    commands: [...recording.commands.slice(0, 3), ...recording.commands.slice(2)],
  };
  const differs = { dropped: [expect.stringMatching(/^Command 4 .* is already down/)] };
  expect(await desk.openRecording({ recording: twice, hash: null }, 'end')).toMatchObject({
    ok: true,
    differs,
  });
  expect(room.state.notices).toMatchObject([{ kind: 'recording-differs', divergence: differs }]);
  const { text } = read(await desk.history((await row()).id, ORIGINAL));
  expect(read(readRecording(text)).recording).toEqual(twice);
  await desk.startOver();
  expect(room.state.notices).toEqual([]);
  await room.end();
});
