// Tests that recordings and clusters from the first release still run, and what happens when they are damaged.
// testing/release/samples.slow.test.ts checks that the samples from every release open.

// @ci
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { runLine } from '../../lab/run-line.ts';
import { linkToPast } from '../../lab/core/create-link.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { rebase } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { challengesNamed, graded, markerOf } from '../../testing/fixtures/graded.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { replaySkippingCluster } from '../../testing/harness/fakes/test-running-cluster.ts';
import { openTab, restoreDatabases } from '../../testing/release/stored-cluster.ts';
import { accepted, storedBy } from '../../testing/release/testdata.ts';
import { ORIGINAL } from '../protocol/session-types.ts';

const { samples, expected } = storedBy('820c564');
const file = (name: string): string => must(samples[name]);
const hashOf = (name: string): string => (expected[name] as { hash: string }).hash;

/** The stored cluster's hash, as the first release reported it before the tab closed. */
const CLUSTER_HASH = '7e9c95543d9a3886';

function must<T>(value: T | null | undefined): T {
  return value ?? expect.fail('It is missing.');
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  vi.stubGlobal('navigator', {});
});

/** Restores the sample cluster, which has a killed store, a cut link and a disabled rule. Returns its session database's name. */
async function restore(): Promise<string> {
  const names = await restoreDatabases(file('cluster.json'));
  return must(names.find((name) => name.endsWith('/session')));
}

async function updateRow(
  name: string,
  store: string,
  key: IDBValidKey,
  to: (row: never) => unknown,
) {
  const database = await openDB(name);
  await database.put(store, to((await database.get(store, key)) as never), key);
  database.close();
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function expectFaultsAndData({ lab }: Tab): Promise<void> {
  expect(lab().conductor.nodes.get('s2')).toBe('down');
  expect(lab().world.broken).toEqual(['mut:M13']);
  expect(JSON.stringify(lab().conductor.commands)).toContain(
    '{"type":"cut","from":"s3","to":"c1"}',
  );
  for (const line of ['heal', 'get ann', 'wait 8s']) await runLine(lab(), line);
  expect(lab().evaluate("client('c1').last.value")).toMatchObject({ value: '43' });
}

test('a recording and a link are upgraded only when the run continues', async () => {
  const { room, desk, lab } = await openTab();
  for (const name of ['link.txt', 'transactions.json']) {
    const hash = hashOf(name);
    const opened = name.endsWith('.txt')
      ? accepted(readLink(file(name))).moment
      : accepted(readRecording(file(name)));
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

test('a recording reproduces its edition’s bug, which the newest edition has fixed', async () => {
  const { recording } = accepted(readRecording(file('lost-answer.json')));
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

test('an edited hand-in is still detected', async () => {
  const marker = markerOf(challengesNamed('two-leaders'));
  const resultOf = async (text: string) =>
    (await graded(marker, { text })).outcomes[0]?.diagnosis.kind;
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
  const { recording } = accepted(readLink(accepted(made).fragment)).moment;
  expect(recording).toMatchObject({ edition: 1, commands: { length: 4 } });
  expect(tab.lab().journal.since(0)[0]?.event.type).toBe('world/started');
  await expectFaultsAndData(tab);
  await tab.room.end();
  // The upgrade is part of the stored history.
  const again = await openTab();
  expect(again.room.state.notices).toEqual([]);
  expect(
    again.lab().conductor.commands.filter(({ command }) => command.type === 'upgrade'),
  ).toHaveLength(1);
  await again.room.end();
});

test('skipping the replay keeps the faults, and the history can be replayed later', async () => {
  await restore();
  const tab = await openTab(replaySkippingCluster());
  expect(tab.room.state.notices).toMatchObject([{ kind: 'history-begins-anew', why: 'skipped' }]);
  await expectFaultsAndData(tab);
  // Starting over never deletes a history that contains commands, no matter how often it is repeated.
  for (let i = 0; i < 3; i++) await tab.desk.startOver();
  const { id, histories } = await tab.row();
  expect(histories).toMatchObject([{ kind: 'earlier', commands: 4 }, { kind: 'earlier' }]);
  const { key } = must(histories[0]);
  const kept = accepted(readRecording(accepted(await tab.desk.history(id, key)).text));
  expect(await replayProblem(kept.recording, CLUSTER_HASH)).toBeNull();
  await tab.desk.removeHistory(id, key);
  expect((await tab.row()).histories).toHaveLength(1);
  await tab.room.end();
});

test.each<[string, (session: string) => Promise<void>]>([
  ['a command', (session) => updateRow(session, 'commands', [1, 1], () => 'garbled')],
  ['the database', (session) => updateRow(session, 'loom', 'format', () => 'garbled')],
])('a history is kept and listed as unreadable if %s is damaged', async (_what, damage) => {
  await damage(await restore());
  const { room, desk, row } = await openTab();
  const { id, histories } = await row();
  const { text } = accepted(await desk.history(id, must(histories[0]).key));
  expect(histories[0]?.kind).toBe('unreadable');
  expect([text.includes('garbled'), text.includes('mut:M13')]).toEqual([true, true]);
  await room.end();
});

test('a later edition is left alone', async () => {
  const later = (head: { recording: object }) => ({
    ...head,
    recording: { ...head.recording, edition: NEWEST_EDITION + 1 },
  });
  await updateRow(await restore(), 'heads', 1, later);
  expect((await openTab()).room.state.phase.name).toBe('newer');
  expect(
    readRecording(later({ recording: JSON.parse(file('regions.json')) }).recording),
  ).toMatchObject({
    reason: expect.stringContaining('Open it with a newer version.'),
  });
});

test('a recording that no longer fits opens with a notice, and its original is kept', async () => {
  const { room, desk, row } = await openTab();
  const { recording } = accepted(readRecording(file('raft-faults.json')));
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
  const { text } = accepted(await desk.history((await row()).id, ORIGINAL));
  expect(accepted(readRecording(text)).recording).toEqual(twice);
  await desk.startOver();
  expect(room.state.notices).toEqual([]);
  await room.end();
});
