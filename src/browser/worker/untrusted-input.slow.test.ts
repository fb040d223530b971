// Tests corrupted, untrusted input: recordings with and without disks, links and scenes. Each must either run or be
// rejected with an explanation, and the user's existing cluster must survive. `LOOM_STRANGERS=1500` tries more inputs,
// and `LOOM_SEED` sets the first seed.

import 'fake-indexeddb/auto';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { Conductor } from '../../sim/conductor.ts';
import { newRng } from '../../base/rng.ts';
import { writeLink } from '../../lab/recording/moment-link.ts';
import { failureWords, SceneRun } from '../../scenes/scene-run.ts';
import { readSceneText } from '../../scenes/scene-yaml.ts';
import { fakeLocks } from '../../testing/harness/fakes/fake-locks.ts';
import { damaged } from '../../testing/fixtures/mutated.ts';
import { damagedScene, untrustedRecordings } from '../../testing/fixtures/untrusted-input.ts';
import type { Recording } from '../../sim/recording.ts';
import { serveConductor } from './conductor-service.ts';
import { PageSession } from '../page/page-session.ts';
import { Playback } from './playback.ts';
import type { ConductorCalls, EngineState, ConductorEvent } from '../protocol/protocol.ts';
import { connect, type Caller } from '../protocol/rpc.ts';
import { newSceneSession, type SceneSession } from '../page/scene-session.ts';
import type { Done } from '../protocol/session-types.ts';

const COUNT = Number(process.env['LOOM_STRANGERS'] ?? 15);
const FROM = Number(process.env['LOOM_SEED'] ?? 0);

interface Page {
  readonly port: MessagePort;
  readonly caller: Caller<ConductorCalls>;
  readonly call: Caller<ConductorCalls>['call'];
  readonly state: () => EngineState;
}

async function openPage(memory: string | null): Promise<Page> {
  const { port1, port2 } = new MessageChannel();
  const latestState: EngineState[] = [];
  port2.addEventListener('message', ({ data }: MessageEvent<ConductorEvent>) => {
    if (data.news === 'state') latestState[0] = data.state;
  });
  serveConductor(port1, { loom: '0', build: '0', engine: '0', spawn: null });
  const caller = connect<ConductorCalls>(port2);
  const { call } = caller;
  const first = { stores: 3, clients: 1, seed: 1, settings: {} };
  const request = { memory, host: 'one' as const, link: null, first, cluster: null, stopped: null };
  await call.begin(request);
  for (const line of ["wait until {leader('r1')}", 'put mine kept', 'wait 300ms'])
    expect(await call.run(line)).toMatchObject({ ok: true });
  return { port: port2, caller, call, state: () => latestState[0] as EngineState };
}

let page: Page;
let empty: Recording;
let withDisks: Recording;

beforeAll(async () => {
  vi.stubGlobal('navigator', { locks: fakeLocks() });
  [empty, withDisks] = await untrustedRecordings();
  page = await openPage(null);
});

afterAll(() => vi.unstubAllGlobals());

/** Checks that the user's cluster is open with its data, and that it is the only cluster. */
async function expectUserClusterIntact(about: string): Promise<void> {
  expect(page.state(), about).toMatchObject({
    phase: { name: 'running' },
    cluster: { name: 'Cluster 1' },
  });
  expect(await page.call.evaluate("key('mine').value"), about).toMatchObject({ value: 'kept' });
  expect((await page.call.list()).clusters.map(({ name }) => name)).toEqual(['Cluster 1']);
}

/** Matches a readable error message, which may end with a position or a command instead of a period. */
const SENTENCE = /^[A-Za-z`].{8,400}[.\w)}]$/s;

/** Opens many inputs. Each one that runs is used briefly, closed and reopened. */
async function openAll(open: (rng: ReturnType<typeof newRng>) => Promise<Done>) {
  const seen = { refused: 0, ran: 0 };
  for (let seed = FROM; seed < FROM + COUNT; seed++) {
    const about = `seed ${seed}`;
    const done = await open(newRng(seed, 'stranger')).catch((error: unknown) =>
      expect.fail(`${about}: ${String(error)}`),
    );
    if (done.ok) {
      seen.ran += 1;
      const userCluster = (await page.call.list()).clusters.find(
        ({ name }) => name === 'Cluster 1',
      );
      const id = page.state().cluster?.id ?? '';
      for (const line of ['put x y', 'wait 1s', 'kill s1', 'wait 500ms']) await page.call.run(line);
      expect(page.state().phase, about).toMatchObject({ name: 'running' });
      await page.call.open(userCluster?.id ?? '');
      if (seed % 5 === 0) {
        await page.call.open(id);
        expect(page.state(), about).toMatchObject({ phase: { name: 'running' }, cluster: { id } });
        await page.call.open(userCluster?.id ?? '');
      }
      await page.call.remove(id);
      await page.call.forgetDeleted();
    } else {
      seen.refused += 1;
      expect(done.reason, about).toMatch(SENTENCE);
      expect(done.reason, about).not.toMatch(/Invalid|expected .* but received/i);
    }
    await expectUserClusterIntact(about);
  }
  if (COUNT > 15) console.log(seen);
  expect(seen.refused).toBeGreaterThan(0);
  expect(seen.ran).toBeGreaterThan(0);
}

const endsAt = (at: number) => ({ ...empty, end: { at, after: [at - 1, 3, 1, 1] } });

test('a recording that ends in three centuries is rejected, and the replay of one that lasts months can be skipped', async () => {
  expect(await page.call.import(endsAt(2 ** 53 - 1), 'end')).toMatchObject({ ok: false });
  await expectUserClusterIntact('three centuries');
  const months = page.call.import(endsAt(299 * 86_400_000_000), 'end');
  await vi.waitFor(() => expect(page.state().phase.name).toBe('rerunning'), 30_000);
  await page.call.skipRerun();
  expect(await months).toMatchObject({ ok: false });
  await expectUserClusterIntact('some months');
});

test('an engine error during playback reopens the previous cluster', async () => {
  expect(await page.call.import(withDisks, 'beginning')).toEqual({ ok: true });
  vi.spyOn(Playback.prototype, 'advance').mockRejectedValueOnce(new TypeError('no such peer'));
  expect(await page.call.pump('max', false)).toEqual({ ended: true });
  await expectUserClusterIntact('followed');
  const reason = expect.stringMatching(/^Loom cannot replay this recording: .*no such peer/);
  expect(page.state().notices).toMatchObject([{ kind: 'link-refused', reason }]);
});

test('an in-memory cluster survives a recording that cannot be replayed', async () => {
  const other = await openPage('A test.');
  const before = await other.call.hash();
  vi.spyOn(Conductor, 'start').mockRejectedValueOnce(new TypeError('no such peer'));
  const refused = { ok: false, reason: expect.stringContaining('no such peer') };
  expect(await other.call.import(empty, 'end')).toMatchObject(refused);
  expect(await other.call.hash()).toBe(before);
});

test('damaged recordings either run or are rejected', async () => {
  await openAll((rng) => page.call.import(damaged(empty, rng), 'end'));
}, 7_200_000);

test('recordings with damaged disks either run or are rejected', async () => {
  await openAll((rng) => {
    const base = damaged(withDisks.base, rng);
    return page.call.import({ ...withDisks, base }, 'end');
  });
}, 7_200_000);

test('disks that fail to load leave no open database that would block deletion', async () => {
  const base = withDisks.base?.map(([node, disk]) => [
    node,
    node === 'pd1' ? { ...disk, cf_default: [['', 'no key']] } : disk,
  ]);
  const done = await page.call.import({ ...withDisks, base }, 'end');
  expect(done).toMatchObject({
    ok: false,
    reason: expect.stringContaining('a key is never empty'),
  });
  await expectUserClusterIntact('after it');
});

test('damaged links either run or are rejected', async () => {
  await openAll((rng) => {
    const recording = damaged(empty, rng) as Recording;
    const made = writeLink({ recording, hash: '0'.repeat(16), build: '0' });
    return made.ok ? page.call.openLink(made.fragment) : Promise.resolve(made);
  });
}, 7_200_000);

/** Parses and plays a scene, and returns a sentence that describes the outcome. */
async function outcomeOf(sceneSession: SceneSession, text: string): Promise<string> {
  const read = readSceneText(text);
  if (!read.ok) return read.reason;
  // Shorten long waits.
  const script = read.scene.script.map((step) => ({ ...step, within: '3s' }));
  const scene = { ...read.scene, script };
  const begun = await sceneSession.begin(scene);
  if (!begun.ok) return begun.reason;
  const run = new SceneRun(scene, sceneSession.lab);
  let failed = await run.begin();
  while (failed === null && run.done < script.length) {
    const step = await run.next();
    if (!step.ok) failed = step;
  }
  return failed === null ? 'It came about.' : failureWords(failed);
}

test('damaged scenes either play or are rejected', async () => {
  const { port, caller, call, state } = await openPage('A scene.');
  const session = new PageSession(caller);
  session.listenTo(port);
  const sceneSession = newSceneSession(session, caller, () => undefined);
  sceneSession.pace = 'fast';
  const seen = { refused: 0, played: 0 };
  for (let seed = FROM; seed < FROM + COUNT; seed++) {
    const text = damagedScene(newRng(seed, 'stranger'));
    const outcome = await outcomeOf(sceneSession, text).catch((error: unknown) =>
      expect.fail(`seed ${seed}: ${String(error)}`),
    );
    expect(outcome, `seed ${seed}`).toMatch(SENTENCE);
    expect(state().phase, `seed ${seed}`).toEqual({ name: 'running' });
    expect(await call.now()).toBeGreaterThan(0);
    seen[/^Line/.test(outcome) ? 'refused' : 'played'] += 1;
  }
  if (COUNT > 15) console.log(seen);
  expect(seen.played).toBeGreaterThan(0);
}, 7_200_000);
