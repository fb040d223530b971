// Tests playing a lesson in the page against a simulation whose messages arrive late.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { playScene as playInMemory } from '../../scenes/play-scene.ts';
import { SCENE_FILE } from '../../scenes/scene-reader.ts';
import { readData } from '../../scenes/file-format.ts';
import { SceneRun } from '../../scenes/scene-run.ts';
import { RECORDING_FORMAT } from '../../sim/recording.ts';
import { must } from '../../base/assert.ts';
import { serveConductor } from '../worker/conductor-service.ts';
import { PageSession } from './page-session.ts';
import type { ConductorCalls } from '../protocol/protocol.ts';
import { connect, type Port } from '../protocol/rpc.ts';
import { newPageLab } from './page-lab.ts';
import { labInstaller, newSceneSession } from './scene-session.ts';

beforeEach(() => vi.stubGlobal('navigator', {}));
afterEach(() => vi.unstubAllGlobals());

/** Wraps a port so that the worker's messages arrive only after more frames have been requested. */
function delayedPort(port: Port, late: (deliver: () => void) => void): Port {
  return {
    postMessage: (message) => port.postMessage(message),
    addEventListener: (type, listener) =>
      port.addEventListener(type, (event) => late(() => listener(event))),
    start: () => port.start?.(),
  };
}

/** Connects a page to a simulation whose messages arrive `framesLate` frames late. A frame is drawn whenever the page is idle. */
async function pageWith(framesLate: number) {
  const { port1, port2 } = new MessageChannel();
  const queue: { heard: () => void; after: number }[] = [];
  let frames = 0;
  const port = delayedPort(port2, (deliver) =>
    queue.push({ heard: deliver, after: frames + framesLate }),
  );
  serveConductor(port1, { loom: '0', build: '0', engine: '0', spawn: null });
  const caller = connect<ConductorCalls>(port);
  const session = new PageSession(caller);
  session.listenTo(port);
  let open = true;
  const frame = () => {
    frames += 1;
    session.frame(frames * 16);
    while ((queue[0]?.after ?? Infinity) <= frames) queue.shift()?.heard();
    if (open) setTimeout(frame);
  };
  frame();
  await caller.call.begin({
    memory: 'A test.',
    host: 'one',
    link: null,
    first: { stores: 3, clients: 1, seed: 1, settings: {} },
    cluster: null,
    stopped: null,
  });
  const close = () => {
    open = false;
    port1.close();
  };
  return { scene: newSceneSession(session, caller, close), session, caller };
}

/** One step completes as soon as its command is issued, one shortly afterward, and one much later. */
const SCENE = {
  format: 'loom/1',
  id: 'three-waits',
  title: 'Three waits',
  seed: 14,
  cluster: { stores: 3 },
  script: [
    { id: 'led', do: ['put ann 1'], until: 'op(1).ended', within: '10s', say: 'Ann is written.' },
    {
      id: 'at-once',
      do: ['put ann 2'],
      until: "messages().some(m => m.from == 'c1')",
      within: '2s',
      say: 'The request is under way.',
    },
    { id: 'later', until: 'op(2).ended', within: '5s', say: 'It is answered.' },
    { id: 'one-more', do: ['get ann'], until: 'op(3).ended', within: '5s', say: 'It is read.' },
  ],
};

async function playScene(framesLate: number, hurry: boolean): Promise<string> {
  const read = readData(SCENE_FILE, SCENE);
  if (!read.ok) throw new Error(read.problem.message);
  const { scene: on, session, caller } = await pageWith(framesLate);
  session.setSpeed('max');
  await on.begin(read.scene);
  const run = new SceneRun(read.scene, on.lab);
  on.pace = 'fast';
  expect(await run.begin()).toBe(null);
  while (run.done < read.scene.script.length) {
    on.pace = 'shown';
    const next = run.next();
    if (hurry) await on.hurry();
    expect(must(await next, 'an answer').ok).toBe(true);
  }
  const hash = await caller.call.hash();
  on.close();
  return hash;
}

test.each([0, 1, 3])(
  'playback never overshoots the end of a step when messages are %i frames late',
  async (late) => {
    const now = await playScene(0, true);
    expect(await playScene(late, false)).toBe(now);
    expect(await playScene(late, true)).toBe(now);
  },
);

test.each(['max', 3_100_000] as const)(
  'waiting lines are played at speed %s, and give the journal that they give without a page',
  async (speed) => {
    const script = [
      { id: 'write', do: ['put ann 1', 'begin', 'put ann 2', 'commit'], say: 'Ann is written.' },
      { id: 'kill', do: ["kill {leader('r1')}", 'get ann'], say: 'Another store answers.' },
    ];
    const read = readData(SCENE_FILE, { ...SCENE, format: 'loom/2', setup: ['put bob 1'], script });
    if (!read.ok) throw new Error(read.problem.message);
    const { scene: on, session, caller } = await pageWith(1);
    session.setSpeed(speed);
    await on.begin(read.scene);
    const run = new SceneRun(read.scene, on.lab);
    on.pace = 'fast';
    expect(await run.begin()).toBe(null);
    on.pace = 'shown';
    const play = vi.spyOn(session, 'play');
    while (run.done < script.length) expect((await run.next()).ok).toBe(true);
    expect(play).toHaveBeenCalled();
    expect(await caller.call.hash()).toBe((await playInMemory(read.scene)).hash);
    on.close();
  },
);

test('a script sees that a scene’s cluster is in memory, and gets its own lab back afterward', () => {
  const { port1 } = new MessageChannel();
  const caller = connect<ConductorCalls>(port1);
  const version = { loom: '0', build: '0', recording: RECORDING_FORMAT };
  const newLab = () => newPageLab(new PageSession(caller), caller, version);
  const own = newLab();
  let current = own;
  const takeLab = labInstaller(newLab(), (lab) => {
    const before = current;
    current = lab;
    return before;
  });
  const giveBack = takeLab();
  expect(current.status().storage.kind).toBe('memory');
  giveBack();
  expect(current).toBe(own);
  port1.close();
});

test.each([true, false])(
  'time keeps running after a violation only if one is expected: %s',
  async (expected) => {
    const { scene, session, caller } = await pageWith(0);
    await caller.call.run('wait 4s');
    const stopExpecting = session.expectViolations();
    if (!expected) stopExpecting();
    await caller.call.run('mutate M10 on');
    await caller.call.run('put ann 1 &');
    await expect.poll(() => session.state().violations, { timeout: 10_000 }).not.toEqual([]);
    expect(session.state().playing).toBe(expected);
    scene.close();
  },
);
