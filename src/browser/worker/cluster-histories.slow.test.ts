// Tests a cluster's branching histories through the page's API. LOOM_HISTORY_RUNS sets the number of random runs.

// @ci
import { afterEach, expect, test, vi } from 'vitest';
import { below, newRng } from '../../base/rng.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { readRecording, type Read } from '../../lab/recording/recording-format.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { newWorld } from '../../projections/state/world.ts';
import { rebase } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { fakePage, type FakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';
import type { OpenRequest } from '../protocol/protocol.ts';
import { databasesUnder } from '../storage/stored-rows.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

afterEach(() => vi.unstubAllGlobals());

function ok<T>(answer: Read<T>): T {
  return answer.ok ? answer : expect.fail(answer.reason);
}

/** Returns a function that opens tabs in the same fake browser. `crash` kills a tab without warning. */
function newBrowser(request: Partial<OpenRequest> = {}) {
  const newTab = fakeBrowser({ webLocks: true });
  return async () => {
    const tab = newTab();
    const page = await fakePage(request, tab);
    return { ...page, crash: () => [tab.close(), page.close()] };
  };
}

async function run({ call }: FakePage, ...lines: string[]): Promise<void> {
  for (const line of lines) expect(await call.run(line), line).toMatchObject({ ok: true });
}

const recordingOf = async ({ session }: FakePage, number: number) =>
  ok(readRecording(ok(await session.histories.export(number)).text));
const typesOf = async (page: FakePage, number: number) =>
  (await recordingOf(page, number)).recording.commands.map(({ command }) => command.type);
const numbers = async ({ session }: FakePage) =>
  (await session.histories.list()).map(({ number, live }) => (live ? `${number}*` : `${number}`));
const at = (seconds: number) => ({ at: seconds * 1_000_000, records: null });

const FAULTS = ['kill s1', 'kill s2', 'restart s1', 'restart s2', 'cut s1 s3', 'heal', 'pause s3'];
const LINES = [...FAULTS, 'put ann 1', 'put bob 2', 'join s4', 'destroy s2', 'split m'];
const HOSTS: readonly Partial<OpenRequest>[] = [
  { host: 'one' },
  // There are no real workers here, but in this mode each node still commits its own writes.
  { host: 'workers' },
  { memory: 'A test.' },
];
const RUNS = Number(process.env['LOOM_HISTORY_RUNS'] ?? sampled(1, 3));

/** Expects the page's records and state to match a fresh replay of the current recording. */
async function expectFresh(page: FakePage, world: () => unknown): Promise<void> {
  // Get the hash from the cluster. An exported file omits it while storage seems stuck, which depends on the wall clock.
  const hash = await page.call.hash();
  const { recording } = ok(readRecording(await page.call.export()));
  const records: JournalRecord[] = [];
  const fresh = await rebase(recording, null, { onRecords: (more) => void records.push(...more) });
  expect([fresh.hash, fresh.fits]).toEqual([hash, true]);
  const kept = page.session.kept();
  expect(kept.map(brief)).toEqual(records.slice(kept[0]?.n ?? records.length).map(brief));
  expect(world()).toEqual(await page.call.state());
}

const brief = ({ n, at, event }: JournalRecord): string => `${n} ${at} ${event.type}`;

/** Folds the page's records into a `World` as they arrive. Returns a getter for that state. */
function follow({ session }: FakePage) {
  let world = newWorld();
  session.onRecords({
    reset: (begin) => (world = begin ?? newWorld()),
    records: (batch) => batch.forEach((record) => foldRecord(world, record)),
  });
  return () => world;
}

test.each(Array.from({ length: RUNS }, (_, seed) => seed))(
  'seed %i: every history keeps its hash across rewinds, forks, switches and reloads',
  async (seed) => {
    const rng = newRng(seed, 'histories');
    const host = HOSTS[seed % HOSTS.length];
    const open = newBrowser({ ...host, first: { stores: 3, clients: 1, seed, settings: {} } });
    let page = await open();
    let world = follow(page);
    const line = (): string => LINES[below(rng, LINES.length)] ?? '';
    const goOn = async (): Promise<void> => {
      await page.call.run(line());
      await run(page, `wait ${200 + below(rng, 800)}ms`);
    };
    /** The hash that each history had while it was live. */
    const hashes = new Map<number, string>();
    const live = async () => (await page.session.histories.list()).find((each) => each.live);
    const saveHash = async () => hashes.set((await live())?.number ?? 0, await page.call.hash());
    await run(page, 'wait 1s', 'put joe 0', 'wait 1s');
    await goOn();
    for (let round = 0; round < 3; round++) {
      await saveHash();
      const kept = page.session.kept();
      const record = kept[below(rng, kept.length)] ?? expect.fail('The page has no records.');
      const cut = { at: record.at, records: record.n + 1 };
      if (round === 1) await page.session.histories.prepare(cut);
      const acted = await page.session.histories.actAt(cut, { line: line() });
      expect(acted.switched !== null).toBe(acted.answer?.ok);
      if (acted.switched === null) ok(await page.session.histories.backTo(cut));
      expect([await page.call.now(), page.session.kept().find(({ n }) => n === record.n)]).toEqual([
        record.at / 1000,
        record,
      ]);
      await goOn();
      await expectFresh(page, world);
      await saveHash();
      const number = 1 + below(rng, hashes.size);
      ok(await page.session.histories.open(number));
      expect(await page.call.hash()).toBe(hashes.get(number));
      await goOn();
      await expectFresh(page, world);
      if (host?.memory !== undefined || round === 1) continue;
      page.crash();
      page = await open();
      world = follow(page);
      expect([page.session.state().notices, (await live())?.number]).toEqual([[], number]);
      await goOn();
    }
    await saveHash();
    for (const [number, hash] of hashes)
      expect(await replayProblem((await recordingOf(page, number)).recording, hash)).toBeNull();
    expect(hashes.size).toBe(4);
    page.crash();
  },
  60_000,
);

test('histories store only their own commands, and survive the deletion of their parents', async () => {
  const open = newBrowser();
  const page = await open();
  const { histories } = page.session;
  await run(page, 'wait 2s', 'put ann 1', 'wait 2s', 'kill s1', 'wait 2s');
  // A query or a rejected command in the past does not fork the history, and both are evaluated at that past moment.
  expect(await histories.actAt(at(2.5), { line: 'restart s1' })).toMatchObject({
    answer: { reason: expect.stringContaining('already running') },
    switched: null,
  });
  expect(await histories.actAt(at(0), { line: 'history' })).toMatchObject({
    answer: { text: expect.not.stringContaining('ann') },
    switched: null,
  });
  expect(await histories.backTo(at(99))).toMatchObject({ ok: false });
  await histories.actAt(at(4), { line: 'pause s2' });
  await run(page, 'wait 1s', 'heal', 'wait 1s', 'back to 4.5s', 'cut s1 s3', 'back to 1s');
  await run(page, 'histories name 3 The cut');
  expect(await histories.list()).toMatchObject([
    { number: 1 },
    { parent: { commands: 1 }, line: 'pause s2' },
    { parent: { commands: 2 }, name: 'The cut' },
    { parent: { commands: 0 }, live: true },
  ]);
  const generations = (await databasesUnder('loom/')).flatMap((name) => /\/\d+\//.exec(name) ?? []);
  expect([...new Set(generations)]).toEqual(['/4/']);
  const before = await recordingOf(page, 3);
  expect(await histories.remove(4)).toMatchObject({ ok: false });
  await run(page, 'histories delete 2');
  expect(await recordingOf(page, 3)).toEqual(before);
  await run(page, 'histories delete 1');
  expect(await recordingOf(page, 3)).toEqual(before);
  expect(ok(readLink(ok(await histories.link(3)).fragment)).moment.hash).toBe(before.hash);
  // Starting over saves the old history, including everything that happened in it.
  await run(page, 'switch to 3', 'kill s3');
  ok(await page.session.clusters.startOver());
  ok(await page.session.clusters.startOver());
  expect([await numbers(page), (await typesOf(page, 3)).at(-1)]).toEqual([
    ['3', '4', '5*'],
    'kill',
  ]);
  page.crash();
});

test('undo replays without the command, and keeps the old run as a history', async () => {
  const page = await newBrowser({ memory: 'A test.' })();
  const { histories } = page.session;
  expect(await histories.undo()).toMatchObject({ reason: 'There is nothing to undo.' });
  await run(page, 'wait 2s', 'kill s1', 'wait 1s', 'put ann 1', 'restart s1', 'wait 2s');
  const [kill] = (await recordingOf(page, 1)).recording.commands;
  const now = await page.call.now();
  expect(await histories.undo(kill)).toMatchObject({
    history: { number: 1 },
    left: { number: 2, undone: 'kill s1' },
    dropped: [expect.stringContaining('restart s1')],
  });
  expect([await page.call.now(), await typesOf(page, 1)]).toEqual([now, ['request']]);
  const { recording } = await recordingOf(page, 2);
  expect(await histories.adopt({ ...recording, seed: 9 }, 'Other')).toMatchObject({ ok: false });
  expect(await histories.adopt(recording, 'Again')).toMatchObject({ history: { name: 'Again' } });
  expect(await typesOf(page, 3)).toEqual(['kill', 'request', 'restart']);
  // In a challenge, the user cannot undo or rewind into the setup script.
  await page.call.fence();
  for (const refused of [await histories.undo(), await histories.backTo(at(1))])
    expect(refused).toMatchObject({ reason: expect.stringContaining('The challenge begins') });
  page.crash();
});

test('a tab that crashes in the middle of a fork loses neither history', async () => {
  for (const turns of [0, 10, 25, 50, 100, 200]) {
    const open = newBrowser({ first: { stores: 1, clients: 1, seed: 1, settings: {} } });
    const page = await open();
    await run(page, 'wait 2s', 'put ann 1', 'wait 1s');
    const hash = await page.call.hash();
    await page.session.histories.actAt(at(2.5), { line: 'kill s1' });
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
    page.crash();
    const next = await open();
    expect([await numbers(next), next.session.state().notices]).toEqual([['1', '2*'], []]);
    expect(await typesOf(next, 2)).toContain('kill');
    await run(next, 'switch to 1');
    expect(await next.call.hash()).toBe(hash);
    next.crash();
  }
});
